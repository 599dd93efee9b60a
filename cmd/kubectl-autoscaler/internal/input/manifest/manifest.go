// Package manifest reads Kubernetes manifests as kubectl does and records the position of each field. Input is
// untrusted, so sizes, nesting and the numbers of objects and errors are limited.
package manifest

import (
	"fmt"
	"io"

	"go.yaml.in/yaml/v3"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"example.com/platform/autoscale-operator/cmd/internal/yamlinput"
)

// Position is a location in a file. Line 0 means the whole file.
type Position struct {
	File         string
	Line, Column int
}

// String returns file:line:column.
func (p Position) String() string {
	if p.Line == 0 {
		return p.File
	}
	return fmt.Sprintf("%s:%d:%d", p.File, p.Line, p.Column)
}

// Document is one object of a file.
type Document struct {
	// Position is the start of the object.
	Position
	// Object is decoded as by the API server. The last of duplicate keys wins.
	Object     *unstructured.Unstructured
	Duplicates []DuplicateKey

	// Folder is the folder argument in which the file was found, or empty if the file was named.
	Folder string
	// Origin is set if the object was generated from other documents.
	Origin *Origin
	// LacksPatches is true for a resource of a kustomization that could not be rendered.
	LacksPatches bool
	// IsUnused is true for a file next to a kustomization that no kustomization deploys.
	IsUnused bool

	// text is nil if field positions are unknown. items leads from its root to the object, through any lists.
	text  *sourceText
	items []int
}

// DuplicateKey is the second or later occurrence of a key in a map.
type DuplicateKey struct {
	Position
	// Field is the path of the field.
	Field string
	// Key is its last part.
	Key string
}

// offset of a parsed text within its file.
type offset struct {
	file         string
	line, column int // of the text's first character, from 0
}

func (o offset) position(n *yaml.Node) Position {
	p := Position{File: o.file, Line: n.Line + o.line, Column: n.Column}
	if n.Line == 1 {
		p.Column += o.column
	}
	return p
}

// ReadError describes input that cannot be read as manifests.
type ReadError struct {
	Position
	Message string
	// IsNotAnObject is true for valid YAML without an apiVersion or a kind.
	IsNotAnObject bool
	// IsAdvice is true for a note that the user should see even if it is not known to involve an autoscaler.
	IsAdvice bool
	// isTemplate is true for the note about a template. whySkipped is the error behind a note about other skipped input.
	isTemplate bool
	whySkipped string
}

// Section is the text between two lines of ---. It has several objects if it is a list or a stream of JSON values.
type Section struct {
	Text string
	// Separator is the line that follows, or empty at the end of a file.
	Separator string
	Documents []*Document
}

// Set has the documents in argument order. Files in a directory are sorted by name.
type Set struct {
	Documents []*Document
	Errors    []ReadError
	// Files counts what was opened, and Ignored the objects that were not kept.
	Files, Ignored int
	// Skipped has the files of a folder that are not manifests.
	Skipped map[string]bool
	// Notes say why something that may be ours was skipped.
	Notes []ReadError
	// Unread is tracked only if the source has Noted kinds.
	Unread []Unread
	// Found has the YAML and JSON files of the folders, except those that are excluded.
	Found []string
	// Kustomizations are the kustomization files that were named or found in folders.
	Kustomizations []string
	// Sections have the whole input, if the source keeps its text.
	Sections []Section

	// templated has the objects that Templated returns, under limits of their own. It may be nil.
	templated *Set
	// roots are all the arguments.
	roots Roots
	// folder is the argument that is being walked. forgives reports whether to drop an error of the current document.
	folder   string
	forgives func(ReadError) bool
	// objects counts the objects and lists of all kinds.
	objects int
	// kept counts those that Source.Keep selects, and optional those that only Source.Optional does.
	kept, optional int
	opened         map[string]bool
	// fileErrors and skipFile apply to the current file. full stops reading all files.
	fileErrors     int
	skipFile, full bool
}

// Empty reports whether the input had nothing, not even an empty list.
func (set *Set) Empty() bool {
	return set.objects+len(set.Errors)+len(set.Skipped)+len(set.Kustomizations) == 0
}

// Source reads and filters manifests.
type Source struct {
	// In is read for the file name "-".
	In io.Reader
	// Recursive includes subdirectories.
	Recursive bool
	// Keep selects the kinds to return. Others are only counted.
	Keep func(apiVersion, kind string) bool
	// Ours selects the kinds whose files must be readable. Any other file of a folder that is not a manifest is skipped.
	// Either argument is empty if a broken document lacks it.
	Ours func(apiVersion, kind string) bool
	// Optional selects more kinds to return. They never cause an error in a folder: a broken one gets a note, and they
	// have a limit of their own. It may be nil.
	Optional func(apiVersion, kind string) bool
	// Noted selects the autoscalers. A skipped template of one gets a note, as it does for our kinds. It may be nil.
	Noted func(apiVersion, kind string) bool
	// Exclude has patterns for files and folders to leave out of a folder. See [Source.Validate].
	Exclude []string
	// KeepsText is for a command that passes its input on.
	KeepsText bool

	// exclusions is nil until Exclude is first used.
	exclusions *exclusions
}

// IsOptional reports whether Optional selects a kind.
func (s *Source) IsOptional(apiVersion, kind string) bool {
	return s.Optional != nil && s.Optional(apiVersion, kind)
}

// MaxDocument applies before and after aliases are expanded.
const MaxDocument = yamlinput.MaxBytes

// MaxObjects applies to all files together, maxFileErrors to each file.
const (
	MaxObjects    = 10_000
	maxFileErrors = 100
)

// maxFile protects against endless input, such as a device.
const maxFile = 32 << 20
