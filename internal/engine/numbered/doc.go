// Package numbered expands the states of a model by table look-ups, if its network only grows and it has reductions.
//
// Such a state consists of a set of messages and its control state, whose parts are the local states of the nodes and
// the rest. The package numbers the parts, the messages and the renamings. The model's code runs only to fill a table:
//
//	a node's local state                   the steps that the node is predicted to take: its entry
//	control state, up to renaming          which actions the entries predict, and the properties of states
//	message and its receiver's state       the steps of the handlers
//	control state and step, likewise       the properties of the step
//	a link's messages and both its nodes   what the reductions leave of them, with the replies
//	state, likewise                        the fingerprint of its representative
//
// An action may read the whole state, so an entry is only a prediction. It is compared with the actions in each control
// state before it is used there, and an action that does something else is run in that control state every time.
//
// Actions and properties get a control state with an empty network that is sealed. If they read it, panic, or have
// anything to report, the state is opaque: it is left to the machine's interpreter.
//
// Numbers depend on the order in which workers meet values, so they do not leave the package. States come and go as
// their encodings, and representatives and fingerprints are those of the interpreter.
package numbered
