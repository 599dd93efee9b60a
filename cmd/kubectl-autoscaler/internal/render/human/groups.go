package human

// Groups has each text once, with the names that it applies to. The zero value is empty.
type Groups struct {
	// Texts are in the order in which they were first added.
	Texts []string
	Names map[string][]string
}

// Add adds a name to the group of a text.
func (g *Groups) Add(text, name string) {
	if g.Names == nil {
		g.Names = map[string][]string{}
	}
	if g.Names[text] == nil {
		g.Texts = append(g.Texts, text)
	}
	g.Names[text] = append(g.Names[text], name)
}
