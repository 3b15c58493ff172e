// Holds the behaviour that the page shows, and gets its states from the backend. Calls must not overlap.
import { aliases } from "./dom.js";

export const trace = {
  /** @type {Subject} */
  subject: { model: "", constants: {} },
  /** The initial state and the steps after it; empty while an initial state is to be chosen. @type {Step[]} */
  steps: [],
  /** The position in steps of the state that is shown. */
  at: -1,
  /** The view of that state. It is undefined until the first answer. */
  here: /** @type {View} */ (/** @type {unknown} */ (undefined)),
};

/** The latest views of the subject, by path. @type {Map<string, View>} */
const views = new Map();
const maxViews = 200;

/** @param {View} view */
function remember(view) {
  views.set(view.path, view);
  for (const [name, alias] of Object.entries(view.stage.names ?? {})) aliases.set(name, alias);
  if (views.size > maxViews) views.delete([...views.keys()][0]);
  return view;
}

/** Asks about the subject. @param {Partial<Question>} question */
export const ask = (question) => mcheck.answer({ ...trace.subject, stage: true, ...question });

/**
 * Makes the behaviour that a view ends the one that is shown.
 * @param {View} view
 * @param {number} [at] the state to show, if not the last
 */
export async function adopt(view, at = Infinity) {
  const kept = trace.steps.slice(0, view.stage.skipped ?? 0).map((step) => ({ ...step, wrong: undefined }));
  trace.steps = [...kept, ...view.steps];
  trace.at = trace.steps.length - 1;
  trace.here = remember(view);
  if (at < trace.at) await seek(at);
}

/** Returns the constants of a view, and which of them the user has chosen. @param {View} view */
export const constantsOf = ({ constants = {}, chosen = [] }) => ({ constants, chosen });

/** Shows what a link asks for, and returns the view of its last state. @param {Link} link */
export async function load({ model, bug, constants, chosen = [], path, step, find }) {
  const view = await mcheck.answer({ model, bug, constants, chosen, path, find, stage: true });
  views.clear();
  aliases.clear();
  // What a search finds may need other constants.
  trace.subject = find ? { model, bug, ...constantsOf(view) } : { model, bug, constants, chosen };
  const moved = find && view.path !== path;
  await adopt(view, !moved && Number(step) >= 1 ? Math.floor(Number(step)) - 1 : Infinity);
  return view;
}

/** Shows another state of the behaviour. @param {number} at */
export async function seek(at) {
  const { path } = trace.steps[at];
  trace.here = views.get(path) ?? remember(await ask({ path, skip: at + 1 }));
  trace.at = at;
}

/** Takes a step from the state that is shown. Unless it is the next one, it replaces the rest. @param {Step} step */
export async function extend(step) {
  if (step.path === upcoming()?.path) await seek(trace.at + 1);
  else await adopt(await ask({ path: step.path, skip: trace.at + 1 }));
}

/** Returns the step of the behaviour after the state that is shown. @returns {Step | undefined} */
export const upcoming = () => trace.steps[trace.at + 1];

/** Lists what a step violates that the state before it did not. @param {Step} step @param {Step} [before] */
export const fresh = (step, before) =>
  (step.violated ?? []).filter((v) => !before?.violated?.some((b) => b.property === v.property));
