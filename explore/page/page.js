"use strict";
// What is shown is what the address says after #: a model, its bug and constants, a path, and which step of it, if not the last.
// Whatever is clicked changes the address, so that the browser's back button goes Previous step.
const named = ["model", "bug", "path", "step", "find"]; // the other names there are constants
const versionKey = "-v", linkVersion = "1"; // see Fragment in page.go; step=1 in a link is the initial state
const maxLink = 100000; // characters
const $ = selector => document.querySelector(selector);
const answers = new Map(); // by request
let running = Promise.resolve(); // the backend is asked one thing at a time
let searching = false;
let models = [];
let shown; // {asked, whole: the view of the path's end, first: that of its beginning, at: a position in its steps, here: the view of that}
let found = {}; // what the last search said, and of which path, as a link
let playing; // the timer that advances through the trace, while it is played
let diagrams = false; // the diagrams of the trace are shown instead of the nodes
let turn = 0; // counts what was asked: an answer that comes too late is not shown

// linkProblem returns why the address cannot be read, or "".
function linkProblem() {
  if (location.hash.length > maxLink) return `The link is longer than the limit of ${maxLink} characters.`;
  const version = new URLSearchParams(location.hash.slice(1)).get(versionKey) ?? linkVersion;
  if (version === linkVersion) return "";
  return `The link has format version ${version.slice(0, 20)}; this mcheck reads version ${linkVersion}.`;
}

function read() {
  const asked = {constants: {}};
  for (const [name, value] of new URLSearchParams(linkProblem() ? "" : location.hash.slice(1))) {
    if (named.includes(name)) asked[name] = value;
    else if (name !== versionKey) asked.constants[name.replace(/^--/, "")] = value;
  }
  return asked.model ? asked : {constants: {}, ...(mcheck.fixed || atDefaults((models.find(m => m.name === "raft") || models[0]).name))};
}

// atDefaults selects a model and a bug at the defaults of the command line, which a link has to name.
function atDefaults(model, bug = "") {
  return {model, ...(bug && {bug}), constants: {...models.find(m => m.name === model).preferred?.[bug]}};
}

function link({model, bug, constants, path, step, find}) {
  const own = Object.entries(constants || {}).map(([name, value]) => [named.includes(name) ? `--${name}` : name, value]);
  const all = [...Object.entries({model, bug}), ...own, ...Object.entries({path, step, find}), [versionKey, linkVersion]];
  return "#" + new URLSearchParams(all.filter(([, value]) => value));
}

// go asks for something else about the same model, bug and constants, unless others are given.
function go(to, {model, bug, constants} = shown.asked) {
  const address = link({model, bug, constants, ...to});
  if (address === location.hash) update();
  else location.hash = address;
}

async function answer({model, bug, constants, path, find}) {
  const key = JSON.stringify([model, bug, constants, path, find]);
  if (!answers.has(key)) {
    const reply = running = running.catch(() => {}).then(() => mcheck.answer({model, bug, constants, path, find, draw: true}));
    answers.set(key, await reply);
  }
  return answers.get(key);
}

// update shows what the address asks for. If that fails, it says so, and stays where it is.
async function update() {
  const mine = ++turn, address = location.hash;
  if (searching) mcheck.cancel?.();
  const asked = read();
  searching = Boolean(asked.find);
  pickers(asked, asked.model === shown?.asked.model && asked.bug === shown.asked.bug ? shown.whole.values : {});
  const busy = setTimeout(() => { if (mine === turn) $("#busy").hidden = false; }, 300);
  let problem = linkProblem();
  const attempt = asked => look(asked).catch(e => { problem = e.message; });
  const view = await attempt(asked) || shown || await attempt({model: asked.model, bug: asked.bug, constants: asked.constants});
  clearTimeout(busy);
  if (mine !== turn || location.hash !== address) return; // something else was asked for, perhaps just now
  searching = false;
  $("#busy").hidden = true;
  $("#problem").hidden = problem === "";
  $("#problem").textContent = problem;
  $("main").hidden = !view;
  if (!view) return;
  if (asked.find && !problem) {
    const {answer: text, refuted, violates} = view.whole;
    found = {by: link({...view.asked, step: ""}), goal: asked.find, text, refuted, violates};
  }
  shown = view;
  history.replaceState(null, "", link(view.asked));
  pickers(view.asked, view.whole.values);
  draw();
}

// look asks for all that is needed to show what was asked for.
async function look({model, bug, constants, path, step, find}) {
  const state = path => answer({model, bug, constants, path});
  const whole = await answer({model, bug, constants, path, find});
  if (find && whole.path !== path) step = undefined; // it was found, on another path
  const last = whole.steps.length - 1;
  const at = Math.min(last, step > 0 ? step - 1 : last);
  return {
    asked: {model, bug, constants, path: find ? whole.path : path, step}, whole, at,
    here: at === last ? whole : await state(whole.steps[at].path),
    first: last < 1 ? whole : await state(whole.steps[0].path),
  };
}

// make returns an element. Attributes that begin with on are listeners; children that are false or undefined are left out.
function make(tag, attributes, ...children) {
  const e = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (name.startsWith("on")) e.addEventListener(name.slice(2), value);
    else if (value !== undefined && value !== false) e.setAttribute(name, value);
  }
  e.append(...children.flat(Infinity).filter(c => c !== undefined && c !== false));
  return e;
}

const arrows = text => text.replace(/(?<!\|)->/g, "→"); // but not the |-> of TLA+

// strong sets the first word apart: the kind of a message, or the name of an action. It may break where a capital begins.
function strong(text) {
  const [, first, rest] = text.match(/^([\w-]*)(.*)$/s);
  return [make("b", {}, first.split(/(?<=[a-z])(?=[A-Z])/).flatMap(part => [part, make("wbr", {})])), arrows(rest)];
}

// call writes a step. An action that handles a message is often named after it, which is said once.
function call(label) {
  const [, name, given, choice = ""] = label.match(/^([^(]*)\(?(.*?)\)?(#\d+)?$/s);
  const [first, ...rest] = given.split(" ");
  return strong(`${name} ${rest.length > 0 && name.endsWith(first) ? rest.join(" ") : given} ${choice}`.trimEnd());
}

// sentence describes a step in the model's words, or else by its label.
const sentence = step => step.sentence || call(step.label);

// drawing shows an SVG document as an image, in which nothing can run.
const drawing = (svg, alt) => svg ? make("img", {src: `data:image/svg+xml,${encodeURIComponent(svg)}`, alt}) : undefined;

const playInterval = 1200; // milliseconds per step

// play advances through the trace, from its start if the last state is shown.
function play() {
  const atEnd = () => shown.at === shown.whole.steps.length - 1;
  playing = setInterval(() => atEnd() ? pause() : to(shown.at + 1)(), playInterval);
  to(atEnd() ? 0 : shown.at + 1)();
}

function pause() {
  if (!playing) return;
  clearInterval(playing);
  playing = undefined;
  $("#play")?.replaceChildren("Play");
}

function choose(select, options, chosen, onchange) {
  select.replaceChildren(...options);
  select.value = chosen;
  select.onchange = () => onchange(select.value);
  return select;
}

const option = (value, text = value) => make("option", {value}, text);

function pickers({model: name, bug = "", constants}, values) {
  const model = models.find(m => m.name === name) || models[0];
  const topics = Map.groupBy(models, m => m.topic || "Models");
  $("#models").hidden = models.length === 1;
  choose($("#models select"), [...topics].map(([topic, all]) => make("optgroup", {label: topic}, all.map(m => option(m.name)))), model.name,
    chosen => go({}, atDefaults(chosen)));
  $("#bugs").hidden = model.bugs.length === 0;
  choose($("#bugs select"), [option("", "none"), ...model.bugs.map(b => option(b.name, `${b.name}: ${b.doc}`))], bug,
    chosen => go({}, atDefaults(model.name, chosen)));
  const mistake = model.bugs.find(b => b.name === bug);
  $("#doc").replaceChildren($("#models").hidden ? `${model.name}: ` : "", model.doc, ...(mistake ? [". ", make("b", {}, `Injected bug: ${mistake.doc}.`)] : []));
  const value = c => constants[c.name] || values[c.name] || c.default;
  $("#constants").hidden = model.constants.length === 0;
  $("#constants summary").textContent = model.constants.map(c => `${c.name} ${value(c)}`).join(", ");
  $("#constants div").replaceChildren(...model.constants.map(c => make("label", {}, make("b", {}, c.name), ` ${c.doc} `,
    choose(make("select", {}), c.values.map(v => option(v)), value(c),
      chosen => go({}, {model: model.name, bug, constants: {...constants, [c.name]: chosen}})))));
}

function draw() {
  const {whole, at} = shown;
  const focused = document.activeElement;
  document.title = `${whole.title} - mcheck`;
  searches(whole.properties);
  const [verdict, ...rest] = (found.text || "").split(/(?=[:.] )/);
  const said = whole.steps.flatMap(s => s.violated || []).some(v => v.property === found.violates); // where it happens
  $("#found").hidden = found.by !== link({...shown.asked, step: ""}) || said;
  const passed = found.goal === "anything" && !found.refuted;
  const hint = passed && !shown.asked.bug && !$("#bugs").hidden && " Select a bug above to see what it breaks.";
  $("#found").replaceChildren(make("b", {}, verdict), ...rest, hint || "");
  $("#found").classList.toggle("wrong", Boolean(found.refuted));
  $("nav ol").replaceChildren(...whole.steps.map(taken));
  $("#picture").replaceChildren(drawing(shown.here.drawings?.state, "Picture of the current state") ?? "");
  if (at === whole.steps.length - 1) pause();
  $("article").replaceChildren(...state());
  fit();
  if (!focused.isConnected) (document.getElementById(focused.id) ?? $("article h2")).focus({preventScroll: true});
  $("article .wrong")?.scrollIntoView({block: "nearest"});
  $("#said").textContent = [$("article h2"), ...document.querySelectorAll(".wrong p")].map(e => e.textContent).join(". ");
  const list = $("nav ol"), current = $("nav [aria-current]");
  if (current) list.scrollTop += current.getBoundingClientRect().top - list.getBoundingClientRect().top - list.clientHeight / 2;
}

// fit puts the lanes below each other where they would be too narrow side by side.
function fit() {
  const lanes = $(".lanes");
  lanes?.classList.toggle("stacked", lanes.clientWidth / lanes.style.getPropertyValue("--lanes") < 130);
}

function searches(properties) {
  const search = (find, text, name) => make("button", {class: name, onclick: () => {
    const asked = read(); // which may not be shown yet
    go({...asked, find}, asked);
  }}, text);
  const list = (title, all) => all.length > 0 && make("div", {}, make("h2", {}, title),
    make("ul", {}, all.map(p => make("li", {}, search(p.name, p.name), ` ${p.doc || ""}`))));
  $("#find").replaceChildren(
    search("anything", "Find a violation", "main"),
    make("details", {}, make("summary", {}, "or search for a specific property"), make("div", {},
      list("Shortest trace that violates", properties.filter(p => !p.witness)), list("Shortest trace that reaches", properties.filter(p => p.witness)))));
}

// fresh lists what a step violates that the one before it did not.
function fresh(step, before) {
  return (step.violated || []).filter(v => !before?.violated?.some(b => b.property === v.property));
}

const names = violated => `violates ${violated.map(v => v.property).join(" and ")}`;

const to = at => () => go({path: shown.whole.path, step: at === shown.whole.steps.length - 1 ? undefined : at + 1});

function taken(step, k) {
  const violated = fresh(step, shown.whole.steps[k - 1]);
  return make("li", {}, make("button", {onclick: to(k), "aria-current": k === shown.at && "step"}, k === 0 ? "initial state" : sentence(step),
    step.wrong && make("em", {}, "faulty step"), violated.length > 0 && make("em", {}, names(violated))));
}

// beginnings offers the initial states, each by what is not the same in all.
function beginnings(all) {
  const parts = all.map(s => s.changes.split(/, (?=\w+(?:\[[\w, ]+\])? = )/));
  return make("div", {class: "choices"}, all.map((s, k) => choice(s, parts[k].filter(p => !parts.every(other => other.includes(p))).join(", "))));
}

// state shows where one is, what led there, and what can happen next.
function state() {
  const {whole, at, here} = shown;
  const step = whole.steps[at];
  if (!step) return [make("h2", {tabindex: -1}, "Choose an initial state"), beginnings(here.next)];
  const wrong = whole.steps.findIndex(s => s.wrong);
  const violated = whole.steps.findLastIndex((s, k) => fresh(s, whole.steps[k - 1]).length > 0);
  const drawn = here.drawings?.spaceTime;
  const move = (by, name, sign) => make("button", {onclick: to(at + by), disabled: whole.steps[at + by] ? undefined : "", "aria-label": name, title: name}, sign);
  return [
    make("div", {class: "move"},
      drawn && make("button", {id: "diagrams", onclick: () => { diagrams = !diagrams; draw(); }}, diagrams ? "Show nodes" : "Show diagrams"),
      move(-1, "Previous step", "←"),
      make("button", {id: "play", onclick: () => playing ? pause() : play(), disabled: whole.steps.length < 2 && ""}, playing ? "Pause" : "Play"),
      move(1, "Next step", "→")),
    make("h2", {tabindex: -1}, `State ${at} of ${whole.steps.length - 1}: `, at === 0 ? "initial state" : sentence(step)),
    make("p", {class: "note"}, [step.sentence && arrows(step.label), step.rule].filter(Boolean).join(" · ")),
    step.wrong && make("div", {class: "wrong"}, make("p", {}, make("b", {}, "This is the faulty step. "), `It ${step.wrong}.`),
      violated > at && make("button", {onclick: to(violated)}, "Go to the violation")),
    step.violated && make("div", {class: "wrong"},
      step.violated.map(v => make("p", {}, make("b", {}, `${v.property} is violated: `), `${v.message}.`)),
      wrong >= 0 && wrong < at && make("button", {onclick: to(wrong)}, "Go to the faulty step")),
    ...(diagrams && drawn
      ? [make("div", {class: "diagrams"}, drawing(drawn, "Space-time diagram of the trace"), drawing(here.drawings.panels, "Selected states of the trace"))]
      : stage()),
  ].filter(Boolean);
}

// stage shows who takes part side by side, each with its variables and the steps that it can take. The messages go from one to the
// other below.
function stage() {
  const {whole, at, here, first} = shown;
  const useful = here.next.filter(s => s.changes);
  const delivers = (step, k) => step.receives?.length === 1 && (k === undefined || step.receives[0] === k); // and none from a quorum
  const lanes = [...new Set([first, whole, here].flatMap(v => v.processes.map(p => p.name)).concat(
    [first, whole, here].flatMap(v => [...v.messages.flatMap(m => [m.from, m.to]), ...v.next.map(s => s.process), ...v.steps.map(s => s.process)])))].filter(Boolean);
  const own = name => make("div", {class: "choices"}, useful.filter(s => !delivers(s) && (s.process || "") === name).map(s => choice(s)));
  const cards = lanes.map(name => make("section", {class: whole.steps[at].process === name ? "process acted" : "process"}, make("h3", {}, name),
    variables(here.processes.find(p => p.name === name), first.processes.find(p => p.name === name)), own(name)));
  const messages = here.messages.map((m, k) => message(m, useful.filter(s => delivers(s, k)), lanes));
  const flight = messages => messages.length > 0 && make("div", {class: "messages"}, messages);
  const idle = messages.filter(m => m.matches(".idle:not(.new)"));
  return [
    make("p", {class: "note next"}, here.end || (useful.length > 0 ? "Choose the next step, or a message to deliver." : "No enabled step changes the state.")),
    make("div", {class: "lanes", style: `--lanes: ${lanes.length}`}, make("div", {class: "processes"}, cards),
      flight(messages.filter(m => !idle.includes(m))),
      idle.length > 0 && make("details", {}, make("summary", {}, `${idle.length} more in the network`), flight(idle))),
    own(""),
    here.variables.length > 0 && make("section", {class: "process"}, variables(here, first)),
    here.more && make("p", {class: "note"}, `${here.more} more steps are enabled.`),
    here.refused && make("p", {class: "note"}, `Excluded by a bound: ${here.refused.join(", ")}.`),
  ];
}

// variables lists those of a process, or the others. What is as it was in the beginning steps back.
function variables(of, first) {
  return make("dl", {}, (of?.variables || []).map(v => make("div", {
    class: v.changed ? "changed" : v.value === first?.variables.find(f => f.name === v.name)?.value ? "initial" : "",
  }, make("dt", {}, v.name), make("dd", {}, v.changed ? difference(v.was, v.value) : v.value))));
}

// difference strikes out what a value has no longer, and stresses what is new.
function difference(was, now) {
  const [a, b] = [was, now].map(value => value.match(/[\w.-]+|\W/gs) || []);
  const common = Array.from({length: a.length + 1}, () => new Uint32Array(b.length + 1)); // of a from i on and b from j on
  for (let i = a.length - 1; i >= 0; i--) {
    for (let j = b.length - 1; j >= 0; j--) common[i][j] = a[i] === b[j] ? common[i + 1][j + 1] + 1 : Math.max(common[i + 1][j], common[i][j + 1]);
  }
  const parts = [];
  const put = (tag, word) => parts.at(-1)?.tag === tag ? parts.at(-1).text += word : parts.push({tag, text: word});
  for (let i = 0, j = 0; i < a.length || j < b.length;) {
    if (i < a.length && a[i] === b[j]) put("span", a[i++], j++);
    else if (j === b.length || i < a.length && common[i + 1][j] >= common[i][j + 1]) put("del", a[i++]);
    else put("ins", b[j++]);
  }
  return parts.map(p => make(p.tag, {}, p.text));
}

// choice is a button that takes a step. What the step would do is shown with it.
function choice(next, text) {
  const {whole, at} = shown;
  const violated = fresh(next, whole.steps[at]);
  return make("button", {class: next.path === whole.steps[at + 1]?.path ? "choice ahead" : "choice", onclick: () => take(next)}, make("span", {}, text || call(next.label)),
    violated.length > 0 && make("em", {}, names(violated)),
    make("span", {class: "effect"}, (text || next.sentence) && make("span", {}, make("b", {}, next.sentence || next.label.split("(")[0])), arrows(next.changes).split("; ").map(c => make("span", {}, c)),
      violated.map(v => make("em", {}, `${v.property}: ${v.message}`))));
}

// take goes on along the path that is loaded, if the step is on it.
function take(next) {
  const {whole, at} = shown;
  if (whole.steps[at + 1]?.path === next.path) to(at + 1)();
  else go({path: next.path});
}

// message is an arrow from lane to lane, of which half a lane is a column. A click delivers it.
function message(m, steps, lanes) {
  const [from, to] = [m.from, m.to].map(name => lanes.indexOf(name));
  const across = from >= 0 && to >= 0 && from !== to;
  const columns = across ? [2 * Math.min(from, to) + 2, 2 * Math.max(from, to) + 2] : [2 * Math.max(from, to) + 1, 2 * Math.max(from, to) + 3];
  const text = [make("small", {}, m.from && `${m.from} `, `→ ${m.to} `), strong(m.text.replace(`${m.from}->${m.to}`, "").trim())];
  const attributes = {
    class: ["message", !across ? "within" : from < to ? "right" : "left", m.new && "new", steps.length === 0 && "idle"].filter(Boolean).join(" "),
    style: `grid-column: ${columns.join(" / ")}`,
  };
  if (steps.length === 0) return make("div", attributes, make("span", {}, text));
  if (steps.length === 1) return make("div", attributes, choice(steps[0], text));
  return make("details", attributes, make("summary", {}, text), steps.map(s => choice(s)));
}

$("#busy button").addEventListener("click", () => mcheck.cancel?.());
$("#busy button").hidden = !mcheck.cancel;
addEventListener("hashchange", update);
addEventListener("resize", fit);
for (const event of ["click", "change"]) { // any other choice takes over from playback
  document.addEventListener(event, e => { if (!e.target.closest("#play, #diagrams, summary")) pause(); }, true);
}
for (const event of ["pointerover", "focusin"]) { // what a step would do is shown where there is room
  document.addEventListener(event, e => {
    const choice = e.target.closest(".choice");
    choice?.classList.toggle("end", choice.getBoundingClientRect().left > innerWidth / 2);
  });
}
document.addEventListener("keydown", e => {
  if (!shown || e.target.matches("select, input") || e.ctrlKey || e.altKey || e.metaKey) return;
  const last = shown.whole.steps.length - 1;
  const at = {ArrowRight: shown.at + 1, ArrowLeft: shown.at - 1, Home: 0, End: last}[e.key];
  if (at === undefined || at < 0 || at > last) return;
  e.preventDefault();
  pause();
  to(at)();
});
document.body.classList.toggle("fixed", Boolean(mcheck.fixed));
mcheck.models().then(all => { models = all; return update(); }).catch(e => { $("#problem").textContent = e.message; $("#problem").hidden = false; });
