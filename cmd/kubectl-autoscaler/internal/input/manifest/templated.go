package manifest

import "regexp"

// templatedImagePattern matches an image that a pipeline fills in, as in "image: {{IMAGE}}", which is not valid YAML.
var templatedImagePattern = regexp.MustCompile(`(?m)^([ -]*image: +)\{\{.*`)

// addTemplated keeps the object of a skipped template if it can be read without its images.
func (s *Source) addTemplated(set *Set, file string, c chunk) {
	if set.templated == nil {
		set.templated = newSet()
	}
	if c.problem != "" || set.templated.full || !templatedImagePattern.Match(c.text) {
		return
	}
	c.text = templatedImagePattern.ReplaceAll(c.text, []byte("${1}unknown"))
	set.templated.folder = set.folder
	set.templated.startFile()
	s.decode(set.templated, file, c)
}

// Templated returns the objects of optional kinds that were skipped only because their images are templates. Call it once.
func (set *Set) Templated() []*Document {
	if set.templated == nil || set.full {
		return nil
	}
	return set.templated.finish().Documents
}
