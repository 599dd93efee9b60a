package main

import (
	"errors"
	"fmt"
	"os"
	"strings"
)

// Markers around the generated parts of the page.
const (
	begin = "<!-- table: %s -->\n"
	end   = "<!-- end -->\n"
)

// write replaces one generated part of a page.
func write(page, place, text string) error {
	old, err := os.ReadFile(page)
	if err != nil {
		return err
	}
	begin := fmt.Sprintf(begin, place)
	before, rest, begins := strings.Cut(string(old), begin)
	_, after, ends := strings.Cut(rest, end)
	if !begins || !ends {
		return errors.New(page + " has no place for the table")
	}
	return os.WriteFile(page, []byte(before+begin+text+end+after), 0o644)
}
