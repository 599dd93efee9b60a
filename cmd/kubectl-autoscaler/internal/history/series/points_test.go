package series

import (
	"fmt"
	"io"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// readSeveral returns a text such as "web 1000000=0.5" for each point.
func readSeveral(r io.Reader) (points []string, err error) {
	var pod string
	for row, err := range readJSON(r, maxResponseBytes, nil, func(l Labels) { pod = l["pod"] }, func(string) {}) {
		if err != nil {
			return points, err
		}
		points = append(points, fmt.Sprintf("%s %d=%g", pod, row.At, row.Cells[0].Value))
	}
	return points, nil
}

func TestPointReader(t *testing.T) {
	const start = `{"data":{"result":[{"metric":{"pod":"a"},"values":`
	const response = start + `[[1,"0.5"],[2.5,"NaN"]]}, {"metric":{"pod":"none"},"values":[]},
		{"metric": {"pod": "[b]"}, "values" : [ [ 1 , "2" ] ,
		[2, "3"] ] }]}, "warnings": []}`
	for name, r := range map[string]io.Reader{
		"at once":        strings.NewReader(response),
		"byte by byte":   iotest.OneByteReader(strings.NewReader(response)),
		"with early EOF": iotest.DataErrReader(strings.NewReader(response)),
	} {
		t.Run("reads several series "+name, func(t *testing.T) {
			points, err := readSeveral(r)
			require.NoError(t, err)
			assert.Equal(t, []string{"a 1000000=0.5", "a 2500000=NaN", "[b] 1000000=2", "[b] 2000000=3"}, points)
		})
	}
	t.Run("rejects a response that is cut off anywhere", func(t *testing.T) {
		for length := range len(response) {
			_, err := readSeveral(strings.NewReader(response[:length]))
			assert.Error(t, err, response[:length])
		}
	})
	t.Run("reads more than the limit for one value", func(t *testing.T) {
		const count = maxValueBytes / 10
		var values strings.Builder
		for i := range count {
			fmt.Fprintf(&values, `[%d,"0.25"],`, i)
		}
		points, err := readSeveral(strings.NewReader(start + "[" + strings.TrimSuffix(values.String(), ",") + `]},{"metric":{},"values":[[1,"1"]]}]}}`))
		require.NoError(t, err)
		assert.Len(t, points, count+1)
	})
	for name, tc := range map[string]struct{ values, want string }{
		"a number without quotes": {`[[1,"1"],[2,1]]`, "byte 64: has a point that is not a time and a value"},
		"a trailing comma":        {`[[1,"1"],]`, "has a point that is not a time and a value"},
		"an endless point":        {`[[1,"` + strings.Repeat("1", 1<<16), "has a point that is not a time and a value"},
		"a word":                  {`[[1,"one"]]`, `has the value "one"`},
		"points out of order":     {`[[2,"1"],[1,"1"]]`, "is not after the one before"},
		"an object":               {`{}`, "is not a range query response"},
	} {
		t.Run("rejects "+name, func(t *testing.T) {
			_, err := readSeveral(strings.NewReader(start + tc.values + "}]}}"))
			assert.ErrorContains(t, err, tc.want)
		})
	}
}
