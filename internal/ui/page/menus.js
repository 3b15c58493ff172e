// The choices that a click on a node or a message offers.
import { allowed, duplicate, flights, keyOf, mentions, receives, withheld } from "./clock.js";
import { $, arrows, button, fill, listed, make, sentence, stepName, variables } from "./dom.js";
import { canPartition, families, leads, rowOf } from "./stage.js";
import { fresh, trace, upcoming } from "./trace.js";

export const menu = /** @type {HTMLDialogElement} */ ($("#menu"));

/** @param {Violation[]} violated */
export const violates = (violated) =>
  violated.length > 0 && make("em", {}, `✗ violates ${listed(violated.map((v) => v.property))}`);

/** Returns a button that takes a step. @param {Step} step @param {Moves} moves */
export function choice(step, moves, text = sentence(step)) {
  return make(
    "button",
    { class: "choice", title: arrows(step.changes) || step.rule, click: () => moves.take(step) },
    text,
    duplicate(step) && make("small", {}, " (a duplicate)"),
    step.path === upcoming()?.path && make("small", {}, " (next in the trace)"),
    violates(fresh(step, trace.steps[trace.at])),
  );
}

/** Lists the steps that are not withheld: timers and requests first, and failures and duplicates last. */
export function offered() {
  const order = ["timeout", "request", "recover", undefined];
  const rank = (/** @type {Step} */ step) => {
    const place = order.indexOf(step.traffic.event);
    return duplicate(step) ? order.length + 1 : place < 0 ? order.length : place;
  };
  return trace.here.next.filter(allowed).sort((a, b) => rank(a) - rank(b));
}

/** Keeps one of the duplicates that read the same, and any that matters to the trace. @param {Step[]} steps */
export function merged(steps) {
  const matters = (/** @type {Step} */ step) => step.path === upcoming()?.path || Boolean(step.violated);
  const first = (/** @type {Step} */ step) => steps.find((s) => duplicate(s) && sentence(s) === sentence(step));
  return steps.filter((step) => !duplicate(step) || matters(step) || first(step) === step);
}

/** Says what a constant does not allow, as in "no further term (terms = 3)". @param {Limit} limit */
const exceeding = ({ name, value, counts }) =>
  counts ? `no ${value > 0 ? "further " : ""}${counts} (${name} = ${value})` : `nothing beyond ${name} = ${value}`;

/** Says which steps the bounds of the model rule out. @param {Bound[]} bounds @param {Moves} moves */
export function ruledOut(bounds, moves) {
  return [...new Set(bounds.map((b) => b.needs))].map((needs) => {
    const labels = bounds.filter((b) => b.needs === needs).map(stepName);
    const some = labels.length > 3 ? [...labels.slice(0, 2), `${labels.length - 2} more steps`] : labels;
    const refused = bounds.find((b) => b.needs === needs)?.label ?? "";
    const adjustable = !mcheck.fixed && Object.keys(trace.here.values).length > 0;
    const raise = adjustable && button("Raise the bound", () => moves.raise(refused), "raise");
    const limits = trace.here.stage.limits?.[needs];
    const cause = limits
      ? `The model allows ${listed(limits.map(exceeding))}, which`
      : ["The model's bound ", make("code", {}, needs)];
    return make("p", { class: "note" }, cause, ` rules out ${listed(some)}. `, raise);
  });
}

/** Proposes a partition: a minority with the leader, if there is one. */
export function minority() {
  const groups = families();
  const peers = groups.at(-1) ?? [];
  const first = groups.flat().find((name) => leads(rowOf(name)) && !withheld.down.has(name)) ?? peers[0];
  if (!peers.includes(first)) return [first];
  return [first, ...peers.filter((name) => name !== first)].slice(0, Math.max(1, (peers.length - 1) >> 1)).sort();
}

/**
 * Returns the buttons that stop a node or start it again. A model whose nodes crash and restart in one step takes
 * that step at the crash; the node then takes no steps until it is started.
 * @param {string} name @param {Moves} moves
 */
function stopping(name, moves) {
  if (withheld.down.has(name))
    return button(`Start ${name} again`, () => moves.withhold(() => withheld.down.delete(name)));
  const own = (/** @type {string} */ event) =>
    trace.here.next.find((step) => step.process === name && step.traffic.event === event);
  if (rowOf(name).Down || own("crash")) return undefined;
  const restart = own("restart");
  const text = restart ? `Crash ${name} and keep it down` : `Stop ${name}, with its state intact`;
  return button(text, () => moves.withhold(() => withheld.down.add(name), restart));
}

/** @param {string} name @param {Moves} moves */
function nodeMenu(name, moves) {
  const { cut } = withheld;
  const [isCut, last] = [cut.has(name), cut.size === families().flat().length - 1];
  const move = () => moves.withhold(() => (isCut ? cut.delete(name) : last ? cut.clear() : cut.add(name)));
  const text = cut.size > 0 ? `Move ${name} to the other side of the partition` : `Cut ${name} off from the others`;
  return [
    make("h2", {}, name),
    stopping(name, moves),
    canPartition() && button(text, move),
    ...offered()
      .filter((step) => step.process === name && !duplicate(step))
      .map((step) => choice(step, moves)),
    ...ruledOut((trace.here.stage.bounds ?? []).filter((bound) => mentions(stepName(bound), name)), moves),
    variables(trace.here.processes.find((p) => p.name === name)?.variables ?? []),
  ];
}

/** @param {Message} message @param {Moves} moves */
function messageMenu(message, moves) {
  const steps = offered().filter((step) => receives(step, message));
  const drop = () => {
    withheld.dropped.add(keyOf(message));
    flights.delete(keyOf(message));
  };
  return [
    make("h2", {}, `From ${message.from || "outside"} to ${message.to || "all"}`),
    make("p", {}, make("code", {}, arrows(message.text))),
    button("Drop this message", () => moves.withhold(drop)),
    ...steps.map((step) => choice(step, moves, `Deliver it: ${sentence(step)}`)),
    steps.length === 0 && make("p", { class: "note" }, "It cannot be delivered now, or would have no effect."),
  ];
}

/** Opens the menu of a node or a message beside it. @param {HTMLElement} target @param {Moves} moves */
export function openMenu(target, moves) {
  const { node, message } = target.dataset;
  const flight = flights.get(message ?? "");
  if (!node && !flight) return;
  fill(menu, make("div", {}, flight ? messageMenu(flight.message, moves) : nodeMenu(node ?? "", moves)));
  menu.showModal();
  const at = target.getBoundingClientRect();
  const left = at.right + menu.offsetWidth + 16 < innerWidth ? at.right + 8 : at.left - menu.offsetWidth - 8;
  menu.style.left = `${Math.max(8, left)}px`;
  menu.style.top = `${Math.max(8, Math.min(at.top, innerHeight - menu.offsetHeight - 8))}px`;
}
