// Package search takes an entry of the catalog and its constants to a result. It builds the model, runs the searches
// that the verdict needs, and records what the verdict leaves open. It prints nothing.
//
// # Entry points
//
// A verdict for a user comes from [Decide]. [Run] searches one size, and [Once] runs exactly one search, as the
// verification of a report does. [Progress] runs the searches for progress alone, for a proof of a copy.
//
// # Order of the searches
//
// [NewPlan] divides a request into parts: one for everything, or one for safety and one for progress. Decide then
// takes these steps, and skips those that can no longer change the verdict:
//
//  1. The plain check of an edited copy, if the request has another size (plain.go). A run that it finds is stretched
//     to the requested size, and replaces step 3.
//  2. The progress of an edit that is not plainly unsafe, since those searches are short (execute.go).
//  3. The search for safety at the requested size. If it is long, a cheaper answer may end it: the proof for all sizes,
//     which also ends the whole check, or a run from a smaller size. runWithRivals lists them in order (rivals.go).
//     A copy that holds is searched again to certify its reductions (search.go).
//  4. Further sizes: larger bounds for a question, the fixed list for any edit (listed.go), those at which each piece
//     of the edit takes effect (pieces.go), others that may expose it (edit.go), and those of --thorough (thorough.go).
//  5. A search for harm, after a deadlock or a run without progress (harm.go), and the fixed list if step 4 was
//     skipped. Random walks follow (walks.go). If a typed size has limited these steps, the plain check comes last.
//  6. The progress of any other model (execute.go), and further sizes at which an edit may block (progress.go). If
//     progress was not asked for, that of a safe edit is still searched, and a run that blocks is a failure.
//  7. The verdict of the part that decides (combine.go), which is withdrawn if a search was stopped (stop.go), and its
//     reservations (reserve.go). An edit also gets three answers: on safety, progress and the proof (answers.go).
//  8. The classes of the reservations then decide whether that verdict stands (judge.go).
//
// A false supporting property ends none of these searches, and no further size is searched twice (inquiry.go). The
// tests of internal/dev/edits record all searches of each edit (journal.go), so a change of a heuristic shows there as
// a diff.
//
// A panic of a copy in any further search is reported (panics.go).
//
// A violation at a size that the user has not typed counts only if the original does not have it (baseline.go).
//
// # Terms
//
//   - A copy is a model that mcheck new --from has copied from its original. Its edit is the difference in their rules.
//   - A piece of an edit is one edited function, or one action with a step that the original lacks.
//   - A question asks about states or steps of the user's choice. It may start from a given state or after a story.
//   - A size is a value for each constant. A constant is typed if the user has given it; [Request.Fixed] has those.
//   - A bound is a constant that only limits the search, so a run below a bound is also a run at that bound.
//   - A mode is a value for each switch and each choice. A form is a second model of one protocol, which calls the same
//     rules. A form for progress omits runs or safety properties, so it never decides safety.
//   - The plain check is the one without flags.
//   - A promise is a safety property on which the users of a protocol depend, and harm is a run that violates one. A
//     supporting property only helps to prove the promises. A lemma is a supporting property that the plain check of
//     the original does not test.
//   - A model stalls if it cannot reach a witness of its work, and blocks if a fair run violates a temporal property.
//   - A gap is an edit that a form lacks, or a known bug that a size cannot expose.
//   - To stretch a run is to repeat its steps at a larger size, with added steps of the added nodes.
//   - To withdraw a verdict is to make it incomplete. A reservation is a failure, a doubt or a note on the scope.
package search
