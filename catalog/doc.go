// Package catalog describes a model to the command line: its constants and their ranges, the bugs that can be
// injected, the TLA+ module that it mirrors, and its proof.
//
// [Single] describes a model without constants. Any other model needs an [Entry]; pass it to cli.Main.
//
// [Asked] and [Copy], with the functions that set and return them, serve only the mcheck command. So do [AsEdited],
// [WithBrokenLinks], [Definitions] and [NameOf]. A model needs none of them.
package catalog
