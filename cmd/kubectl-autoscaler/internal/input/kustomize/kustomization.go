package kustomize

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"sigs.k8s.io/kustomize/api/provider"
	"sigs.k8s.io/kustomize/api/types"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/cmd/internal/yamlinput"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
)

// kustomization is a kustomization file with its references. All paths are real.
type kustomization struct {
	dir, file string
	// text is what Kustomize reads instead of the file.
	text []byte

	// bases includes the components.
	bases              []*kustomization
	resources, patches []string

	isComponent, isBase bool
	// isOurs is true if the kustomization or one of its own files mentions one of our kinds.
	isOurs bool
	// err says why it is invalid. unreadable says why it or one of its references cannot be read, so that
	// it may involve our kinds although isOurs is false.
	err, unreadable error
	// skipReason says why it must not be rendered.
	skipReason string
	// wantsOrigins is true if the origin annotations belong to its output.
	wantsOrigins bool
	// leftOut names a generator that was removed. Our objects rarely depend on one.
	leftOut string
	// problem is the first note about it, and hasCharts is true if it installs Helm charts.
	problem   string
	hasCharts bool
	// namespace is that of all its objects, or empty if only rendering can tell.
	namespace string
	// ownAffixes come from its fields and its transformers.
	ownAffixes manifest.Affixes
	// counts are the entries of its replicas field. patchedCounts caches the method of that name.
	counts        []count
	patchedCounts map[string][]manifest.Position
}

// withBases returns the kustomization and all below it, each after its bases.
func (k *kustomization) withBases() []*kustomization {
	var all []*kustomization
	seen := map[*kustomization]bool{}
	var visit func(k *kustomization)
	visit = func(k *kustomization) {
		if seen[k] {
			return
		}
		seen[k] = true
		for _, base := range k.bases {
			visit(base)
		}
		all = append(all, k)
	}
	visit(k)
	return all
}

// loader reads each kustomization once.
type loader struct {
	source *manifest.Source
	paths  *paths
	byDir  map[string]*kustomization
	// mentions says by file whether it mentions one of our kinds.
	mentions map[string]bool
	// isPartial leaves out the resources that are remote or missing.
	isPartial bool
}

// load returns nil if dir has no kustomization.
func (l *loader) load(dir string) *kustomization {
	if k, ok := l.byDir[dir]; ok {
		return k
	}
	names := manifest.KustomizationNames()
	i := slices.IndexFunc(names, func(name string) bool { return exists(filepath.Join(dir, name)) })
	if i < 0 {
		return nil
	}
	k := &kustomization{dir: dir, file: filepath.Join(dir, names[i])}
	l.byDir[dir] = k
	spec := l.parse(k)
	if spec == nil {
		return k
	}
	k.isComponent = spec.Kind == types.ComponentKind
	k.ownAffixes = manifest.Affixes{Prefix: spec.NamePrefix, Suffix: spec.NameSuffix}
	// If an invalid kustomization lists nothing, its references cannot show whether it concerns us.
	if err := cmp.Or(k.err, spec.CheckEmpty()); err != nil && len(spec.Resources)+len(spec.Components) == 0 {
		k.failToRead(err)
	}
	//nolint:staticcheck // these run after the namespace is set, and may change it
	if len(spec.Transformers)+len(spec.Replacements)+len(spec.PatchesJson6902) == 0 {
		k.namespace = spec.Namespace
	}
	l.removeGenerators(k, spec)
	if l.isPartial {
		k.removeAbsentResources(spec)
	}
	l.addReferences(k, spec)
	if err := k.encode(spec); err != nil {
		k.fail(err)
	}
	return k
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

func (k *kustomization) fail(err error) {
	if k.err == nil {
		k.err = err
	}
}

func (k *kustomization) failToRead(err error) {
	k.fail(err)
	if k.unreadable == nil {
		k.unreadable = err
	}
}

func (l *loader) parse(k *kustomization) *types.Kustomization {
	text, err := manifest.ReadFile(k.file)
	if err == nil {
		err = yamlinput.Check(text)
	}
	k.isOurs = l.source.Mentions(text)
	if err == nil {
		text, err = l.upgradePatches(text)
	}
	var spec types.Kustomization
	if err == nil {
		// After an unknown field, the references still show whether the error concerns us.
		if k.err = spec.Unmarshal(text); k.err != nil && yaml.Unmarshal(text, &spec) != nil {
			err = k.err
		}
	}
	if err != nil {
		k.err, k.unreadable = err, err
		if strings.Contains(string(text), "{{") {
			k.skipReason = "it is a template"
		}
		return nil
	}
	spec.FixKustomization()
	if len(spec.Replicas) > 0 {
		k.counts = parseCounts(text)
	}
	return &spec
}

var (
	patchesKeyPattern = regexp.MustCompile(`(?m)^patches:`)
	errOldPatches     = errors.New(`patches lists plain file names, which Kustomize 5 rejects; write each as "- path: FILE"`)
)

// upgradePatches lets a partial survey read file names under patches as Kustomize 4 did, as patchesStrategicMerge.
func (l *loader) upgradePatches(text []byte) ([]byte, error) {
	var old struct {
		Patches []string `json:"patches"`
	}
	// An empty entry is decoded as an empty string, but Kustomize 5 reads it too.
	isOld := yaml.Unmarshal(text, &old) == nil && cmp.Or(old.Patches...) != ""
	switch {
	case !isOld:
		return text, nil
	case l.isPartial:
		return patchesKeyPattern.ReplaceAll(text, []byte("patchesStrategicMerge:")), nil
	}
	return text, errOldPatches
}

// removeGenerators removes what needs Helm, a plugin, or a file that is kept out of the repository. Validators cannot
// change the output.
func (l *loader) removeGenerators(k *kustomization, spec *types.Kustomization) {
	if len(spec.HelmCharts) > 0 {
		k.leftOut, k.hasCharts = "its Helm charts", true
	}
	spec.HelmCharts, spec.HelmGlobals, spec.Validators = nil, nil, nil
	spec.ConfigMapGenerator = slices.DeleteFunc(spec.ConfigMapGenerator, func(g types.ConfigMapArgs) bool { return k.lacksFile(g.KvPairSources) })
	spec.SecretGenerator = slices.DeleteFunc(spec.SecretGenerator, func(g types.SecretArgs) bool { return k.lacksFile(g.KvPairSources) })
	spec.Generators = slices.DeleteFunc(spec.Generators, func(entry string) bool {
		text := []byte(entry)
		if k.isPath(entry) {
			text, _ = manifest.ReadFile(k.join(entry)) // a URL and a folder have no text
		}
		configs, err := parseBuiltins(text)
		needsMore := func(c builtinConfig) bool {
			return c.Kind != "ConfigMapGenerator" && c.Kind != "SecretGenerator" || k.lacksFile(c.KvPairSources)
		}
		if err != nil || isRemote(entry) || slices.ContainsFunc(configs, needsMore) {
			k.leftOut = cmp.Or(k.leftOut, "its generator plugins")
			return true
		}
		if k.isPath(entry) {
			k.patches = append(k.patches, l.paths.real(k.join(entry)))
		}
		return false
	})
}

func (k *kustomization) lacksFile(sources types.KvPairSources) bool {
	for _, source := range slices.Concat(sources.FileSources, sources.EnvSources) {
		_, file, hasKey := strings.Cut(source, "=")
		if !hasKey {
			file = source
		}
		if isRemote(source) || isRemote(file) || !exists(k.join(file)) {
			k.leftOut = cmp.Or(k.leftOut, "the file "+file)
			return true
		}
	}
	return false
}

// isPath tells the path of a plugin's configuration from the configuration itself.
func (k *kustomization) isPath(entry string) bool {
	return !strings.ContainsAny(entry, "\n{") || isRemote(entry) || exists(k.join(entry))
}

func (k *kustomization) join(reference string) string {
	if filepath.IsAbs(reference) {
		return reference
	}
	return filepath.Join(k.dir, reference)
}

// remotePattern matches all that Kustomize would download or clone.
var remotePattern = regexp.MustCompile(`(?i)^(https?:|[a-z][a-z0-9+.-]*://|git::|github\.com[/:]|[a-z][a-z0-9-]*@|\S+\?(ref|version)=)`)

func isRemote(reference string) bool { return remotePattern.MatchString(reference) }

// addReferences follows every field from which Kustomize loads a file, other than those of the generators.
//
//nolint:staticcheck // repositories still use the deprecated fields
func (l *loader) addReferences(k *kustomization, spec *types.Kustomization) {
	for _, reference := range slices.Concat(spec.Resources, spec.Components) {
		l.addResource(k, reference)
	}
	for _, patch := range spec.PatchesStrategicMerge {
		l.addPatch(k, strategicMergePatch(k, patch))
	}
	for _, patch := range slices.Concat(spec.Patches, spec.PatchesJson6902) {
		l.addPatch(k, patch)
	}
	others := slices.Concat(spec.Crds, spec.Configurations, []string{spec.OpenAPI["path"]})
	for _, replacement := range spec.Replacements {
		others = append(others, replacement.Path)
	}
	for _, reference := range others {
		if reference != "" {
			l.resolve(k, reference)
		}
	}
	for _, transformer := range spec.Transformers {
		l.addTransformer(k, transformer)
	}
}

// resolve returns the real path of a local reference that exists.
func (l *loader) resolve(k *kustomization, reference string) (path string, ok bool) {
	if isRemote(reference) {
		k.skipReason = cmp.Or(k.skipReason, fmt.Sprintf("%s is remote and nothing is downloaded", withoutCredentials(reference)))
		return "", false
	}
	path = l.paths.real(k.join(reference))
	info, err := os.Stat(path)
	switch {
	case err != nil && strings.Contains(reference, "${"):
		k.skipReason = cmp.Or(k.skipReason, reference+" has a variable")
	case err != nil:
		k.failToRead(fmt.Errorf("it refers to %s, which does not exist; correct the path", reference))
	case !info.IsDir():
		if _, known := l.mentions[path]; !known {
			text, _ := manifest.ReadFile(path) // Kustomize reports the error
			l.mentions[path] = l.source.Mentions(text)
		}
		k.isOurs = k.isOurs || l.mentions[path]
	}
	return path, err == nil
}

var credentialsPattern = regexp.MustCompile(`://[^/@]*@|\?.*`)

// withoutCredentials keeps a token in a URL out of CI logs.
func withoutCredentials(url string) string {
	return credentialsPattern.ReplaceAllStringFunc(url, func(match string) string {
		if match[0] == '?' {
			return ""
		}
		return "://"
	})
}

func (l *loader) addResource(k *kustomization, reference string) {
	path, ok := l.resolve(k, reference)
	if !ok {
		return
	}
	if _, isFile := l.mentions[path]; isFile {
		k.resources = append(k.resources, path)
		return
	}
	base := l.load(path)
	if base == nil {
		k.failToRead(fmt.Errorf("it refers to the folder %s, which has no kustomization.yaml", reference))
		return
	}
	base.isBase = true
	k.bases = append(k.bases, base)
}

// strategicMergePatch converts an entry of patchesStrategicMerge, which is a path or the patch itself.
func strategicMergePatch(k *kustomization, entry types.PatchStrategicMerge) types.Patch {
	text := string(entry)
	if strings.ContainsAny(text, "\n{") && !exists(k.join(text)) {
		return types.Patch{Patch: text}
	}
	return types.Patch{Path: text}
}

func (l *loader) addPatch(k *kustomization, patch types.Patch) {
	if err := yamlinput.Check([]byte(patch.Patch)); err != nil {
		k.fail(err)
	}
	if patch.Path == "" {
		return
	}
	if path, ok := l.resolve(k, patch.Path); ok {
		k.patches = append(k.patches, path)
	}
}

// addTransformer accepts only the configuration of built-in transformers, inline or in a file. A folder could
// generate a configuration that names a URL.
func (l *loader) addTransformer(k *kustomization, entry string) {
	text := []byte(entry)
	if k.isPath(entry) {
		path, ok := l.resolve(k, entry)
		if !ok {
			return
		}
		k.patches = append(k.patches, path)
		text, _ = manifest.ReadFile(path) // a folder has no text
	}
	if err := yamlinput.Check(text); err != nil {
		k.fail(fmt.Errorf("one of its transformers cannot be read: %w", err))
		return
	}
	configs, err := parseBuiltins(text)
	if err != nil {
		k.skipReason = cmp.Or(k.skipReason, "it has a transformer that is a plugin or a folder")
		return
	}
	for _, config := range configs {
		l.addTransformerPaths(k, config)
		if config.renamesEveryKind() {
			k.ownAffixes = k.ownAffixes.Within(manifest.Affixes{Prefix: config.Prefix, Suffix: config.Suffix})
		}
	}
}

// builtinConfig has the fields from which the built-in transformers and generators load files or patches, and
// those by which they rename.
type builtinConfig struct {
	types.KvPairSources `json:",inline"`
	Kind                string                      `json:"kind"`
	APIVersion          string                      `json:"apiVersion"`
	Path                string                      `json:"path"`
	Paths               []types.PatchStrategicMerge `json:"paths"`
	TargetFilePath      string                      `json:"targetFilePath"`
	Patch               string                      `json:"patch"`
	Patches             string                      `json:"patches"`
	JSONOp              string                      `json:"jsonOp"`
	Replacements        []types.ReplacementField    `json:"replacements"`
	Prefix              string                      `json:"prefix"`
	Suffix              string                      `json:"suffix"`
	FieldSpecs          []fieldSpec                 `json:"fieldSpecs"`
}

// parseBuiltins decodes as Kustomize does, so that both see the same paths.
func parseBuiltins(text []byte) ([]builtinConfig, error) {
	if err := yamlinput.Check(text); err != nil {
		return nil, err
	}
	resources, err := provider.NewDefaultDepProvider().GetResourceFactory().SliceFromBytes(text)
	if err != nil || len(resources) == 0 {
		return nil, errors.Join(err, errors.New("no transformer is configured"))
	}
	configs := make([]builtinConfig, len(resources))
	for i, resource := range resources {
		text, err := resource.AsYAML()
		if err == nil {
			err = yaml.Unmarshal(text, &configs[i])
		}
		if err != nil || configs[i].APIVersion != "builtin" {
			return nil, errors.Join(err, errors.New("the transformer is not built in"))
		}
	}
	return configs, nil
}

func (l *loader) addTransformerPaths(k *kustomization, config builtinConfig) {
	patches := []types.Patch{{Path: config.Path, Patch: config.Patch}, {Path: config.TargetFilePath}, {Patch: config.Patches}, {Patch: config.JSONOp}}
	for _, entry := range config.Paths {
		if isRemote(string(entry)) {
			patches = append(patches, types.Patch{Path: string(entry)})
		}
		patches = append(patches, strategicMergePatch(k, entry))
	}
	for _, replacement := range config.Replacements {
		patches = append(patches, types.Patch{Path: replacement.Path})
	}
	for _, patch := range patches {
		l.addPatch(k, patch)
	}
}

// encode sets the text that Kustomize reads. Apart from the generators that cannot run, it differs from the file only
// in asking for the origin of each object.
func (k *kustomization) encode(spec *types.Kustomization) (err error) {
	k.wantsOrigins = slices.Contains(spec.BuildMetadata, types.OriginAnnotations)
	if !k.wantsOrigins {
		spec.BuildMetadata = append(spec.BuildMetadata, types.OriginAnnotations)
	}
	k.text, err = json.Marshal(spec)
	return err
}
