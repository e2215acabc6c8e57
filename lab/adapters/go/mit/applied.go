//go:build raftlab

package main

// Reads an ApplyMsg, whatever its fields are called.

import (
	"reflect"

	"lab/labrpc/raftlab"
)

// applied is a committed entry, or a snapshot.
type applied struct {
	isCommand bool
	command   interface{}
	index     int

	snapshot     []byte
	snapshotTerm int
}

// A shape has the paths of the fields in this lab's ApplyMsg.
type shape struct{ isCommand, command, index, snapshot, snapshotTerm string }

func shapeOf(kind reflect.Type) shape {
	all := raftlab.Fields(reflect.New(kind))
	find := func(test func(reflect.Value) bool, isRequired bool, name string, patterns ...string) string {
		meaning, paths := raftlab.NewMeaning("apply."+name, patterns...), raftlab.Paths(all, test)
		path := meaning.Among(paths)
		if path == "" && isRequired {
			raftlab.Fail("%s", meaning.Question(kind.Name(), paths))
		}
		return path
	}
	isFlag := func(value reflect.Value) bool { return value.Kind() == reflect.Bool }
	isUntyped := func(value reflect.Value) bool { return !value.IsValid() }
	return shape{
		isCommand: find(isFlag, false, "commandValid", "commandvalid", "(is)?(command|cmd|entry|log|op)?(is)?(valid|ok)?"),
		command:   find(isUntyped, true, "command", "command|cmd", ".*"),
		index: find(raftlab.IsNumber, true, "commandIndex", "commandindex",
			"(command|cmd|entry|log|op|apply|commit)?(index|idx)"),
		snapshot:     find(isBytes, false, "snapshot", "snapshot", ".*snap.*", ".*"),
		snapshotTerm: find(raftlab.IsNumber, false, "snapshotTerm", "snapshotterm", ".*(snap|include).*term", "term"),
	}
}

func isBytes(value reflect.Value) bool {
	return value.Kind() == reflect.Slice && value.Type().Elem().Kind() == reflect.Uint8
}

func (s shape) read(received reflect.Value) applied {
	// Only a variable lets us read fields that aren't exported.
	message := reflect.New(received.Type())
	message.Elem().Set(received)
	at := func(path string) reflect.Value { return raftlab.At(message, path) }
	read := applied{index: raftlab.Number(at(s.index)), snapshotTerm: raftlab.Number(at(s.snapshotTerm))}
	if command := at(s.command); isBytes(command) {
		read.snapshot = command.Bytes()
	} else if command.IsValid() {
		read.command = command.Interface()
	}
	if snapshot := at(s.snapshot); snapshot.IsValid() && 0 < snapshot.Len() {
		read.snapshot = snapshot.Bytes()
	}
	read.isCommand = len(read.snapshot) == 0
	if flag := at(s.isCommand); flag.IsValid() {
		read.isCommand = flag.Bool()
	}
	return read
}
