// Remembers what was cut off, down or dropped in which states, so that a step back undoes a partition, and a link
// restores it.
import { keyOf, withheld } from "./clock.js";
import { sentence } from "./dom.js";
import { trace } from "./trace.js";

/** What is withheld from which state on, in the order of the states. @type {Outage[]} */
let outages = [];

/** @param {Outage[]} all */
export function setOutages(all) {
  outages = all;
}

/** @param {number} at a position in the trace */
const outageAt = (at) => outages.filter((o) => o.from <= at).at(-1);

/** Withholds what was withheld in the state that is shown. */
export function applyOutage() {
  withheld.cut = new Set(outageAt(trace.at)?.cut);
  withheld.down = new Set(outageAt(trace.at)?.down);
  withheld.dropped = new Set(outageAt(trace.at)?.dropped);
}

/** Forgets the changes from the state that is shown on, since the run now takes another course. */
export function forgetOutages() {
  outages = outages.filter((o) => o.from < trace.at);
}

/** Notes what is withheld from the state that is shown on. */
export function noteOutage() {
  forgetOutages();
  outages.push({ from: trace.at, cut: [...withheld.cut], down: [...withheld.down], dropped: [...withheld.dropped] });
}

/**
 * Notes that dropped messages were sent again: by the clock's repeats, or else by a new step.
 * @param {Message[]} sent by that step
 */
export function noteResent(sent = []) {
  for (const m of sent) withheld.dropped.delete(keyOf(m));
  if (withheld.dropped.size < (outageAt(trace.at)?.dropped?.length ?? 0)) noteOutage();
}

/** Lists the spans of states that have one kind of fault. @param {keyof Faults} how @returns {Span[]} */
function spans(how) {
  return outages.flatMap((outage, k) => {
    const beginning = (outage[how] ?? []).filter((node) => !outages[k - 1]?.[how]?.includes(node));
    return beginning.map((node) => {
      const end = outages.slice(k).find((later) => !later[how]?.includes(node));
      return { node, from: Math.max(0, outage.from), until: end?.from };
    });
  });
}

/** Returns the faults of the run, for a link or a request. @returns {Faults} */
export const faults = () => ({ cut: spans("cut"), down: spans("down"), dropped: spans("dropped") });

/** Takes the outages from a link. A span without a beginning begins in the state that is shown. @param {Link} link */
export function restoreOutages({ cut = [], down = [], dropped = [] }) {
  const from = (/** @type {Span} */ span) => span.from ?? trace.at;
  const during = (/** @type {Span[]} */ all, /** @type {number} */ at) =>
    all.filter((span) => from(span) <= at && at < (span.until ?? Infinity)).map((span) => span.node);
  const changes = new Set([...cut, ...down, ...dropped].flatMap((span) => [from(span), span.until ?? from(span)]));
  const states = [...changes].sort((a, b) => a - b);
  outages = states.map((at) => ({
    from: at,
    cut: during(cut, at),
    down: during(down, at),
    dropped: during(dropped, at),
  }));
}

/**
 * Describes a step of the trace. Some models crash and restart a node in one step. If the page keeps the node down
 * after that step, it is only a crash. Outage.mark in drawings.go does the same for the diagrams.
 * @param {number} at
 */
export function narrate(at) {
  if (at === 0) return "initial state";
  const step = trace.steps[at];
  const staysDown = step.traffic.event === "restart" && outageAt(at)?.down?.includes(step.process ?? "");
  return staysDown ? `${step.process} crashes` : sentence(step);
}

/** Lists the nodes that were down, and are started again in a state. @param {number} at */
export const startedAt = (at) => (outageAt(at - 1)?.down ?? []).filter((node) => !outageAt(at)?.down?.includes(node));
