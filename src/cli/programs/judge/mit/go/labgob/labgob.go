// Package labgob stands in for the course's package of that name: it is gob, with a warning about lower-case fields.
package labgob

import (
	"encoding/gob"
	"fmt"
	"io"
	"reflect"
	"sync"
	"sync/atomic"

	"standins/wire"
)

var (
	checked sync.Map
	// Observer may hold a func(reflect.Value), which is called with each value that is decoded.
	Observer atomic.Value
)

// LabEncoder encodes values.
type LabEncoder struct{ encoder *gob.Encoder }

// LabDecoder decodes values.
type LabDecoder struct{ decoder *gob.Decoder }

func NewEncoder(out io.Writer) *LabEncoder { return &LabEncoder{gob.NewEncoder(out)} }

func NewDecoder(in io.Reader) *LabDecoder { return &LabDecoder{gob.NewDecoder(in)} }

func (e *LabEncoder) Encode(value interface{}) error {
	CheckFields(reflect.TypeOf(value))
	return e.encoder.Encode(value)
}

func (e *LabEncoder) EncodeValue(value reflect.Value) error { return e.Encode(value.Interface()) }

func (d *LabDecoder) Decode(value interface{}) error {
	CheckFields(reflect.TypeOf(value))
	err := d.decoder.Decode(value)
	if observe, isSet := Observer.Load().(func(reflect.Value)); isSet && err == nil {
		observe(reflect.ValueOf(value))
	}
	return err
}

func Register(value interface{}) {
	CheckFields(reflect.TypeOf(value))
	gob.Register(value)
}

func RegisterName(name string, value interface{}) {
	CheckFields(reflect.TypeOf(value))
	gob.RegisterName(name, value)
}

// CheckFields warns about each field of a type that gob leaves out.
func CheckFields(kind reflect.Type) {
	if kind == nil {
		return
	}
	if _, isKnown := checked.LoadOrStore(kind, true); isKnown {
		return
	}
	switch kind.Kind() {
	case reflect.Ptr, reflect.Slice, reflect.Array, reflect.Map:
		CheckFields(kind.Elem())
	case reflect.Struct:
		if reflect.PtrTo(kind).Implements(reflect.TypeOf((*gob.GobEncoder)(nil)).Elem()) {
			return
		}
		for place := 0; place < kind.NumField(); place++ {
			if field := kind.Field(place); field.PkgPath == "" {
				CheckFields(field.Type)
			} else {
				wire.Warn(fmt.Sprintf("The field %s of %s begins with a lower-case letter, so it is neither sent nor saved.", field.Name, kind.Name()))
			}
		}
	}
}
