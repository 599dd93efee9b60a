package loadfile

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"regexp"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"example.com/platform/autoscale-operator/internal/textfile"
)

const (
	// maxPipeInMemory is the size from which a pipe is copied to a temporary file.
	maxPipeInMemory = 4 << 20
	// sampleLines is the number of lines from which the layout is detected.
	sampleLines = 300
)

var (
	errFileTooLarge = fmt.Errorf("is larger than %d GiB; export a shorter period or a longer step", maxFileBytes>>30)
	errRowTooLong   = fmt.Errorf("is longer than %d MiB for one row; is this a recording of a metric?", maxRowBytes>>20)
)

// input is the content of a file, which can be read several times.
type input struct {
	content io.ReaderAt
	size    int64
	// temporary is the copy of a long pipe.
	temporary *os.File
}

func newInput(r io.Reader) (*input, error) {
	if file, ok := r.(*os.File); ok {
		if info, err := file.Stat(); err == nil && info.Mode().IsRegular() {
			if info.Size() > maxFileBytes {
				return nil, errFileTooLarge
			}
			return &input{content: file, size: info.Size()}, nil
		}
	}
	start, err := io.ReadAll(io.LimitReader(r, maxPipeInMemory))
	if err != nil {
		return nil, err
	}
	in := &input{content: bytes.NewReader(start), size: int64(len(start))}
	if len(start) < maxPipeInMemory {
		return in, nil
	}
	// Reject what is not a table before it fills the disk.
	if _, err := in.firstLines(); err != nil {
		return nil, err
	}
	return copyToTemporaryFile(io.MultiReader(bytes.NewReader(start), r))
}

func copyToTemporaryFile(r io.Reader) (*input, error) {
	file, err := os.CreateTemp("", "load-*.csv")
	if err != nil {
		return nil, fmt.Errorf("cannot be copied to a temporary file; pass it as a file instead: %w", err)
	}
	in := &input{content: file, temporary: file}
	if in.size, err = io.Copy(file, io.LimitReader(r, maxFileBytes+1)); err == nil && in.size > maxFileBytes {
		err = errFileTooLarge
	}
	if err != nil {
		return nil, errors.Join(err, in.close())
	}
	return in, nil
}

func (in *input) close() error {
	if in.temporary == nil {
		return nil
	}
	return errors.Join(in.temporary.Close(), os.Remove(in.temporary.Name()))
}

// open starts another pass over the text.
func (in *input) open() (*bufio.Reader, *lineReader) {
	lines := &lineReader{r: textfile.NewReader(io.NewSectionReader(in.content, 0, in.size))}
	return bufio.NewReaderSize(lines, 64<<10), lines
}

// firstLines returns up to sampleLines lines, including the empty ones.
func (in *input) firstLines() ([]string, error) {
	text, limit := in.open()
	start, _ := text.Peek(512) // the first read returns any error again
	if err := in.checkIsText(start); err != nil {
		return nil, err
	}
	var lines []string
	for size := 0; len(lines) < sampleLines && size < maxRowBytes; {
		line, err := text.ReadString('\n')
		if err != nil && !errors.Is(err, io.EOF) {
			return nil, &PositionError{Line: len(lines) + 1, Err: err}
		}
		lines, size = append(lines, strings.TrimSuffix(line, "\n")), size+len(line)
		if errors.Is(err, io.EOF) {
			break
		}
		limit.endRow()
	}
	return lines, nil
}

// checkIsText gets the start of the decoded text.
func (in *input) checkIsText(start []byte) error {
	magic := make([]byte, 4)
	_, _ = in.content.ReadAt(magic, 0) // a shorter file has no magic number
	switch {
	case bytes.HasPrefix(magic, []byte("PK\x03\x04")), bytes.HasPrefix(magic, []byte("\xd0\xcf\x11\xe0")):
		return errors.New("is a workbook or a ZIP archive; save the sheet as CSV")
	case bytes.HasPrefix(magic, []byte("\x1f\x8b")):
		return errors.New("is compressed; unpack it with gunzip")
	case bytes.IndexByte(start, 0) >= 0:
		return errors.New("is not text; CSV, or the JSON of a range query, is expected")
	}
	return nil
}

// lineReader turns CR and CRLF into LF, and fails if a row is longer than maxRowBytes.
type lineReader struct {
	r       io.Reader
	afterCR bool
	inRow   int
}

func (l *lineReader) endRow() { l.inRow = 0 }

func (l *lineReader) Read(p []byte) (int, error) {
	if l.inRow > maxRowBytes {
		return 0, errRowTooLong
	}
	n, err := l.r.Read(p)
	l.inRow += n
	if !l.afterCR && bytes.IndexByte(p[:n], '\r') < 0 {
		return n, err
	}
	kept := 0
	for _, b := range p[:n] {
		endsCRLF := l.afterCR && b == '\n'
		if l.afterCR = b == '\r'; l.afterCR {
			b = '\n'
		}
		if !endsCRLF {
			p[kept] = b
			kept++
		}
	}
	return kept, err
}

// cleanCell trims a cell. NFKC turns no-break spaces and full-width digits into ASCII.
func cleanCell(cell string) string {
	if !isASCII(cell) {
		cell = unreadableSeparator.ReplaceAllString(cell, "$1 $2")
		cell = norm.NFKC.String(invisible.Replace(cell))
	}
	return strings.TrimSpace(cell)
}

// unreadableSeparator is a thousands separator that a spreadsheet did not save as UTF-8.
var unreadableSeparator = regexp.MustCompile(`(\d)\x{FFFD}(\d\d)`)

// invisible removes byte order marks of joined files and the direction marks that Windows puts into dates. It also
// replaces the typographic minus sign and apostrophe.
var invisible = strings.NewReplacer("\ufeff", "", "\u200b", "", "\u200e", "", "\u200f", "", "\u2212", "-", "\u2019", "'")

func isASCII(text string) bool {
	for i := range len(text) {
		if text[i] >= utf8.RuneSelf {
			return false
		}
	}
	return true
}
