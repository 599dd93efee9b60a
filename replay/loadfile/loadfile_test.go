package loadfile_test

import (
	"bytes"
	"fmt"
	"io"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"

	"example.com/platform/autoscale-operator/replay/loadfile"
)

// result has the times and values of a file's only column.
type result struct {
	times, values, warnings []string
}

func read(t *testing.T, text string, flags ...string) (result, error) {
	t.Helper()
	var r result
	o := loadfile.Options{Warn: func(text string) { r.warnings = append(r.warnings, text) }}
	require.NoError(t, o.Flags().Parse(flags))
	table, err := loadfile.Open(t.Context(), "load.csv", strings.NewReader(text), o)
	if err != nil {
		return r, err
	}
	defer func() { require.NoError(t, table.Close()) }()
	column, err := table.OnlyColumn()
	if err != nil {
		return r, err
	}
	for row, err := range table.Rows(t.Context(), column) {
		if err != nil {
			return r, err
		}
		value := fmt.Sprint(row.Cells[0].Value)
		if row.Cells[0].Absent {
			value = "absent"
		}
		r.times, r.values = append(r.times, time.UnixMicro(row.At).UTC().Format(time.RFC3339Nano)), append(r.values, value)
	}
	return r, nil
}

func encode(t *testing.T, e encoding.Encoding, text string) string {
	t.Helper()
	encoded, err := e.NewEncoder().String(text)
	require.NoError(t, err)
	return encoded
}

func TestLayout(t *testing.T) {
	// @1 to @3 stand for the times, and the files have the values 990, 1030.5 and 1060.
	const plain = "time,value\n@1,990\n@2,1030.5\n@3,1060\n"
	times := strings.NewReplacer("@1", "2026-03-14 09:00:00", "@2", "2026-03-14 09:01:00", "@3", "2026-03-14 09:02:00")
	german := times.Replace("Zeit\tGröße\r\n@1\t990\r\n@2\t1\u00a0030,5\r\n@3\t1\u00a0060\r\n")
	for name, text := range map[string]string{
		"a header":                        plain,
		"no header":                       "@1,990\n@2,1030.5\n@3,1060",
		"CR":                              strings.ReplaceAll(plain, "\n", "\r"),
		"CR twice before LF":              strings.ReplaceAll(plain, "\n", "\r\r\n"),
		"semicolons and decimal commas":   "@1;990,0\n@2;1030,5\n@3;1060,0\n",
		"Unix times and decimal commas":   "1773478800;990,0\n1773478860;1030,5\n1773478920;1060,0\n",
		"quoted decimal commas":           "@1,990\n@2,\"1030,5\"\n@3,1060\n",
		"spaces":                          "1773478800   990\n1773478860  1030.5\n1773478920  1060\n",
		"spaces after a date":             "@1 990\n@2 1030.5\n@3 1060\n",
		"a Markdown table":                "| time | value |\n|---|--:|\n| @1 | 990 |\n| @2 | 1030.5 |\n| @3 | 1060 |\n",
		"a code fence":                    "```csv\n" + plain + "```\n",
		"Grafana for Excel":               "\ufeffsep=,\r\n\"Time\",\"sum(rate(x{a=\"\"b\"\",c=\"\"d\"\"}[5m]))\"\r\n@1,990\r\n@2,1030.5\r\n@3,1060\r\n",
		"Grafana with series as rows":     "Series;Time;Value\n\"web\";\"@1\";990\n\"web\";\"@2\";1030.5\n\"web\";\"@3\";1060\n",
		"a header with bare quotes":       "time,x{job=\"a\"}\n@1,990\n@2,1030.5\n@3,1060\n",
		"a header that is a number":       "Time,200\n@1,990\n@2,1030.5\n@3,1060\n",
		"a header of two lines":           "time,\"requests\nper second\"\n@1,990\n@2,1030.5\n@3,1060\n",
		"titles with dates and numbers":   "Load of \"web\", March\n2026-03-01,\nExported,2026-03-15 10:00\nRows,3\n,\n" + plain,
		"a title above Unix times":        "Exported,2026-03-15 10:00\ntime,value\n1773478800,990\n1773478860,1030.5\n1773478920,1060\n",
		"group names and units":           "Details,Values\ntime,value\nUTC,req/s\n@1,990\n@2,1030.5\n@3,1060\n",
		"empty rows, comments, captions":  "time,value\n\n@1,990\n,\n  \n# a \"note\n@2,1030.5\nafternoon,\ntime,value\n@3,1060\n,\n",
		"empty columns":                   ",time,,value,\n,@1,,990,\n,@2,,1030.5,\n,@3,,1060\n",
		"the value first":                 "990,@1\n1030.5,@2\n1060,@3\n",
		"the value before a Unix time":    "990,1773478800\n1030.5,1773478860\n1060,1773478920\n",
		"row numbers":                     ",time,value\n2,@3,1060\n0,@1,990\n1,@2,1030.5\n",
		"named row numbers":               "No,time,value\n1,@1,990\n2,@2,1030.5\n3,@3,1060\n",
		"remarks and labels":              "time,instance,value,remarks\n@1,10.0.0.1:80,990,\n@2,10.0.0.1:80,1030.5,\"deploy,\nslow\"\n@3,10.0.0.1:80,1060,ok\n",
		"the time in two spellings":       "timestamp,date,value\n1773478800,@1,990\n1773478860,@2,1030.5\n1773478920,@3,1060\n",
		"date and time in two columns":    "Datum;Uhrzeit;Wert\n14.03.2026;09:00;990\n14.03.2026;09:01;1030,5\n14.03.2026;09:02;1060\n",
		"date, hour and minute":           "Date,Minute,Hour,Value\n2026-03-14,0,9,990\n2026-03-14,1,9,1030.5\n2026-03-14,2,9,1060\n",
		"newest first":                    "@3,1060\n@2,1030.5\n@1,990\n",
		"overlapping exports":             "@1,990\n@2,1030.5\n@2,1030.5\n@3,\n@3,1060\n",
		"spreadsheet day numbers":         "46095.375,990\n46095.3756944444,1030.5\n46095.3763888889,1060\n",
		"day numbers with decimal commas": "46095,375;990\n46095,37569;1030,5\n46095,37639;1060\n",
		"UTF-16":                          encode(t, unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), german),
		"UTF-16, big-endian":              encode(t, unicode.UTF16(unicode.BigEndian, unicode.UseBOM), german),
		"Windows-1252":                    encode(t, charmap.Windows1252, german),
	} {
		t.Run("reads "+name, func(t *testing.T) {
			r, err := read(t, times.Replace(text))
			require.NoError(t, err)
			assert.Equal(t, result{
				times: []string{"2026-03-14T09:00:00Z", "2026-03-14T09:01:00Z", "2026-03-14T09:02:00Z"}, values: []string{"990", "1030.5", "1060"},
			}, r)
		})
	}
	t.Run("skips totals below the table with a warning", func(t *testing.T) {
		r, err := read(t, times.Replace(plain)+"\nTotal,3080.5\n,1026.8\n")
		require.NoError(t, err)
		assert.Len(t, r.values, 3)
		assert.Equal(t, []string{"load.csv: the rows from line 6 on have no time and were skipped"}, r.warnings)
	})
	t.Run("warns of interleaved series", func(t *testing.T) {
		r, err := read(t, "pod,time,value\na,0,1\nb,7,2\n")
		require.NoError(t, err)
		assert.Equal(t, []string{`load.csv: the column "pod" names several series, but all rows are read as one; export their sum instead`}, r.warnings)
	})
	for name, tc := range map[string]struct{ text, want string }{
		"warns if the header names no time": {"rps,pods\n100,2\n200,3\n", `load.csv: no column has dates or is named like a time, so "rps" is read as the time from the start; if it is not, add a column "time"`},
		"warns if the dates are not used":   {"date,time,v\n2026-03-14,900,5\n2026-03-14,930,7\n", `load.csv: "time" is read as the time from the start, and the dates are ignored; if it is the time of day, write it as 09:30`},
	} {
		t.Run(name, func(t *testing.T) {
			r, err := read(t, tc.text)
			require.NoError(t, err)
			assert.Equal(t, []string{tc.want}, r.warnings)
		})
	}
	t.Run("does not take bytes for the time", func(t *testing.T) {
		r, err := read(t, "0,1500000000\n15,1520000000\n30,1580000000\n")
		require.NoError(t, err)
		assert.Equal(t, []string{"1.5e+09", "1.52e+09", "1.58e+09"}, r.values)
	})
	t.Run("takes the unit of relative times from the header", func(t *testing.T) {
		r, err := read(t, "minute,value\n0,5\n1,7\n")
		require.NoError(t, err)
		assert.Equal(t, []string{"1970-01-01T00:00:00Z", "1970-01-01T00:01:00Z"}, r.times)
	})
}

func TestTimes(t *testing.T) {
	for _, text := range []string{
		"2026-03-14T21:05:00Z", "2026-03-14t21:05:00z", "2026-03-14 21:05", "2026-03-14T21:05:00.000Z", "2026-03-14 21:05:00,000",
		"2026-03-14T22:05:00+01:00", "2026-03-15T02:35:00+0530", "2026-03-14 16:05:00-05", "2026-03-14T16:05-05:00", "2026-03-14 21:05:00 UTC",
		"2026-03-14 22:05:00 +0100 CET", "2026-03-14 22:05:00 CET", "2026-03-14T22:05:00+01:00[Europe/Berlin]", "2026-03-14 15:05:00 -0600 CST",
		"20260314T210500Z", "20260314210500", "202603142105", "20260314 21:05", "2026-03-14_21-05-00", "2026/3/14 21:05", "2026.03.14 21:05",
		"14.03.2026 21:05", "14.3.26 21:05", "14.3.2026 21.05.00", "14/03/2026, 21:05:00", "14-03-2026 21:05", "3/14/26 21:05",
		"3/14/2026 9:05:00 PM", "3/14/2026, 9:05:00\u202fpm", "03/14/2026 9:05 p.m.", "14 Mar 2026 21:05:00", "14-MAR-26 21:05", "14. März 2026 um 21:05 Uhr",
		"Mar 14, 2026 @ 21:05:00.000", "Saturday, March 14th, 2026 at 9:05 PM", "Sat, 14 Mar 2026 21:05:00 GMT", "Sat Mar 14 21:05:00 UTC 2026",
		"Sat Mar 14 2026 22:05:00 GMT+0100 (Central European Standard Time)", "14/Mar/2026:21:05:00 +0000", "2026年3月14日 21:05",
		"2026/3/14 下午 09:05:00", "2026. 3. 14 오후 9:05:00", "2026/03/14 午後9:05", "14/3/2026 9:05:00 μ.μ.", "14.03.2026 г. 21:05 ч.",
		"2026-03-14 21 h 05", "14/03/2026 21h05", "2026年3月14日 21時05分00秒", "2026년 3월 14일 오후 9시 5분",
		"1773522300", "1773522300.000", "1773522300000", "1773522300000000", "1773522300000000000", "1.7735223E+12", "1,773,522,300,000",
	} {
		t.Run("reads "+text, func(t *testing.T) {
			r, err := read(t, "time;value\n"+text+";1\n")
			require.NoError(t, err)
			assert.Equal(t, []string{"2026-03-14T21:05:00Z"}, r.times)
		})
	}
	const berlin = "--timezone=Europe/Berlin"
	repeatedHour := []string{"2026-10-25T00:00:00Z", "2026-10-25T00:30:00Z", "2026-10-25T01:00:00Z", "2026-10-25T01:30:00Z", "2026-10-25T02:00:00Z"}
	for name, tc := range map[string]struct {
		text  string
		flags []string
		want  []string
	}{
		"a later row shows that the day is first":   {"12/03/2026 23:59,1\n13/03/2026,1\n", nil, []string{"2026-03-12T23:59:00Z", "2026-03-13T00:00:00Z"}},
		"a later row shows that the month is first": {"03/12/2026 11:59 PM,1\n03/13/2026 12:00 AM,1\n", nil, []string{"2026-03-12T23:59:00Z", "2026-03-13T00:00:00Z"}},
		"the order does not matter":                 {"03/03/2026 09:00,1\n", nil, []string{"2026-03-03T09:00:00Z"}},
		"the flag sets the order":                   {"03/04/2026 09:00,1\n", []string{"--date-order=mdy"}, []string{"2026-03-04T09:00:00Z"}},
		"the year is first":                         {"26-03-14 09:00,1\n", []string{"--date-order=ymd"}, []string{"2026-03-14T09:00:00Z"}},
		"a written zone overrides the flag":         {"2026-03-14T09:00:00Z,1\n2026-03-14 09:30,1\n", []string{berlin}, []string{"2026-03-14T08:30:00Z", "2026-03-14T09:00:00Z"}},
		"the hour has its own column":               {"Datum;Stunde;Wert\n14.03.2026;23;5\n15.03.2026;0;7\n", nil, []string{"2026-03-14T23:00:00Z", "2026-03-15T00:00:00Z"}},
		"the half of the day comes first":           {"2026/3/14 上午 12:05,1\n2026/3/14 下午 12:05,2\n", nil, []string{"2026-03-14T00:05:00Z", "2026-03-14T12:05:00Z"}},
		"the clocks are turned back": {
			"2026-10-25 02:00,1\n2026-10-25 02:30,2\n2026-10-25 02:00,3\n2026-10-25 02:30,4\n2026-10-25 03:00,5\n", []string{berlin}, repeatedHour,
		},
		"the clocks are turned back, newest first": {
			"2026-10-25 03:00,5\n2026-10-25 02:30,4\n2026-10-25 02:00,3\n2026-10-25 02:30,2\n2026-10-25 02:00,1\n", []string{berlin}, repeatedHour,
		},
	} {
		t.Run(name, func(t *testing.T) {
			r, err := read(t, tc.text, tc.flags...)
			require.NoError(t, err)
			assert.Equal(t, tc.want, r.times)
			assert.IsNonDecreasing(t, r.values)
		})
	}
}

func TestValues(t *testing.T) {
	for text, want := range map[string]string{
		"1234.5": "1234.5", "1234,5": "1234.5", "1,234.5": "1234.5", "1.234,5": "1234.5", "1 234,5": "1234.5", "1\u202f234,5": "1234.5", "1’234.5": "1234.5",
		"1,234,567": "1.234567e+06", "1.234.567": "1.234567e+06", "12,34,567": "1.234567e+06", "0,123": "0.123", "0.123": "0.123", "1234,567": "1234.567",
		"1,5E+03": "1500", "1e400": "+Inf", ".5": "0.5", "12.": "12", "+7": "7", "−7": "-7", "１２": "12",
		"1.03K req/s": "1030", "1.03 K": "1030", "2 Mil": "2e+06", "1.2B ops/s": "1.2e+09", "57.5%": "57.5", "57,5 %": "57.5", "12 req/m": "12",
		"512 B": "512", "1.5 KiB": "1536", "1.5 kB/s": "1500", "2 MB": "2e+06", "1Mi": "1.048576e+06", "250m": "0.25", "2 cores": "2",
		"250 ms": "0.25", "250 µs": "0.00025", "1.5 min": "90", "1.2K reqps": "1200", "850 mps": "850", "2K opm": "2000", "3 kpps": "3000", "Err:502": "NaN",
		"": "absent", "null": "absent", "undefined": "absent", "N/A": "absent", "-": "absent", "NaN": "NaN", "#DIV/0!": "NaN", "#N/A": "NaN", "+Inf": "+Inf",
	} {
		t.Run("reads "+text, func(t *testing.T) {
			r, err := read(t, "0;5\n15;"+text+"\n")
			require.NoError(t, err)
			assert.Equal(t, []string{"5", want}, r.values)
		})
	}
	for name, tc := range map[string]struct {
		text  string
		flags []string
		want  []string
	}{
		"a later row shows a decimal comma":       {"0;1.234\n15;2,5\n", nil, []string{"1234", "2.5"}},
		"a later row shows a decimal point":       {"0;1.234\n15;2.5\n", nil, []string{"1.234", "2.5"}},
		"a comma-separated file has points":       {"0,1.234\n15,2.500\n", nil, []string{"1.234", "2.5"}},
		"so has one with the month first":         {"3/14/26 9:00,1.234\n3/14/26 9:01,0\n", nil, []string{"1.234", "0"}},
		"a prefix shows that it is a fraction":    {"0,990\n15,1.234 K\n", nil, []string{"990", "1234"}},
		"the flag sets the decimal separator":     {"0,\"1,234\"\n15,990\n", []string{"--decimal-separator=point"}, []string{"1234", "990"}},
		"the prefix changes from one row to next": {"0,990 req/s\n15,1.03K req/s\n30,0\n", nil, []string{"990", "1030", "0"}},
		"the first values are missing":            {"time,value\n0,\n15\n30,4\n", nil, []string{"absent", "absent", "4"}},
	} {
		t.Run(name, func(t *testing.T) {
			r, err := read(t, tc.text, tc.flags...)
			require.NoError(t, err)
			assert.Equal(t, tc.want, r.values)
		})
	}
	t.Run("rounds as ParseFloat does", func(t *testing.T) {
		random := rand.New(rand.NewPCG(1, 2))
		var text strings.Builder
		var want []string
		for i := range 2000 {
			number := strconv.FormatFloat(random.Float64()*math.Pow10(i%9), 'f', i%11, 64)
			value, err := strconv.ParseFloat(number, 64)
			require.NoError(t, err)
			fmt.Fprintf(&text, "%d,%s\n", i, number)
			want = append(want, fmt.Sprint(value))
		}
		r, err := read(t, text.String())
		require.NoError(t, err)
		assert.Equal(t, want, r.values)
	})
	t.Run("warns that durations are in seconds", func(t *testing.T) {
		r, err := read(t, "0,250 ms\n15,1.2 s\n")
		require.NoError(t, err)
		assert.Equal(t, []string{`load.csv: durations such as "250 ms" were converted to seconds, so the target must be in seconds too`}, r.warnings)
	})
}

func TestErrors(t *testing.T) {
	for name, tc := range map[string]struct{ text, flag, want string }{
		"day or month":               {"t,v\n03/04/2026 09:00,1\n04/04/2026 09:00,1\n", "", ":2:1: has the time \"03/04/2026 09:00\", and no row shows the order of day and month; pass --date-order dmy to read it as April 3, 2026, or --date-order mdy to read it as March 4, 2026"},
		"day or month, with dots":    {"03.04.2026 09:00,1\n", "", "--date-order"},
		"day or year":                {"26-03-14 09:00,1\n", "", "--date-order ymd to read it as March 14, 2026"},
		"both orders":                {"13/03/2026 09:00,1\n14/03/2026 09:00,1\n03/15/2026 09:00,1\n", "", ":3:1: has the time \"03/15/2026 09:00\", which is not a date in the order dmy"},
		"thousands or a fraction":    {"0,990\n15,\"1,030\"\n", "", ":2:4: has the value \"1,030\", and no row shows its decimal separator; pass --decimal-separator point to read it as 1030, or --decimal-separator comma to read it as 1.030"},
		"the same with a point":      {"0;1.030\n", "", "--decimal-separator"},
		"points after German dates":  {"14.03.2026 09:00,1.200\n14.03.2026 09:01,1.300\n", "", "--decimal-separator comma to read it as 1200"},
		"points among whole numbers": {"0,1.200\n15,950\n", "", "--decimal-separator comma to read it as 1200"},
		"the times in a row":         {"Time,2026-03-14 09:00,2026-03-14 09:01,2026-03-14 09:02\nweb,5,6,7\n", "", ":1: has the times side by side; transpose the table"},
		"the wrong separator":        {"0;1.5\n", "--decimal-separator=comma", "which is not a number with --decimal-separator comma"},
		"an unquoted comma":          {"time,value\n0,990\n15,1,030\n", "", ":3:6: has 3 fields where the table has 2"},
		"an unknown unit":            {"0,1.2 Mio\n", "", "whose unit is not known"},
		"two units":                  {"0,1.2M\n15,1.2B\n", "", `:2:4: has the value "1.2B", whose unit differs from that of "1.2M"`},
		"a word in the first row":    {"t,v\n0,about 1\n15,2\n30,3\n", "", `:2:3: has the value "about 1"`},
		"only words":                 {"2026-03-14 09:00,high\n", "", `:1:18: has the value "high"`},
		"a typo in the first time":   {"t,v\n2026-13-14 09:00,1\n2026-03-14 09:01,1\n2026-03-14 09:02,1\n", "", `:2:1: has the time "2026-13-14 09:00"`},
		"a typo in the last time":    {"2026-03-14 09:00,1\n2026-03-14 09:01,1\n2026-03-14 29:02,1\n", "", `:3:1: has the time "2026-03-14 29:02"`},
		"a total between the rows":   {"0,1\nTotal,1\n15,2\n", "", `:2:1: has the time "Total"`},
		"no year":                    {"1,03/14 09:00,5\n2,03/14 09:01,6\n", "", `:1: has the time "03/14 09:00"; write a date with its year`},
		"no date":                    {"09:00,5\n09:01,6\n", "", `:1: has the time "09:00"`},
		"an ambiguous zone":          {"2026-03-14 09:00 IST,1\n", "", "IST does not identify a time zone; pass one with --timezone"},
		"a time that is skipped":     {"2026-03-29 02:30,1\n", "--timezone=Europe/Berlin", "which the clocks of Europe/Berlin skip"},
		"a time twice":               {"2026-10-25 02:00,1\n2026-10-25 02:00,2\n", "", ":2: has the time 2026-10-25T02:00:00Z of line 1 again, with another value"},
		"two units of time":          {"10,1\n1790000000,1\n", "", ":2: the time 2026-09-21T14:13:20Z is 20717 days after that of line 1"},
		"several series":             {"time,a,b\n0,5,\n15,5,7\n", "", "has several columns of values: 2 (a), 3 (b)"},
		"one column":                 {"10\n20\n", "", "has one column"},
		"only a header":              {"time,value\n", "", "has no rows"},
		"no values":                  {"time,value\n0,\n15,\n", "", "has times but no values"},
		"nothing":                    {"\ufeff", "", "is empty"},
		"a workbook":                 {"PK\x03\x04\x14\x00", "", "save the sheet as CSV"},
		"an old workbook":            {"\xd0\xcf\x11\xe0\xa1\xb1", "", "save the sheet as CSV"},
		"a compressed file":          {"\x1f\x8b\x08\x00", "", "gunzip"},
		"a unit in Windows-1252":     {"time,value\n0,250 \xb5s\n60,300 \xb5s\n", "", "CSV UTF-8"},
		"a month in Windows-1252":    {"Zeit;Wert\n14. M\xe4rz 2026 09:00;5\n14. M\xe4rz 2026 09:01;6\n", "", "CSV UTF-8"},
		"such a month at the end":    {"Zeit;Wert\n28. Februar 2026 23:58;4\n28. Februar 2026 23:59;5\n1. M\xe4rz 2026 00:00;6\n", "", "CSV UTF-8"},
		"too many columns":           {"10" + strings.Repeat(",1", 1000), "", "has 1001 columns"},
		"a quote that never closes":  {"0,1,a\n15,2,\"b\n30,3,c\n", "", "extraneous or missing"},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := read(t, tc.text, strings.Fields(tc.flag)...)
			require.ErrorContains(t, err, tc.want)
			assert.True(t, strings.HasPrefix(err.Error(), "load.csv:"), err.Error())
		})
	}
}

func TestOpen(t *testing.T) {
	t.Run("rejects a file above the limit without reading it", func(t *testing.T) {
		file, err := os.Create(filepath.Join(t.TempDir(), "load.csv"))
		require.NoError(t, err)
		defer file.Close()
		require.NoError(t, file.Truncate(1<<30+1))
		_, err = loadfile.Open(t.Context(), "load.csv", file, loadfile.Options{})
		assert.ErrorContains(t, err, "is larger than 1 GiB")
	})
	t.Run("reads a long pipe and removes its copy", func(t *testing.T) {
		temporary := t.TempDir()
		t.Setenv("TMPDIR", temporary)
		padding := strings.Repeat("# "+strings.Repeat("x", 1000)+"\n0,1\n", 5000)
		r, err := read(t, padding+"15,2\n")
		require.NoError(t, err)
		assert.Equal(t, []string{"1", "2"}, r.values)
		left, err := os.ReadDir(temporary)
		require.NoError(t, err)
		assert.Empty(t, left)
	})
}

// BenchmarkRows shows that the time per row does not depend on the length of a file.
func BenchmarkRows(b *testing.B) {
	for _, format := range []string{"unix", "grafana", "shuffled"} {
		for _, days := range []int{30, 300} {
			b.Run(fmt.Sprintf("%s/%d days", format, days), func(b *testing.B) {
				rows := days * 24 * 240
				text := generate(format, rows)
				for b.Loop() {
					table, err := loadfile.Open(b.Context(), format, bytes.NewReader(text), loadfile.Options{})
					require.NoError(b, err)
					for _, err = range table.Rows(b.Context(), 1) {
						continue
					}
					require.NoError(b, err)
					require.NoError(b, table.Close())
				}
				b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N*rows), "ns/row")
			})
		}
	}
}

func generate(format string, rows int) []byte {
	order := rand.New(rand.NewPCG(1, 1)).Perm(rows)
	var text bytes.Buffer
	for i := range rows {
		if format == "shuffled" {
			i = order[i]
		}
		at := time.Unix(1773478800+15*int64(i), 0).UTC()
		if format == "grafana" {
			fmt.Fprintf(&text, "%s,1.%02dK req/s\r\n", at.Format(time.DateTime), i%100)
		} else {
			fmt.Fprintf(&text, "%d,%d.5\n", at.Unix(), i%2000)
		}
	}
	return text.Bytes()
}

func FuzzOpen(f *testing.F) {
	for _, seed := range []string{"time,value\n10,1\n", "a;b\n14.03.2026 09:00;1.000,5\n", "\xff\xfe1\x00,\x002\x00", "Mar 14 2026 9 PM\t1K\n", "1,2,3\n,,\n#,\"", "1 2 3 4 5\n"} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		table, err := loadfile.Open(t.Context(), "fuzz", io.NopCloser(bytes.NewReader(text)), loadfile.Options{})
		if err != nil {
			return
		}
		column, err := table.OnlyColumn()
		if err != nil {
			return
		}
		last := int64(-1)
		for row, err := range table.Rows(t.Context(), column) {
			if err != nil {
				break
			}
			require.Greater(t, row.At, last)
			last = row.At
		}
	})
}
