package loadfile

import (
	"slices"
	"strings"
	"unicode"
)

// months has the names and abbreviations in English, German, French, Spanish, Italian, Portuguese and Dutch.
var months = func() map[string]int {
	byName := map[string]int{}
	for i, names := range []string{
		"jan january januar jän jänner janv janvier ene enero gen gennaio janeiro januari",
		"feb february februar févr février febrero febbraio fev fevereiro februari",
		"mar march mär märz mrz mars marzo março mrt maart",
		"apr april avr avril abr abril aprile",
		"may mai mayo mag maggio maio mei",
		"jun june juni juin junio giu giugno junho",
		"jul july juli juil juillet julio lug luglio julho",
		"aug august août ago agosto augustus",
		"sep sept september septembre septiembre set settembre setembro",
		"oct october okt oktober octobre octubre ott ottobre out outubro",
		"nov november novembre noviembre novembro",
		"dec december dez dezember déc décembre dic diciembre dicembre dezembro",
	} {
		for name := range strings.FieldsSeq(names) {
			byName[name] = i + 1
		}
	}
	return byName
}()

// fillers are the words of a date that say nothing about the time.
var fillers = setOf(`mon tue tues wed thu thur thurs fri sat sun monday tuesday wednesday thursday friday saturday sunday
	mo di mi do fr sa so montag dienstag mittwoch donnerstag freitag samstag sonntag
	st nd rd th of at t m um uhr de à kl klo 年 月 日 년 월 일 г ч h 時 时 시 min 分 분 s 秒 초`)

// clockWords follow the hour and the minute in place of a colon, as in "21 h 05".
var clockWords = [...]map[string]bool{setOf("h 時 时 시"), setOf("min 分 분")}

// halvesOfDay has the hours that the words for a.m. and p.m. add.
var halvesOfDay = map[string]int{"am": 0, "a": 0, "πμ": 0, "上午": 0, "午前": 0, "오전": 0, "pm": 12, "p": 12, "μμ": 12, "下午": 12, "午後": 12, "오후": 12}

// zoneHours has the abbreviations that mean one offset. Others, such as CST and IST, need --timezone.
var zoneHours = map[string]int{
	"Z": 0, "z": 0, "UTC": 0, "utc": 0, "GMT": 0, "WET": 0, "WEST": 1, "CET": 1, "CEST": 2, "MEZ": 1, "MESZ": 2, "EET": 2, "EEST": 3,
	"EST": -5, "EDT": -4, "MDT": -6, "PST": -8, "PDT": -7, "JST": 9, "KST": 9, "AEST": 10, "AEDT": 11,
}

var (
	timeWords = setOf(`time timestamp datetime date ts t ds epoch unix unixtime zeit zeitstempel zeitpunkt datum uhrzeit
		heure horodatage fecha hora ora tijd 时间 時間 日時 время second seconds minute minutes hour hours stunde`)
	timeQualifiers = setOf("utc gmt local iso stamp start end elapsed in s sec ms millis milliseconds us ns min h")
	// seriesWords name a column that tells the series of a row.
	seriesWords = setOf("series metric name field label target pod instance host job service deployment")
)

func setOf(words string) map[string]bool {
	set := map[string]bool{}
	for word := range strings.FieldsSeq(words) {
		set[word] = true
	}
	return set
}

func wordsOf(name string) []string {
	return strings.FieldsFunc(strings.ToLower(name), func(r rune) bool { return !unicode.IsLetter(r) })
}

// isTimeName is true for "Time (UTC)" and "timestamp_ms", but not for "response time".
func isTimeName(name string) bool {
	words := wordsOf(name)
	isOther := func(word string) bool { return !timeWords[word] && !timeQualifiers[word] }
	return !hasDigit(name) && !slices.ContainsFunc(words, isOther) && slices.ContainsFunc(words, func(word string) bool { return timeWords[word] })
}

func isSeriesName(name string) bool {
	words := wordsOf(name)
	return len(words) > 0 && seriesWords[words[0]]
}
