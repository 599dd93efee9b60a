package loadfile

import (
	"errors"
	"fmt"
	"math"
	"strconv"
	"strings"
)

// number is a value as it is written, such as -1.234,5e3 req/s.
type number struct {
	// digits has the sign, the digits and the separators between them.
	digits   string
	exponent int
	// suffix is the unit, including a leading space.
	suffix string
}

// splitNumber reports false if text does not begin like a number, or has more digits after its unit.
func splitNumber(text string) (n number, ok bool) {
	end := digitsEnd(text)
	if end == 0 {
		return number{}, false
	}
	n.digits, n.suffix = text[:end], text[end:]
	if len(n.suffix) > 1 && (n.suffix[0] == 'e' || n.suffix[0] == 'E') {
		length := 1 + signLength(n.suffix[1:])
		length += countDigits(n.suffix[length:])
		if exponent, err := strconv.ParseInt(n.suffix[1:length], 10, 16); err == nil {
			n.exponent, n.suffix = int(exponent), n.suffix[length:]
		}
	}
	return n, !hasDigit(n.suffix)
}

// digitsEnd returns the length of the sign, digits and separators that text begins with, or 0 without a digit.
func digitsEnd(text string) int {
	end := 0
	for i := signLength(text); i < len(text); i++ {
		switch {
		case isDigit(text[i]):
			end = i + 1
		case text[i] == '.' && i == end && end > 0 && i == len(text)-1:
			return i + 1 // "12."
		case strings.IndexByte(".,' _", text[i]) < 0:
			return end
		}
	}
	return end
}

func signLength(text string) int {
	if text != "" && (text[0] == '-' || text[0] == '+') {
		return 1
	}
	return 0
}

func isDigit(b byte) bool { return b >= '0' && b <= '9' }

func hasDigit(text string) bool { return text != "" && strings.ContainsAny(text, "0123456789") }

// parseSimple is the fast path for 1234 and 1234.5. It reports false for anything else, including 1.234.
func parseSimple(text string) (value float64, hasPoint, ok bool) {
	const maxExactDigits = 15
	var digits int64
	point := -1
	for i := range len(text) {
		switch {
		case isDigit(text[i]):
			digits = 10*digits + int64(text[i]-'0')
		case text[i] == '.' && point < 0 && i > 0:
			point = i
		default:
			return 0, false, false
		}
	}
	decimals := len(text) - 1 - point
	switch {
	case text == "" || len(text) > maxExactDigits:
		return 0, false, false
	case point < 0:
		return float64(digits), false, true
	}
	// Both operands are exact, so the quotient is rounded as ParseFloat rounds.
	return float64(digits) / math.Pow10(decimals), true, decimals != 3
}

func countDigits(text string) int {
	n := 0
	for n < len(text) && isDigit(text[n]) {
		n++
	}
	return n
}

func isDigits(text string) bool { return countDigits(text) == len(text) }

// plain returns the digits without thousands separators and with a decimal point. It reports false if they cannot
// have this decimal separator.
func (n number) plain(decimal Decimal) (string, bool) {
	separator := "."
	if decimal == Comma {
		separator = ","
	}
	sign := n.digits[:signLength(n.digits)]
	whole, fraction, hasFraction := strings.Cut(n.digits[len(sign):], separator)
	switch {
	case !isDigits(fraction):
		return "", false
	case isDigits(whole) && (decimal != Comma || !hasFraction):
		return n.digits, true
	}
	whole, ok := ungroup(whole)
	if !ok {
		return "", false
	}
	return sign + whole + "." + fraction, true
}

// ungroup removes thousands separators. The last group has three digits; in India the others have two.
func ungroup(whole string) (string, bool) {
	first := countDigits(whole)
	if first == len(whole) {
		return whole, true
	}
	if first == 0 || first > 3 || whole[0] == '0' {
		return "", false
	}
	separator := whole[first : first+1]
	for rest, more := whole[first+1:], true; more; {
		var group string
		group, rest, more = strings.Cut(rest, separator)
		if fits := len(group) == 3 || more && len(group) == 2 && separator == ","; !fits || !isDigits(group) {
			return "", false
		}
	}
	return strings.ReplaceAll(whole, separator, ""), true
}

// decimals reports which decimal separators the number can have.
func (n number) decimals() (point, comma bool) {
	_, point = n.plain(Point)
	_, comma = n.plain(Comma)
	return point, comma
}

// decimalsOf reports which decimal separators a cell can have. Neither means that it is not a number.
func decimalsOf(cell string) (point, comma bool) {
	if _, hasPoint, ok := parseSimple(cell); ok {
		return true, !hasPoint
	}
	if n, ok := splitNumber(cell); ok {
		return n.decimals()
	}
	return false, false
}

// value converts the number. If it is valid with either decimal separator, preferred decides.
func (n number) value(preferred Decimal, u unit) (float64, error) {
	point, comma := n.decimals()
	switch {
	case !point && !comma:
		return 0, errNotANumber
	case point && comma && preferred == "" && strings.ContainsAny(n.digits, ".,"):
		return 0, n.ambiguityError()
	}
	decimal := Point
	if !point || comma && preferred == Comma {
		decimal = Comma
	}
	text, _ := n.plain(decimal)
	// Shifting the exponent keeps 1.03K exactly 1030, which multiplying does not.
	if exponent := n.exponent + u.exponent; exponent != 0 {
		text += "e" + strconv.Itoa(exponent)
	}
	value, err := strconv.ParseFloat(text, 64)
	if err != nil && !errors.Is(err, strconv.ErrRange) {
		return 0, errNotANumber
	}
	return value * u.factor, nil
}

var errNotANumber = errors.New("which is not a number; correct it, or leave the cell empty")

func (n number) ambiguityError() error {
	withPoint, _ := n.plain(Point)
	withComma, _ := n.plain(Comma)
	return fmt.Errorf("and no row shows its decimal separator; pass --decimal-separator point to read it as %s, or --decimal-separator comma to read it as %s",
		strings.TrimSuffix(withPoint, "."), strings.TrimSuffix(withComma, "."))
}

// parseWord reads the cells that are not numbers: marks for a missing value, NaN, infinity and spreadsheet errors.
func parseWord(text string) (Cell, bool) {
	if text != "" && isDigit(text[0]) {
		return Cell{}, false
	}
	switch strings.ToLower(text) {
	case "", "-", "--", "–", "—", "null", "(null)", "<null>", `\n`, "nil", "<nil>", "none", "undefined", "na", "n/a", "<na>", "no data", "no value":
		return Cell{Absent: true}, true
	case "nan":
		return Cell{Value: math.NaN()}, true
	case "inf", "+inf", "infinity", "+infinity", "∞", "+∞":
		return Cell{Value: math.Inf(1)}, true
	case "-inf", "-infinity", "-∞":
		return Cell{Value: math.Inf(-1)}, true
	}
	isSpreadsheetError := text[0] == '#' && text == strings.ToUpper(text) && (len(text) == 1 || !isDigit(text[1]))
	if isSpreadsheetError || strings.HasPrefix(text, "Err:") { // the latter is LibreOffice's
		return Cell{Value: math.NaN()}, true
	}
	return Cell{}, false
}

// valueReader converts the cells of one column.
type valueReader struct {
	// decimal is empty if it is unknown. If isRequired, a number with the other separator is an error.
	decimal    Decimal
	isRequired bool
	// first is the first cell with a unit. All others must have the same base unit.
	first     string
	firstUnit unit
}

func (r *valueReader) read(text string) (Cell, error) {
	if value, hasPoint, ok := parseSimple(text); ok && (!hasPoint || !r.isRequired) {
		return Cell{Value: value}, nil
	}
	if cell, ok := parseWord(text); ok {
		return cell, nil
	}
	value, err := r.readNumber(text)
	if err != nil {
		return Cell{}, fmt.Errorf(`has the value "%s", %w`, Excerpt(text), err)
	}
	return Cell{Value: value}, nil
}

func (r *valueReader) readNumber(text string) (float64, error) {
	n, ok := splitNumber(text)
	if !ok {
		return 0, errNotANumber
	}
	if r.isRequired {
		if _, ok := n.plain(r.decimal); !ok {
			return 0, fmt.Errorf("which is not a number with --decimal-separator %s", r.decimal)
		}
	}
	if n.suffix == "" {
		return n.value(r.decimal, noUnit)
	}
	u, ok := parseUnit(n.suffix)
	switch {
	case !ok:
		return 0, errors.New("whose unit is not known; export plain numbers (in Grafana, turn off Formatted data)")
	case r.first == "":
		r.first, r.firstUnit = text, u
	case u.base != r.firstUnit.base:
		return 0, fmt.Errorf(`whose unit differs from that of "%s"; export plain numbers in one unit`, Excerpt(r.first))
	}
	return n.value(r.decimal, u)
}
