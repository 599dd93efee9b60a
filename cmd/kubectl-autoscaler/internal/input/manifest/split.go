package manifest

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"strings"

	"example.com/platform/autoscale-operator/cmd/internal/yamlinput"
	"example.com/platform/autoscale-operator/internal/textfile"
)

// splitter splits a stream into documents at lines that start with ---.
type splitter struct {
	in *bufio.Reader
	// line and read count the lines and bytes consumed.
	line, read int
	// separatorError is reported with the next document.
	separatorError string
}

// chunk is the text of one document, and the number of its first line.
type chunk struct {
	text []byte
	line int
	// separator is the line that ends the document, or empty at the end of the stream.
	separator string
	// problem is set if the document is invalid. The text may then be incomplete.
	problem string
}

func newSplitter(in io.Reader) *splitter {
	return &splitter{in: bufio.NewReaderSize(textfile.NewReader(in), 64<<10)}
}

var documentTooLarge = yamlinput.ErrTooLarge.Error()

var errFileTooLarge = fmt.Errorf("the file is larger than %d MiB", maxFile>>20)

// next returns the next document, which may be empty, or io.EOF.
func (s *splitter) next() (chunk, error) {
	c := chunk{line: s.line + 1, problem: s.separatorError}
	s.separatorError = ""
	size := 0
	for atStart := true; ; {
		part, err := s.in.ReadSlice('\n')
		s.read += len(part)
		ends := bytes.HasSuffix(part, []byte("\n"))
		if s.read > maxFile {
			return chunk{}, errFileTooLarge
		}
		if ends {
			s.line++
		}
		if rest, separates := bytes.CutPrefix(part, []byte("---")); atStart && separates {
			if rest = bytes.TrimSpace(rest); len(rest) > 0 && rest[0] != '#' {
				s.separatorError = "a line that begins with --- separates documents, and may contain only a comment after that"
			}
			c.separator = strings.TrimSuffix(string(part), "\n") + "\n"
			return c, s.skipLine(ends)
		}
		size += len(part)
		c.add(part, size)
		atStart = ends
		if err != nil && !errors.Is(err, bufio.ErrBufferFull) {
			return c.last(size, err)
		}
	}
}

// last returns the final document of the stream, if any.
func (c *chunk) last(size int, err error) (chunk, error) {
	if !errors.Is(err, io.EOF) || size == 0 && c.problem == "" {
		return chunk{}, err
	}
	return *c, nil
}

// add appends part. size is the document's size including part.
func (c *chunk) add(part []byte, size int) {
	switch {
	case size <= MaxDocument:
		c.text = append(c.text, part...)
	case c.problem == "":
		c.problem = documentTooLarge
	}
}

// skipLine discards the rest of a separator line that exceeds the buffer.
func (s *splitter) skipLine(ends bool) error {
	for !ends && s.read <= maxFile {
		part, err := s.in.ReadSlice('\n')
		s.read += len(part)
		switch ends = bytes.HasSuffix(part, []byte("\n")); {
		case ends:
			s.line++
		case errors.Is(err, io.EOF):
			return nil
		case err != nil && !errors.Is(err, bufio.ErrBufferFull):
			return err
		}
	}
	return nil
}

// isBlank reports whether text has only empty lines and ASCII comments, so parsing can be skipped.
func isBlank(text []byte) bool {
	for line := range bytes.Lines(text) {
		line = bytes.TrimRight(bytes.TrimLeft(line, " "), "\r\n")
		if len(line) > 0 && (line[0] != '#' || bytes.ContainsFunc(line, unprintable)) {
			return false
		}
	}
	return true
}

func unprintable(r rune) bool { return r != '\t' && (r < ' ' || r > '~') }
