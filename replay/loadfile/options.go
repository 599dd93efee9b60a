package loadfile

import (
	"errors"
	"fmt"
	"strings"
	"time"
	_ "time/tzdata" // Windows and minimal containers have no time zone database

	"github.com/spf13/pflag"
)

// Options settle what a file leaves open. The zero value detects everything and reads times without a zone as UTC.
type Options struct {
	DateOrder DateOrder
	Decimal   Decimal
	// Location is the time zone of times that have none.
	Location *time.Location
	// Warn receives what was skipped or assumed. It may be nil.
	Warn func(string)
}

// Flags returns the flags that this package's errors refer to.
func (o *Options) Flags() *pflag.FlagSet {
	flags := pflag.NewFlagSet("loadfile", pflag.ContinueOnError)
	flags.Var(&o.DateOrder, "date-order", "Order of day, month and year in a CSV date such as 03/04/26: dmy, mdy or ymd. Needed only if no row shows it.")
	flags.Var(&o.Decimal, "decimal-separator", "Decimal separator of a CSV number such as 1,234: point or comma. Needed only if no row shows it.")
	flags.Var(locationFlag{&o.Location}, "timezone", "Time zone of CSV times that have none, such as Europe/Berlin or Local. Defaults to UTC.")
	return flags
}

// DateOrder is the order of the parts of a date such as 03/04/26.
type DateOrder string

// The orders of a date.
const (
	DayFirst   DateOrder = "dmy"
	MonthFirst DateOrder = "mdy"
	YearFirst  DateOrder = "ymd"
)

var dateOrders = [...]DateOrder{DayFirst, MonthFirst, YearFirst}

// Set implements pflag.Value.
func (d *DateOrder) Set(text string) error {
	switch order := DateOrder(strings.ToLower(text)); order {
	case DayFirst, MonthFirst, YearFirst:
		*d = order
		return nil
	default:
		return errors.New("it must be dmy, mdy or ymd")
	}
}

// String implements pflag.Value.
func (d *DateOrder) String() string { return string(*d) }

// Type implements pflag.Value.
func (*DateOrder) Type() string { return "order" }

// Decimal is a decimal separator.
type Decimal string

// The decimal separators.
const (
	Point Decimal = "point"
	Comma Decimal = "comma"
)

// Set implements pflag.Value.
func (d *Decimal) Set(text string) error {
	switch strings.ToLower(text) {
	case string(Point), "dot", ".":
		*d = Point
	case string(Comma), ",":
		*d = Comma
	default:
		return errors.New("it must be point or comma")
	}
	return nil
}

// String implements pflag.Value.
func (d *Decimal) String() string { return string(*d) }

// Type implements pflag.Value.
func (*Decimal) Type() string { return "separator" }

type locationFlag struct{ location **time.Location }

// Set implements pflag.Value.
func (f locationFlag) Set(name string) error {
	location, err := time.LoadLocation(name)
	if err != nil {
		return fmt.Errorf("%w; use a name such as Europe/Berlin, UTC or Local", err)
	}
	*f.location = location
	return nil
}

// String implements pflag.Value.
func (f locationFlag) String() string {
	if f.location == nil || *f.location == nil {
		return ""
	}
	return (*f.location).String()
}

// Type implements pflag.Value.
func (locationFlag) Type() string { return "zone" }
