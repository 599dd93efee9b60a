package series

import (
	"bufio"
	"bytes"
	"errors"
	"io"
)

// pointReader shares its input with a JSON decoder, which would take several times as long to read the points of a
// series. Each Read ends at a "[", so once the decoder has opened an array, it has buffered none of the elements.
// After next has taken them, the decoder sees an empty array.
type pointReader struct {
	in *bufio.Reader
	// bypassed counts the bytes that the decoder has not seen.
	bypassed int64
}

func newPointReader(r io.Reader) *pointReader {
	return &pointReader{in: bufio.NewReaderSize(r, 32<<10)}
}

// Read implements io.Reader.
func (r *pointReader) Read(p []byte) (int, error) {
	if _, err := r.in.Peek(1); err != nil {
		return 0, err
	}
	text, _ := r.in.Peek(min(len(p), r.in.Buffered())) // that much is buffered
	if i := bytes.IndexByte(text, '['); i >= 0 {
		text = text[:i+1]
	}
	return r.in.Read(p[:len(text)])
}

// next returns the next point of the open array. At its end, it leaves the closing bracket to the decoder.
func (r *pointReader) next() (v pair, ok bool, err error) {
	text, err := r.in.ReadSlice(']')
	if errors.Is(err, bufio.ErrBufferFull) {
		return pair{}, false, errNotAPoint
	}
	if err != nil {
		return pair{}, false, err
	}
	r.bypassed += int64(len(text))
	if text = bytes.TrimSpace(text); len(text) == 1 {
		r.bypassed--
		return pair{}, false, r.in.UnreadByte()
	}
	err = v.UnmarshalJSON(bytes.TrimSpace(bytes.TrimPrefix(text, []byte(","))))
	return v, err == nil, err
}
