package series

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"regexp"
	"sync/atomic"

	"example.com/platform/autoscale-operator/internal/textfile"
	"example.com/platform/autoscale-operator/replay/loadfile"
)

// Stdin is the name for standard input.
const Stdin = "-"

// File is a recording in a file.
type File struct {
	// Table is nil for JSON, which has a single column.
	Table *loadfile.Table

	name string
	file io.ReadCloser
	// size is 0 unless the file is a regular one.
	size int64
	read atomic.Int64
	json Rows
}

// Options configure Open.
type Options struct {
	// Options.Warn also receives the warnings in a Prometheus response.
	loadfile.Options
	// Stdin is read for the name "-".
	Stdin io.Reader
	// Series selects a series of a JSON file. If nil, there must be exactly one.
	Series Labels
}

// jsonStart does not match a title in brackets or a PromQL selector as a column's name.
var jsonStart = regexp.MustCompile(`^\s*(\{\s*("|\}|$)|\[\s*([\[\]{]|$))`)

// Open opens a file and detects whether it is CSV or JSON.
func Open(ctx context.Context, name string, o Options) (*File, error) {
	f := &File{name: name}
	if err := f.open(o.Stdin); err != nil {
		return nil, err
	}
	in := bufio.NewReaderSize(countingReader{f.file, &f.read}, 64<<10)
	head, err := in.Peek(512)
	if err != nil && !errors.Is(err, io.EOF) {
		return nil, errors.Join(&PositionError{Name: name, Err: err}, f.Close())
	}
	text, _ := io.ReadAll(textfile.NewReader(bytes.NewReader(head))) // reading from memory cannot fail
	if jsonStart.Match(text) {
		f.json = ReadJSON(textfile.NewReader(in), o.Series, o.Warn)
		return f, nil
	}
	if bytes.Contains(text, []byte(`"resultType"`)) {
		err := errors.New("has text before its JSON, such as a comment, HTTP headers or a code fence; remove it")
		return nil, errors.Join(&PositionError{Name: f.Name(), Err: err}, f.Close())
	}
	var content io.Reader = in
	if f.size > 0 {
		content = f.file
	}
	if f.Table, err = loadfile.Open(ctx, f.Name(), content, o.Options); err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return f, nil
}

func (f *File) open(stdin io.Reader) error {
	if f.name == Stdin {
		f.file = io.NopCloser(stdin)
		return nil
	}
	file, err := os.Open(f.name)
	if err != nil {
		return err
	}
	f.file = file
	if info, err := file.Stat(); err == nil && info.Mode().IsRegular() {
		f.size = info.Size()
	}
	return nil
}

// Name returns the file's name for messages.
func (f *File) Name() string {
	if f.name == Stdin {
		return "standard input"
	}
	return f.name
}

// Progress returns the share of the file that has been read, or 0 if that is unknown.
func (f *File) Progress() float64 {
	switch {
	case f.Table != nil:
		return f.Table.Progress()
	case f.size == 0:
		return 0
	}
	return float64(f.read.Load()) / float64(f.size)
}

// Close closes the file.
func (f *File) Close() error {
	if f.Table == nil {
		return f.file.Close()
	}
	return errors.Join(f.Table.Close(), f.file.Close())
}

// Rows returns the given columns of a table, or the only one of JSON. It can be called once.
func (f *File) Rows(ctx context.Context, columns ...int) Rows {
	if f.Table != nil {
		return f.Table.Rows(ctx, columns...)
	}
	return func(yield func(Row, error) bool) {
		for row, err := range f.json {
			if !yield(row, f.withPosition(err)) {
				return
			}
		}
	}
}

// withPosition converts an error's byte offset to a line and column by reading the file again.
func (f *File) withPosition(err error) error {
	var at *offsetError
	if !errors.As(err, &at) {
		return err
	}
	posErr := &PositionError{Name: f.Name(), Err: at.err}
	if f.size == 0 {
		posErr.Err = fmt.Errorf("%w (after %d bytes)", at.err, at.offset)
		return posErr
	}
	file, openErr := os.Open(f.name)
	if openErr != nil {
		return posErr
	}
	defer file.Close()
	posErr.Line, posErr.Column = position(io.LimitReader(textfile.NewReader(file), at.offset))
	return posErr
}

// position returns the line and column at the end of r.
func position(r io.Reader) (line, column int) {
	line, column = 1, 1
	buffer := make([]byte, 64<<10)
	for {
		n, err := r.Read(buffer)
		if newest := bytes.LastIndexByte(buffer[:n], '\n'); newest >= 0 {
			line += bytes.Count(buffer[:n], []byte("\n"))
			column = n - newest
		} else {
			column += n
		}
		if err != nil {
			return line, column
		}
	}
}

type countingReader struct {
	io.Reader
	n *atomic.Int64
}

func (c countingReader) Read(p []byte) (int, error) {
	n, err := c.Reader.Read(p)
	c.n.Add(int64(n))
	return n, err
}
