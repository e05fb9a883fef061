// An encoder remembers the types inside interfaces. It would otherwise look up the type of each command in a log.
//
// The shortcut writes the same bytes and costs the same virtual work as encodeInterface, so no run changes.

package gob

import (
	"reflect"
	"runtime"
)

const vtKnownMax = 8

// vtConcrete is a type that an encoder has already sent inside an interface.
type vtConcrete struct {
	local  reflect.Type
	header []byte // the type's name and id
	engine *encEngine
	body   encBuffer
	isBusy bool // true while body is in use, because a value may contain another of its type
}

// vtRemember follows encodeInterface. Pointers and types that encode themselves always take the long way.
func (enc *Encoder) vtRemember(ut *userTypeInfo, name string) {
	if ut.indir != 0 || ut.externalEnc != 0 || len(enc.vtKnown) == vtKnownMax {
		return
	}
	header := encoderState{b: new(encBuffer)}
	header.encodeUint(uint64(len(name)))
	header.b.WriteString(name)
	enc.sendTypeId(&header, ut)
	enc.vtKnown = append(enc.vtKnown, &vtConcrete{local: ut.user, header: header.b.Bytes(), engine: getEncEngine(ut, nil)})
}

// vtEncodeKnown encodes an interface's value if its type is known, or returns false.
func (enc *Encoder) vtEncodeKnown(out *encBuffer, value reflect.Value) bool {
	if !value.IsValid() {
		return false
	}
	local := value.Type()
	for _, known := range enc.vtKnown {
		if known.local == local && !known.isBusy {
			known.isBusy = true
			known.encode(enc, out, value)
			known.isBusy = false
			return true
		}
	}
	return false
}

// encode does the work of Encoder.encode and Encoder.writeMessage, at the prices that edits.rs gives them.
func (known *vtConcrete) encode(enc *Encoder, out *encBuffer, value reflect.Value) {
	out.Write(known.header)
	body := &known.body
	body.data = append(body.data[:0], spaceForLength...)
	runtime.VirtualTimeWork(150)
	// The definitions of nested types go before the value.
	enc.pushWriter(out)
	if value.Kind() == reflect.Struct {
		enc.encodeStruct(body, known.engine, value)
	} else {
		enc.encodeSingle(body, known.engine, value)
	}
	enc.popWriter()
	runtime.VirtualTimeWork(body.Len() / 2)
	state := encoderState{b: out}
	state.encodeUint(uint64(body.Len() - maxLength))
	out.Write(body.data[maxLength:])
}
