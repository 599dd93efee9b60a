package loadfile

import (
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"
)

// token is a run of digits or of letters in a date.
type token struct {
	text string
	// separator is the last character before it that is not a space, or else a space or 0.
	separator rune
}

func (t token) isNumber() bool { return t.text != "" && isDigit(t.text[0]) }

func (t token) number() int {
	n, _ := strconv.Atoi(t.text) // callers check the length
	return n
}

// maxTokens is enough for "Saturday, March 14th, 2026 at 9:00:00.000 a.m. GMT+01:00".
const maxTokens = 20

// dateParser reads a date and a time of day from their tokens. It does not use time.Parse, because the layouts would
// be the product of all spellings of the date, the time and the zone.
type dateParser struct {
	tokens       [maxTokens]token
	count, index int

	// parts has the numbers of the date. month is its month if that is written as a name.
	parts     [3]token
	partCount int
	month     int

	hasClock             bool
	hour, minute, second int
	microsecond          int
	// halfOfDay is the number of hours that a.m. or p.m. adds. East Asian languages put it before the time.
	halfOfDay    int
	hasHalfOfDay bool
	zone         zone
}

// parseDate reads a date with an optional time of day and zone.
func parseDate(text string) (stamp, bool) {
	var p dateParser
	if !p.tokenize(text) {
		return stamp{}, false
	}
	for p.index < p.count {
		t := p.next()
		if t.isNumber() && !p.readNumber(t) || !t.isNumber() && !p.readWord(t.text) {
			return stamp{}, false
		}
	}
	if p.hasHalfOfDay {
		if !p.hasClock || p.hour > 12 {
			return stamp{}, false
		}
		p.hour = p.hour%12 + p.halfOfDay
	}
	s := stamp{days: p.days(), zone: p.zone, hasClock: p.hasClock}
	clock := time.Duration(p.hour)*time.Hour + time.Duration(p.minute)*time.Minute + time.Duration(p.second)*time.Second
	s.clock = clock.Microseconds() + int64(p.microsecond)
	isClock := p.minute < 60 && p.second <= 60 && s.clock <= day
	return s, isClock && s.days != noDays
}

func (p *dateParser) tokenize(text string) bool {
	// JavaScript and Java append the zone's name to the offset.
	if i := strings.IndexAny(text, "(["); i > 0 && strings.Contains(text[:i], ":") && strings.ContainsAny(text[strings.Index(text, ":"):i], "+-Z") {
		text = text[:i]
	}
	if strings.Contains(text, ".μ") {
		text = greekHalvesOfDay.Replace(text)
	}
	var separator rune
	for text != "" {
		length := countDigits(text)
		if length == 0 {
			length = countLetters(text)
		}
		if length == 0 {
			r, size := utf8.DecodeRuneInString(text)
			if !strings.ContainsRune(" -/.,:+_@'()", r) {
				return false
			}
			if r != ' ' || separator == 0 {
				separator = r
			}
			text = text[size:]
			continue
		}
		if p.count == maxTokens {
			return false
		}
		p.tokens[p.count] = token{text[:length], separator}
		p.count++
		text, separator = text[length:], 0
	}
	return true
}

// greekHalvesOfDay makes one word of each abbreviation, because their letters alone are ambiguous.
var greekHalvesOfDay = strings.NewReplacer("π.μ", "πμ", "μ.μ", "μμ")

func countLetters(text string) int {
	if i := strings.IndexFunc(text, func(r rune) bool { return !unicode.IsLetter(r) }); i >= 0 {
		return i
	}
	return len(text)
}

func (p *dateParser) next() token {
	p.index++
	return p.tokens[p.index-1]
}

// nextNumber consumes the next token if it is a number that follows one of the separators.
func (p *dateParser) nextNumber(separators string) (token, bool) {
	if p.index < p.count && p.tokens[p.index].isNumber() && strings.ContainsRune(separators, p.tokens[p.index].separator) {
		return p.next(), true
	}
	return token{}, false
}

// nextNumberAfter consumes the next two tokens if they are one of the words and a number of up to two digits.
func (p *dateParser) nextNumberAfter(words map[string]bool) (token, bool) {
	if p.index+1 >= p.count || p.tokens[p.index].isNumber() || !words[p.tokens[p.index].text] {
		return token{}, false
	}
	t := p.tokens[p.index+1]
	if !t.isNumber() || len(t.text) > 2 || t.separator != ' ' && t.separator != 0 {
		return token{}, false
	}
	p.index += 2
	return t, true
}

func (p *dateParser) hasDate() bool { return p.partCount == 3 || p.partCount == 2 && p.month > 0 }

func (p *dateParser) readNumber(t token) bool {
	beforeColon := p.index < p.count && p.tokens[p.index].separator == ':' && len(t.text) <= 2
	switch {
	case p.hasClock && p.hasDate() || p.hasClock && t.separator == '+':
		return p.readOffset(t)
	case !p.hasClock && (p.hasDate() || beforeColon):
		return p.readClock(t)
	case p.partCount == 0 && len(t.text) == len("20060102"):
		p.parts, p.partCount = [3]token{{text: t.text[:4]}, {text: t.text[4:6]}, {text: t.text[6:]}}, 3
		return true
	}
	p.parts[p.partCount] = t
	p.partCount++
	return len(t.text) <= 2 || len(t.text) == 4
}

// readClock reads 9:00, 09:00:00.123, 9.00.00, 090000, or an hour alone.
func (p *dateParser) readClock(first token) bool {
	p.hasClock = true
	fields := [...]*int{&p.hour, &p.minute, &p.second}
	count := 0
	if length := len(first.text); length == 4 || length == 6 {
		for ; 2*count < length; count++ {
			*fields[count] = token{text: first.text[2*count : 2*count+2]}.number()
		}
		return p.readFraction(count)
	}
	p.hour = first.number()
	separators := ":.-"
	for count = 1; count < len(fields); count++ {
		if t, ok := p.nextNumberAfter(clockWords[count-1]); ok {
			*fields[count] = t.number()
			continue
		}
		t, ok := p.nextNumber(separators)
		if !ok {
			break
		}
		if len(t.text) != 2 {
			return false
		}
		*fields[count], separators = t.number(), string(t.separator)
	}
	return len(first.text) <= 2 && p.readFraction(count)
}

// readFraction reads the fraction of a second, if the clock has all three fields.
func (p *dateParser) readFraction(fields int) bool {
	if fields == 3 && p.hasDate() {
		if t, ok := p.nextNumber(".,"); ok {
			p.microsecond = token{text: (t.text + "00000")[:6]}.number()
		}
	}
	return true
}

// readOffset reads +01, +0100 or +01:00.
func (p *dateParser) readOffset(t token) bool {
	if t.separator != '+' && t.separator != '-' || p.zone.isNumeric {
		return false
	}
	hours, minutes := t.number(), 0
	if len(t.text) == 4 {
		hours, minutes = hours/100, hours%100
	} else if rest, ok := p.nextNumber(":"); ok {
		minutes = rest.number()
	}
	if hours > 14 || minutes > 59 {
		return false
	}
	offset := time.Duration(hours)*time.Hour + time.Duration(minutes)*time.Minute
	if t.separator == '-' {
		offset = -offset
	}
	p.zone = zone{offset: offset.Microseconds(), isKnown: true, isNumeric: true}
	return true
}

func (p *dateParser) readWord(text string) bool {
	if text == "T" {
		return true
	}
	if p.hasClock && p.readZone(text) {
		return true
	}
	word := strings.ToLower(text)
	if month, ok := months[word]; ok && p.month == 0 && p.partCount < 3 {
		p.month = month
		return true
	}
	if hours, ok := halvesOfDay[word]; ok {
		p.halfOfDay, p.hasHalfOfDay = hours, true
		// Before the time, "am" and "a" are German and Spanish prepositions.
		return p.hasClock || word[0] >= utf8.RuneSelf
	}
	return fillers[word]
}

// readZone reads an abbreviation. A numeric offset takes precedence.
func (p *dateParser) readZone(text string) bool {
	hours, isKnown := zoneHours[text]
	isAbbreviation := len(text) >= 3 && len(text) <= 5 && text == strings.ToUpper(text) && (strings.HasSuffix(text, "T") || text == "MSK")
	if !isKnown && (!isAbbreviation || !p.hasDate() && months[strings.ToLower(text)] > 0) {
		return false
	}
	if !p.zone.isNumeric {
		p.zone = zone{offset: (time.Duration(hours) * time.Hour).Microseconds(), isKnown: isKnown, name: text}
	}
	return true
}

// days returns the date under each order. Only a date of three short numbers depends on the order.
func (p *dateParser) days() days {
	if !p.hasDate() {
		return noDays
	}
	a, b, c := p.parts[0], p.parts[1], p.parts[2]
	switch {
	case p.month > 0 && len(a.text) == 4:
		return sameDays(dayNumber(a, p.month, b.number()))
	case p.month > 0:
		return sameDays(dayNumber(b, p.month, a.number()))
	case len(a.text) == 4:
		return sameDays(dayNumber(a, b.number(), c.number()))
	}
	d := days{dayNumber(c, b.number(), a.number()), dayNumber(c, a.number(), b.number()), noDay}
	if len(c.text) <= 2 {
		d[indexOfYearFirst] = dayNumber(a, b.number(), c.number())
	}
	return d
}

// dayNumber returns the days since 1970, or noDay if the date does not exist.
func dayNumber(yearToken token, month, dayOfMonth int) int64 {
	year := yearToken.number()
	if len(yearToken.text) == 2 {
		year = 1970 + (year+30)%100
	}
	date := time.Date(year, time.Month(month), dayOfMonth, 0, 0, 0, 0, time.UTC)
	if y, m, d := date.Date(); year < 1970 || y != year || int(m) != month || d != dayOfMonth {
		return noDay
	}
	return date.UnixMicro() / day
}
