// Package textfile decodes the encodings in which Windows tools save text.
package textfile

import (
	"bufio"
	"bytes"
	"io"

	"golang.org/x/text/encoding/unicode"
)

// NewReader drops a byte order mark and converts UTF-16 to UTF-8. It passes any other bytes through.
func NewReader(r io.Reader) io.Reader {
	in := bufio.NewReader(r)
	start, err := in.Peek(4)
	if err != nil {
		// Peek has consumed the error, and a terminal does not repeat its end of file.
		return io.MultiReader(bytes.NewReader(trimMarks(start)), failingReader{err})
	}
	switch {
	case bytes.HasPrefix(start, markUTF8):
		_, _ = in.Discard(len(markUTF8)) // cannot fail after Peek
	case bytes.HasPrefix(start, markLittleEndian), isASCIIPair(start[0], start[1]) && isASCIIPair(start[2], start[3]):
		return unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewDecoder().Reader(in)
	case bytes.HasPrefix(start, markBigEndian), isASCIIPair(start[1], start[0]) && isASCIIPair(start[3], start[2]):
		return unicode.UTF16(unicode.BigEndian, unicode.UseBOM).NewDecoder().Reader(in)
	}
	return in
}

var (
	markUTF8         = []byte("\xef\xbb\xbf")
	markLittleEndian = []byte("\xff\xfe")
	markBigEndian    = []byte("\xfe\xff")
)

// isASCIIPair reports whether two bytes are an ASCII character in UTF-16.
func isASCIIPair(low, high byte) bool { return high == 0 && low != 0 && low < 0x80 }

// trimMarks empties a file that has only a byte order mark.
func trimMarks(text []byte) []byte {
	for _, mark := range [][]byte{markUTF8, markLittleEndian, markBigEndian} {
		text = bytes.TrimPrefix(text, mark)
	}
	return text
}

type failingReader struct{ err error }

func (f failingReader) Read([]byte) (int, error) { return 0, f.err }
