package main

import (
	"fmt"
	"go/types"
	"slices"
)

// retyped returns the declarations, fields and methods of both packages whose types differ. It supplements apidiff,
// which ignores the type arguments of a generic type from another package.
func retyped(before, after *types.Package) (messages []string) {
	now := memberTypes(after)
	for name, was := range memberTypes(before) {
		if is, ok := now[name]; ok && !identical(was, is) {
			messages = append(messages, fmt.Sprintf("%s: changed from %s to %s", name,
				types.TypeString(was, types.RelativeTo(before)), types.TypeString(is, types.RelativeTo(after))))
		}
	}
	return messages
}

// memberTypes returns the types of the declarations of a baseline's package, and of their fields and methods.
func memberTypes(pkg *types.Package) map[string]types.Type {
	members := map[string]types.Type{}
	for _, name := range pkg.Scope().Names() {
		obj := pkg.Scope().Lookup(name)
		typeName, isType := obj.(*types.TypeName)
		if !isType || typeName.IsAlias() {
			members[name] = types.Unalias(obj.Type())
		}
		if !isType {
			continue
		}
		var receiver types.Type = types.NewPointer(obj.Type())
		switch underlying := obj.Type().Underlying().(type) {
		case *types.Struct:
			for field := range underlying.Fields() {
				if field.Exported() {
					members[name+"."+field.Name()] = field.Type()
				}
			}
		case *types.Interface:
			receiver = underlying
		default:
			members[name+", underlying type"] = underlying
		}
		for method := range types.NewMethodSet(receiver).Methods() {
			if method.Obj().Exported() {
				members[name+"."+method.Obj().Name()] = method.Type()
			}
		}
	}
	return members
}

// identical is types.Identical for types of two versions of a module.
func identical(a, b types.Type) bool {
	formA, partsA := decompose(a)
	formB, partsB := decompose(b)
	return formA == formB && slices.EqualFunc(partsA, partsB, identical)
}

// decompose returns the outermost form of a type, and the types inside it. It omits the names of parameters and of
// unexported types, which no other program can mention.
func decompose(t types.Type) (form string, parts []types.Type) {
	switch t := types.Unalias(t).(type) {
	case *types.Basic:
		return types.Typ[t.Kind()].Name(), nil // byte is uint8
	case *types.Named:
		if obj := t.Obj(); obj.Pkg() == nil {
			form = obj.Name()
		} else if obj.Exported() {
			form = obj.Pkg().Path() + "." + obj.Name()
		}
		return form, slices.Collect(t.TypeArgs().Types())
	case *types.TypeParam:
		return fmt.Sprint("type parameter ", t.Index()), nil
	case *types.Array:
		return fmt.Sprint("array ", t.Len()), []types.Type{t.Elem()}
	case *types.Chan:
		return fmt.Sprint("chan ", t.Dir()), []types.Type{t.Elem()}
	case *types.Map:
		return "map", []types.Type{t.Key(), t.Elem()}
	case interface{ Elem() types.Type }: // a pointer or a slice
		return fmt.Sprintf("%T", t), []types.Type{t.Elem()}
	case *types.Signature:
		return fmt.Sprint("func ", t.Variadic()), []types.Type{t.Params(), t.Results()}
	case *types.Tuple:
		for v := range t.Variables() {
			parts = append(parts, v.Type())
		}
	case *types.Struct:
		form = "struct"
		for field := range t.Fields() {
			form += " " + field.Name()
			parts = append(parts, field.Type())
		}
	case *types.Interface:
		form = "interface"
		for method := range t.Methods() {
			form += " " + method.Name()
			parts = append(parts, method.Type())
		}
	}
	return form, parts
}
