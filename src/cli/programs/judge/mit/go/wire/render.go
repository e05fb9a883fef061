package wire

import (
	"bytes"
	"encoding/json"
	"fmt"
	"reflect"
)

// The number of items that are shown at each end of a long list.
const itemsAtEnd = 4

// Render returns a value as JSON, with its exported fields in their order. Bytes become {"bytes":N}, and the middle of
// a long list becomes {"omitted":N}. These keys are in lowercase, so no exported field can be mistaken for them.
func Render(value reflect.Value) json.RawMessage {
	var out bytes.Buffer
	render(&out, value)
	return out.Bytes()
}

func render(out *bytes.Buffer, value reflect.Value) {
	switch value.Kind() {
	case reflect.Invalid:
		out.WriteString("null")
	case reflect.Ptr, reflect.Interface:
		render(out, value.Elem())
	case reflect.Struct:
		out.WriteByte('{')
		separator := ""
		for place := 0; place < value.NumField(); place++ {
			if field := value.Type().Field(place); field.PkgPath == "" {
				fmt.Fprintf(out, `%s"%s":`, separator, field.Name)
				render(out, value.Field(place))
				separator = ","
			}
		}
		out.WriteByte('}')
	case reflect.Slice, reflect.Array:
		renderList(out, value)
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		fmt.Fprint(out, value.Int())
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64:
		fmt.Fprint(out, value.Uint())
	case reflect.Bool:
		fmt.Fprint(out, value.Bool())
	default:
		text, _ := json.Marshal(fmt.Sprintf("%.200s", fmt.Sprint(value)))
		out.Write(text)
	}
}

func renderList(out *bytes.Buffer, list reflect.Value) {
	if list.Type().Elem().Kind() == reflect.Uint8 {
		fmt.Fprintf(out, `{"bytes":%d}`, list.Len())
		return
	}
	out.WriteByte('[')
	for place := 0; place < list.Len(); place++ {
		if place > 0 {
			out.WriteByte(',')
		}
		if skipped := list.Len() - 2*itemsAtEnd; place == itemsAtEnd && skipped > 1 {
			fmt.Fprintf(out, `{"omitted":%d},`, skipped)
			place += skipped
		}
		render(out, list.Index(place))
	}
	out.WriteByte(']')
}
