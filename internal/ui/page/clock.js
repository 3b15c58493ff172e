// Gives an untimed model a plausible timing. The clock only chooses among the steps that the model has enabled, so
// every run is a behaviour of the model. All times are seconds at normal speed.
import { kind } from "./dom.js";
import { trace } from "./trace.js";

const latency = 1.5; // of a message, plus up to a third
const timeout = 7; // of a timer, plus up to a half
const heartbeat = 3.5; // between repetitions of a message
const reaction = 0.45; // of a node, before a step of its own
const reading = 1.3; // between the steps of a given trace
/** The progress at which a message waits while it is withheld, or until a given trace delivers it. */
export const halfway = 0.5;

/** What the user withholds: the nodes on the far side of a partition, stopped nodes, and messages by key. */
export const withheld = {
  /** @type {Set<string>} */ cut: new Set(),
  /** @type {Set<string>} */ down: new Set(),
  /** @type {Set<string>} */ dropped: new Set(),
};

/** The messages on their way, by key. @type {Map<string, Flight>} */
export const flights = new Map();
/** The running timers, by the label of their step. @type {Map<string, {left: number, total: number, step: Step}>} */
export const timers = new Map();

/** The number of copies that were sent and not yet received, by key. @type {Map<string, number>} */
const unread = new Map();
/** The receipts so far. A network that duplicates allows them again. @type {Set<string>} */
const receipts = new Set();
/** The latest step so far with each label that has sent something. @type {Map<string, Step>} */
const senders = new Map();
/** How often each timer has fired since its node last received something, by label. @type {Map<string, number>} */
const fired = new Map();
/** What the sentences of the steps so far call their messages, by key. @type {Map<string, string>} */
export const nicknames = new Map();
let sinceStep = 0;
let sinceHeartbeat = 0;

/** @param {Message} m */
export const keyOf = (m) => `${m.from}\n${m.to}\n${m.text}`;
/** @param {Step} step */
const inputs = (step) => step.traffic.received ?? [];
/** @param {Step} step @param {Message} m */
const receipt = (step, m) => `${kind(step.label)}\n${step.process}\n${keyOf(m)}`;
/** @param {Step} step @param {Message} m */
export const receives = (step, m) => inputs(step).some((other) => keyOf(other) === keyOf(m));
/** @param {Message} m */
const awaited = (m) => trace.here.next.some((step) => receives(step, m));
/** @param {Message} m */
export const crossesCut = (m) => Boolean(m.from && m.to) && withheld.cut.has(m.from) !== withheld.cut.has(m.to);
/** @param {Message} m */
export const held = (m) => crossesCut(m) || withheld.down.has(m.to) || withheld.dropped.has(keyOf(m));

/** Reports whether a step needs nothing that is withheld, as does faults.go. @param {Step} step */
export const allowed = (step) =>
  !withheld.down.has(step.process ?? "") &&
  !inputs(step).some(held) &&
  !step.traffic.learned?.some((m) => held(m) || withheld.down.has(m.from));

/** @param {Message} message */
function launch(message, born = trace.at, repeat = false) {
  withheld.dropped.delete(keyOf(message));
  flights.set(keyOf(message), { message, born, repeat, progress: 0, latency: latency * (1 + Math.random() / 3) });
}

/** Restarts the timers of a node. @param {string | undefined} node @param {boolean} heard it has received a message */
function restartTimers(node, heard) {
  for (const [label, { step }] of timers) {
    if (!node || step.process !== node) continue;
    timers.delete(label);
    if (heard) fired.delete(label);
  }
}

/** Recounts the messages of the trace, and returns the step that has last sent each. */
function recount() {
  /** @type {Map<string, number>} */
  const born = new Map();
  for (const index of [unread, receipts, senders, nicknames]) index.clear();
  trace.steps.slice(0, trace.at + 1).forEach((step, k) => {
    for (const m of inputs(step)) {
      receipts.add(receipt(step, m));
      if (!step.traffic.bookkeeping) unread.set(keyOf(m), Math.max(0, (unread.get(keyOf(m)) ?? 0) - 1));
    }
    for (const m of step.traffic.sent ?? []) {
      unread.set(keyOf(m), (unread.get(keyOf(m)) ?? 0) + 1);
      born.set(keyOf(m), k);
      senders.set(step.label, step);
      const [, name, to] = step.sentence?.match(/ sends (?:an? )?(.{1,20}) to (\S+)$/) ?? [];
      if (name && to === m.to) nicknames.set(keyOf(m), name);
    }
  });
  return born;
}

/**
 * Brings the clock to the state that is shown.
 * @param {"ran" | "stepped" | "jumped"} how by a step that the clock has chosen, by another step, or otherwise
 */
export function synchronize(how) {
  const born = recount();
  const step = trace.steps[trace.at];
  if (how === "jumped") {
    for (const index of [flights, timers, fired]) index.clear();
    for (const m of trace.here.messages) {
      if (unread.get(keyOf(m)) && !withheld.dropped.has(keyOf(m))) launch(m, born.get(keyOf(m)));
    }
  } else {
    restartTimers(step.process, inputs(step).length > 0);
    if (step.traffic.event) fired.set(step.label, (fired.get(step.label) ?? 0) + 1);
    if (!step.traffic.bookkeeping) for (const m of inputs(step)) flights.delete(keyOf(m));
    for (const m of step.traffic.sent ?? []) if (!withheld.dropped.has(keyOf(m))) launch(m);
  }
  const present = new Set(trace.here.messages.map(keyOf));
  const wanted = new Set([...trace.here.next, ...trace.steps.slice(trace.at + 1)].flatMap(inputs).map(keyOf));
  for (const [key, flight] of flights) {
    const ignored = how !== "ran" && !wanted.has(key) && flight.born < trace.at - 3;
    if (ignored || !present.has(key) || withheld.dropped.has(key)) flights.delete(key);
  }
  sinceStep = 0;
}

/** Moves the messages on, each up to a limit. @param {number} time @param {(flight: Flight) => number} limit */
function fly(time, limit) {
  for (const flight of flights.values()) {
    const progress = flight.progress + time / flight.latency;
    if (held(flight.message)) flight.progress = Math.min(progress, halfway);
    else flight.progress = Math.max(flight.progress, Math.min(progress, limit(flight)));
  }
}

/** Moves new messages away from their senders while the run is paused. @param {number} time */
export const drift = (time) => fly(2 * time, () => halfway);

/** Keeps the messages moving while the backend computes a step. @param {number} time */
export const coast = (time) => fly(time, () => 1);

/**
 * Lets time pass before a step of a given trace, and reports whether it is due.
 * @param {number} time @param {Step} step
 */
export function approach(time, step) {
  sinceStep += time;
  for (const m of inputs(step)) if (!flights.has(keyOf(m))) launch(m);
  fly(1.5 * time, (flight) => (receives(step, flight.message) ? 1 : halfway));
  return (
    sinceStep >= (step.traffic.bookkeeping ? reading / 3 : reading) && inputs(step).every((m) => held(m) || arrived(m))
  );
}

/** @param {Message} m */
const arrived = (m) => (flights.get(keyOf(m))?.progress ?? 1) >= 1;

/** Reports whether the sender of a message is still in an exchange with its receiver. @param {Message} m */
function exchanging(m) {
  return [...flights.values()].some(({ message: other }) => {
    const along = other.from === m.from && other.to === m.to;
    if (held(other)) return along && kind(other.text) === kind(m.text);
    return along || (other.from === m.to && other.to === m.from);
  });
}

/** Reports whether a step receives only what it has received before. @param {Step} step */
export const duplicate = (step) =>
  inputs(step).length > 0 &&
  inputs(step).every((m) => !flights.has(keyOf(m)) && !unread.get(keyOf(m)) && receipts.has(receipt(step, m)));

/** Reports whether the protocol is ready for a step of its own. @param {Step} step */
function ready(step) {
  const { event, bookkeeping, sent = [] } = step.traffic;
  if (event || !allowed(step) || !inputs(step).every(arrived) || duplicate(step)) return false;
  return !(bookkeeping && inputs(step).length === 0 && sent.length === 1 && exchanging(sent[0]));
}

/** Lists the earlier steps that are still enabled, and would only send the same messages again. */
const repeatable = () => (trace.here.stage.repeats ?? []).flatMap((label) => senders.get(label) ?? []).filter(allowed);

/** Reports whether a label has a node among its arguments. @param {string} label @param {string} node */
export const mentions = (label, node) => label.split(/[(), ]+/).includes(node);

/** Lists the repeatable steps of the nodes that wait for no timer, such as the heartbeats of a leader. */
export function heartbeats() {
  const { next, stage } = trace.here;
  const waits = (/** @type {string} */ node) =>
    next.some((step) => step.traffic.event === "timeout" && step.process === node) ||
    stage.bounds?.some((bound) => bound.event === "timeout" && mentions(bound.named ?? bound.label, node));
  return repeatable().filter((s) => !s.traffic.event && inputs(s).length === 0 && s.process && !waits(s.process));
}

/** Removes the messages that have arrived without effect. A repeated one gets its lost reply again. */
function land() {
  for (const [key, { message, progress, repeat }] of flights) {
    if (progress < 1 || trace.here.next.some((step) => receives(step, message) && ready(step))) continue;
    flights.delete(key);
    if (!repeat) continue;
    restartTimers(message.to, true);
    for (const step of repeatable().filter((s) => receives(s, message))) {
      for (const reply of step.traffic.sent ?? []) if (awaited(reply)) launch(reply, trace.at, true);
    }
  }
}

/**
 * Starts and stops the timers of timeouts and of clients. While heartbeats go on, a client asks only once, which
 * leaves the user room within the bounds. A timer that fires again and again backs off.
 * @param {boolean} beating
 */
function arm(beating) {
  const timed = trace.here.next.filter((step) => {
    const { event } = step.traffic;
    return allowed(step) && (event === "timeout" || (event === "request" && !(beating && fired.has(step.label))));
  });
  for (const label of timers.keys()) if (!timed.some((step) => step.label === label)) timers.delete(label);
  for (const step of timed) {
    const backoff = step.traffic.event === "timeout" ? 1.6 ** Math.min(fired.get(step.label) ?? 0, 3) : 0.6;
    const total = timeout * backoff * (1 + Math.random() / 2);
    const first = trace.at === 0 && timers.size === 0; // so that a run begins promptly
    timers.set(step.label, { total, left: first ? 3 : total, ...timers.get(step.label), step });
  }
}

/**
 * Lets time pass in a free run. Returns the step that is due, if any, or "idle" if none ever will be.
 * @param {number} time
 * @returns {Step | "idle" | undefined}
 */
export function advance(time) {
  sinceStep += time;
  sinceHeartbeat += time;
  coast(time);
  land();
  const beats = heartbeats();
  arm(beats.length > 0);

  const steps = trace.here.next.filter(ready);
  const delivery = pick(steps.filter((step) => inputs(step).length > 0));
  if (delivery) return delivery;
  // Of several ways to send, the last one usually carries the most.
  const sending = steps.filter((step) => step.traffic.bookkeeping).at(-1);
  const own = pick(steps.filter((step) => !step.traffic.bookkeeping));
  if (own ? sinceStep >= (flights.size > 0 ? reaction : 2 * reaction) : sending) return own ?? sending;

  if (sinceHeartbeat >= heartbeat) {
    sinceHeartbeat = 0;
    for (const m of beats.reverse().flatMap((step) => step.traffic.sent ?? [])) {
      if (!exchanging(m)) launch(m, trace.at, true);
    }
  }

  // Timers are slow compared with a protocol at work, and fast when there is nothing to watch.
  const moving = [...flights.values()].filter((flight) => !held(flight.message));
  const working = own || moving.some((flight) => !flight.repeat);
  const pace = working ? 0.2 : beats.length > 0 ? 1 : 2.5;
  for (const timer of timers.values()) {
    timer.left -= pace * time;
    if (timer.left > 0) continue;
    timers.delete(timer.step.label);
    for (const other of timers.values()) other.left = Math.max(other.left, 1.5);
    return timer.step;
  }
  if (working || moving.length > 0 || timers.size > 0 || beats.length > 0) return undefined;
  return "idle";
}

/** @param {Step[]} steps @returns {Step | undefined} */
const pick = (steps) => steps[Math.floor(Math.random() * steps.length)];
