// The parts of the page around the stage: the pickers, the lists of steps, and the explanations.
import { heartbeats, withheld } from "./clock.js";
import { $, arrows, button, fill, listed, make, variables } from "./dom.js";
import { atDefaults } from "./link.js";
import { choice, merged, offered, ruledOut, violates } from "./menus.js";
import { narrate, startedAt } from "./outages.js";
import { fresh, trace } from "./trace.js";

/**
 * @param {HTMLElement} element @param {HTMLElement[]} options @param {string} value
 * @param {(value: string) => void} change
 */
function picker(element, options, value, change) {
  const select = /** @type {HTMLSelectElement} */ (fill(element, options));
  select.value = value;
  select.onchange = () => change(select.value);
  return select;
}

/** @param {string} value */
const option = (value, text = value) => make("option", { value }, text);

/** The constants that the user had without a bug, since a bug brings its own. @type {Subject | undefined} */
let withoutBug;

/**
 * Draws the pickers of the model, its bug and its constants.
 * @param {Model[]} models @param {Subject} subject @param {Moves} moves
 */
export function drawHeader(models, { model: name, bug = "", constants, chosen = [] }, moves) {
  const named = (/** @type {string} */ wanted) => models.find((m) => m.name === wanted) ?? models[0];
  const model = named(name);
  const topics = [...new Set(models.map((m) => m.topic))].map((topic) =>
    make(
      "optgroup",
      { label: topic || "Models" },
      models.filter((m) => m.topic === topic).map((m) => option(m.name)),
    ),
  );
  $("#models").hidden = models.length === 1;
  picker($("#models select"), topics, model.name, (picked) => moves.open(atDefaults(named(picked))));
  $("#bugs").hidden = model.bugs.length === 0;
  const bugs = [option("", "none"), ...model.bugs.map((b) => option(b.name, `${b.name}: ${b.doc}`))];
  picker($("#bugs select"), bugs, bug, (picked) => {
    if (!bug) withoutBug = { model: name, constants, chosen };
    const plain = atDefaults(model);
    for (const c of chosen) if (c in constants) plain.constants[c] = constants[c];
    if (picked) moves.open({ ...atDefaults(model, picked), find: "as-printed" });
    else moves.open(withoutBug?.model === name ? withoutBug : { ...plain, chosen });
  });
  const mistake = model.bugs.find((b) => b.name === bug);
  const injected = mistake && [". ", make("b", {}, `Injected bug: ${mistake.doc}.`)];
  fill($("#doc"), models.length === 1 && `${model.name}: `, model.doc, injected);

  const loaded = trace.subject.model === name && (trace.subject.bug ?? "") === bug ? trace.here : undefined;
  const value = (/** @type {Model["constants"][0]} */ c) => constants[c.name] || loaded?.values[c.name] || c.default;
  $("#constants").hidden = model.constants.length === 0;
  const stated = model.constants.filter((c) => !loaded?.omitted?.includes(c.name));
  fill($("#constants summary"), stated.map((c) => `${c.name} ${value(c)}`).join(", ") || "constants");
  const settings = model.constants.map((c) => {
    const withIt = [...new Set([...chosen, c.name])];
    const set = (/** @type {string} */ v) =>
      moves.open({ model: name, bug, constants: { ...constants, [c.name]: v }, chosen: withIt });
    const select = picker(
      make("select", { name: c.name }),
      c.values.map((v) => option(v)),
      value(c),
      set,
    );
    return make("label", {}, select, " ", make("b", {}, c.name), `: ${c.doc}`);
  });
  const edited = document.querySelector("#constants select:focus")?.getAttribute("name");
  fill($("#constants div"), settings);
  for (const select of $("#constants").querySelectorAll("select")) if (select.name === edited) select.focus();

  const search = (/** @type {string} */ text, /** @type {string} */ find) =>
    button(text, () => (loaded ? moves.search(find) : moves.open({ model: name, bug, constants, chosen, find })));
  const goals = (loaded?.properties ?? []).map((p) =>
    make("p", {}, search(p.witness ? `Reach ${p.name}` : `Violate ${p.name}`, p.name), " ", p.doc),
  );
  fill($("#find div"), make("p", {}, search("Find a violation of any property", "anything")), goals);
}

/** What each item in the list of the trace was made from. @type {string[]} */
let listedSteps = [];

/** Lists the trace, and keeps the current step in view. @param {Moves} moves */
function drawTrace(moves) {
  const { steps, at } = trace;
  const list = $("nav ol");
  const items = steps.map((s, k) => [s.path, s.label, s.wrong, narrate(k), startedAt(k)].join("\n"));
  const differs = listedSteps.findIndex((item, k) => item !== items[k]);
  while (differs >= 0 && list.children.length > differs) list.lastElementChild?.remove();
  for (let k = list.children.length; k < steps.length; k++) {
    const marks = [steps[k].wrong && make("em", {}, "faulty step"), violates(fresh(steps[k], steps[k - 1]))];
    const text = [narrate(k), ...startedAt(k).map((node) => make("small", {}, `; then ${node} starts again`))];
    list.append(make("li", {}, make("button", { click: () => moves.show(k), tabindex: "-1" }, text, marks)));
  }
  listedSteps = items;
  const [before, current] = [list.querySelector("[aria-current]"), list.children[at]?.firstElementChild];
  before?.removeAttribute("aria-current");
  before?.setAttribute("tabindex", "-1"); // the arrow keys reach it
  if (!(current instanceof HTMLElement)) return;
  current.setAttribute("aria-current", "step");
  current.tabIndex = 0;
  list.scrollTop += current.getBoundingClientRect().top - list.getBoundingClientRect().top - list.clientHeight / 2;
}

/** Forgets the trace of another model. */
export function clearPanels() {
  listedSteps = [];
  fill($("nav ol"));
}

/** Offers the initial states, each by what is not the same in all. @param {Moves} moves */
function beginnings(moves) {
  const { next } = trace.here;
  const parts = next.map((step) => step.changes.split(/, (?=\w+(?:\[[\w, ]+\])? = )/));
  const own = (/** @type {string[]} */ all) => all.filter((part) => !parts.every((other) => other.includes(part)));
  return next.map((step, k) => choice(step, moves, `Begin with ${own(parts[k]).join(", ")}`));
}

/** Explains a faulty step and a violation. @param {Moves} moves */
function drawFaults(moves) {
  const { steps, at, here } = trace;
  const step = steps[at];
  const faulty = steps.findIndex((s) => s.wrong);
  const violation = steps.findIndex((s, k) => k > at && fresh(s, steps[k - 1]).length > 0);
  const explained = (step?.violated ?? []).flatMap((v, _, all) => {
    const claim = all.length < 3 && here.properties.find((p) => p.name === v.property)?.doc;
    const said = make("p", {}, make("b", {}, `✗ ${v.property} is violated: `), `${v.message}.`);
    return [said, claim && make("p", { class: "note" }, `${v.property} says: “${claim}”.`)];
  });
  const warning = here.stage.picture?.Warning;
  fill(
    $("#faults"),
    step?.wrong && make("p", {}, make("b", {}, "This is the faulty step. "), `It ${step.wrong}.`),
    explained,
    warning && make("p", {}, `${warning}.`),
    step?.wrong && violation > 0 && button("Go to the violation", () => moves.show(violation)),
    step?.violated && faulty >= 0 && faulty < at && button("Go to the faulty step", () => moves.show(faulty)),
  );
}

/** Explains why a free run has come to rest. @param {Moves} moves */
export function whyIdle(moves) {
  const { end, next, stage } = trace.here;
  const bounds = stage.bounds ?? [];
  const limiting = bounds.filter((b) => !b.event || b.event === "timeout" || b.event === "request");
  const causes = [
    withheld.cut.size > 0 && "the partition",
    withheld.down.size > 0 && "a stopped node",
    withheld.dropped.size > 0 && "a dropped message",
  ].filter((cause) => typeof cause === "string");
  const paragraph = (/** @type {string} */ head, rest = "") => make("p", {}, make("b", {}, `${head} `), rest);
  const waits =
    offered().length < next.length && paragraph("The run waits.", `Steps are withheld by ${listed(causes)}.`);
  if (limiting.length > 0) {
    const rest = "The protocol could go on, but the model is finite. The constants at the top set its bounds.";
    return [waits, paragraph("The run has reached a bound.", rest), ...ruledOut(limiting, moves)];
  }
  if (waits) return [waits];
  if (next.length === 0)
    return [paragraph("The run has ended.", end ?? "At these constants, no step changes the state.")];
  return [paragraph("Nothing more happens by itself.", "Failures, recoveries and duplicates are yours to choose.")];
}

/** Lists all variables and messages. */
export function allVariables() {
  const { processes, variables: shared, messages } = trace.here;
  const section = (/** @type {string} */ title, /** @type {HTMLElement} */ body) =>
    body.children.length > 0 && make("section", {}, make("h3", {}, title), body);
  const sent = messages.map((m) =>
    make("li", {}, `${m.from} → ${m.to}: ${arrows(m.text.replace(`${m.from}->${m.to} `, ""))}`),
  );
  return [
    ...processes.map((p) => section(p.name, variables(p.variables))),
    section("Variables", variables(shared)),
    section("Messages in the network", make("ul", {}, sent)),
  ];
}

/** Draws the heading, the lists of steps and the explanations. @param {Moves} moves */
export function drawPanels(moves) {
  const { steps, at, here } = trace;
  const step = steps[at];
  const count = make("span", {}, `State ${at} of ${steps.length - 1}: `);
  fill($("article h2"), step ? [count, narrate(at)] : "Choose an initial state");
  fill($("#rule"), step?.rule);
  drawFaults(moves);
  drawTrace(moves);
  const held = step ? here.next.length - offered().length : 0;
  const choices = step ? merged(offered()).map((next) => choice(next, moves)) : beginnings(moves);
  const note = (/** @type {string} */ text) => make("p", { class: "note" }, text);
  const repeating = new Set(heartbeats().map((s) => s.process ?? ""));
  fill(
    $("#choices"),
    choices,
    here.more ? note(`${here.more} more steps are enabled.`) : undefined,
    held > 0 && note(`Withheld steps: ${held}.`),
    here.end && note(here.end),
    repeating.size > 0 && note(`Dashed messages from ${listed(repeating)} are repeats, which change no variable.`),
    ruledOut(here.stage.bounds ?? [], moves),
  );
}
