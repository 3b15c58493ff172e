// Runs the page: it follows the address, carries out the user's moves one at a time, and drives the clock.
import { advance, approach, coast, drift, synchronize, withheld } from "./clock.js";
import { $, button, download, drawing, fill, listed, make } from "./dom.js";
import { atDefaults, linkProblem, readLink, writeLink } from "./link.js";
import { menu, minority, openMenu } from "./menus.js";
import { applyOutage, faults, forgetOutages, noteOutage, noteResent, restoreOutages, setOutages } from "./outages.js";
import { allVariables, clearPanels, drawHeader, drawPanels, whyIdle } from "./panels.js";
import { downloadRun, offerQuestions, typedQuestion } from "./question.js";
import { canPartition, clearStage, drawStage, measure, moveStage } from "./stage.js";
import { adopt, ask, constantsOf, extend, fresh, load, seek, trace, upcoming } from "./trace.js";

const firstSearch = 50000; // states
// The least time between two addresses of a run, in milliseconds. Safari refuses more than 100 in 30 seconds.
const recordEvery = 350;
const stillness = matchMedia("(prefers-reduced-motion: reduce)");

/** @type {Model[]} */
let models = [];
/**
 * Resting is a run that has nothing to do. It goes on after the user's next move.
 * @type {"paused" | "running" | "resting"}
 */
let mode = "paused";
/** The scenario whose steps are shown, until the user departs from it. @type {Scenario | undefined} */
let scenario;
/** Whether the trace comes from a link or a search, so that a run stops at its end. */
let given = false;
/** The answer that is shown, which the address keeps. @type {Told | undefined} */
let told;
/** What covers the stage. @type {"" | "variables" | "diagrams"} */
let cover = "";
/** The address that the page has last read or written. */
let followed = "";
/** Whether the answer is new, and may be off the screen of a telephone. */
let unseen = false;
let queue = Promise.resolve();
let queued = 0;
/** What the page is searching for, in words. It is empty unless a search is running. */
let searching = "";
// Times by performance.now: of the last frame, until which frames are drawn, and until which the run waits for a click.
const times = { frame: 0, awake: 0, aiming: 0 };
let recorded = 0; // when the address was last written
let frame = 0;

/** Carries out a change after those before it, and draws the result. @param {() => unknown} change */
function act(change, problem = "") {
  if (searching) mcheck.cancel?.();
  queued++;
  queue = queue.then(async () => {
    const slow = setTimeout(() => {
      fill($("#busy span"), searching ? `Searching for ${searching}...` : "Running the model...");
      $("#busy").hidden = mode === "running";
      if (searching && trace.here) draw();
    }, 600);
    try {
      await change();
      if (cover === "diagrams") await drawDiagrams();
      fill($("#problem"), problem);
    } catch (error) {
      mode = "paused";
      fill($("#problem"), /** @type {Error} */ (error).message);
    }
    clearTimeout(slow);
    $("#busy").hidden = true;
    searching = "";
    queued--;
    if (trace.here && !atHome()) draw();
  });
}

const atHome = () => document.body.classList.contains("home");
const currentAct = () => scenario?.acts.filter((a) => a.from <= trace.at).at(-1);
const violated = () => Boolean(trace.steps[trace.at]?.violated);

/** Writes the position into the address. @param {boolean} push the browser's back button is to undo the change */
function record(push, path = trace.steps.at(-1)?.path) {
  const step = upcoming() && String(trace.at + 1);
  const failures = scenario?.path ? {} : faults();
  const address = writeLink({ ...trace.subject, path, step, ...failures, scenario: scenario?.name, told });
  if (location.hash !== followed || address === followed) return; // a new address is about to be followed
  history[push ? "pushState" : "replaceState"](null, "", address);
  recorded = performance.now();
  followed = location.hash;
}

/** Follows a change of the state that is shown. @param {"ran" | "stepped" | "jumped"} how */
function arrive(how) {
  applyOutage();
  synchronize(how);
}

/** Forgets what was said about the trace, since the user has changed it. */
function depart() {
  if (scenario?.path) scenario = undefined;
  given = false;
  untell();
}

function untell() {
  told = undefined;
  fill($("#found"));
}

/** @param {Step} step @param {"ran" | "stepped"} how */
async function take(step, how) {
  if (!trace.here.next.some((next) => next.path === step.path) && step.path !== upcoming()?.path) return; // too late
  const planned = step.path === upcoming()?.path;
  if (!planned) noteResent();
  await extend(step);
  if (!planned) {
    forgetOutages();
    noteResent(trace.steps[trace.at].traffic.sent);
  }
  if (!planned && (how === "stepped" || given)) depart();
  else if (!planned) untell();
  arrive(how);
  const stops = fresh(trace.steps[trace.at], trace.steps[trace.at - 1]).length > 0;
  if (given && planned ? !upcoming() : stops) pause();
}

function pause() {
  mode = "paused";
  record(false);
}

/** @type {Moves} */
const moves = {
  take: (step) =>
    act(async () => {
      if (mode === "resting") mode = "running";
      await take(step, "stepped");
      record(true);
    }),
  show: (at) => show(() => at),
  raise: (label) =>
    act(async () => {
      const { constants = {}, path } = await ask({ path: trace.here.path, raise: label });
      await load({ ...trace.subject, constants, path });
      scenario = undefined;
      depart();
      drawHeader(models, trace.subject, moves);
      arrive("jumped");
      if (mode === "resting") mode = "running";
      record(true);
    }),
  open(link) {
    const address = writeLink(link);
    if (address === location.hash) follow();
    else location.hash = address;
  },
  search: (find) =>
    act(async () => {
      pause();
      drawControls();
      searching = sought({ ...trace.subject, find });
      const view = await ask({ path: trace.here.path, find });
      const differs = view.path !== trace.here.path || view.title !== trace.here.title;
      const hadFaults = Object.values(faults()).flat().length > 0;
      if (differs) await replaceRun(view, {});
      const back = differs ? " The browser's Back button returns to your run." : "";
      const note = hadFaults ? `The search began in the initial state, without your faults.${back}` : "";
      // A failure without a run of its own must not be blamed on the user's run.
      tell({ answer: view.answer, refuted: view.refuted && (differs || violated()), note });
      record(differs);
    }),
  withhold: (change, step) =>
    act(async () => {
      if (mode === "resting") mode = "running";
      if (step) await take(step, "stepped");
      trace.steps = trace.steps.slice(0, trace.at + 1); // the rest may need what is now withheld
      depart();
      change();
      noteOutage();
      record(true);
    }),
};

/** Pauses at another state of the trace. @param {() => number} position */
function show(position) {
  act(async () => {
    const [from, at] = [trace.at, position()];
    if (mode === "running") record(false);
    mode = "paused";
    if (!trace.steps[at] || at === from) return;
    await seek(at);
    arrive(at === from + 1 ? "stepped" : "jumped");
    record(true);
  });
}

/** Takes the next step of the trace, or else the one that the clock comes to. */
function stepForward() {
  act(async () => {
    mode = "paused";
    /** @type {Step | "idle" | undefined} */
    let due = upcoming();
    const how = due ? "stepped" : "ran";
    for (let tenths = 0; !due && tenths < 600; tenths++) due = advance(0.1);
    if (due === "idle") mode = "resting";
    else if (due) await take(due, how);
    record(true);
  });
}

function toggleRun() {
  act(async () => {
    if (mode === "running") return pause();
    if (replays()) {
      await seek(0);
      arrive("jumped");
    }
    if (cover === "diagrams") cover = "";
    mode = "running";
  });
}

/** Reports whether Run starts the trace again, since it has come to a violation or cannot go on. */
const replays = () =>
  !upcoming() && trace.at > 0 && (violated() || Boolean(mcheck.fixed) || trace.here.next.length === 0);

/** Shows the answer of a search. @param {Told} said @param {(HTMLElement | false | undefined)[]} more */
function tell({ answer = "", refuted, note }, ...more) {
  told = { answer, refuted, note };
  const [verdict, ...rest] = answer.split(/(?=[:.] )/);
  const said = [answer && make("p", {}, make("b", {}, verdict), rest), note && make("p", { class: "note" }, note)];
  fill($("#found"), said, more).classList.toggle("wrong", Boolean(refuted));
  unseen = true;
}

/** Shows the run that a search has found, perhaps at other constants. @param {View} view @param {Faults} kept */
async function replaceRun(view, kept) {
  const link = { ...trace.subject, ...constantsOf(view), path: view.path, ...kept };
  begin(await load(link), link);
  arrive("jumped");
}

/** Asks whether a violation can follow the state that is shown. @param {number} states the limit of the search */
function check(states) {
  act(async () => {
    const { at, here } = trace;
    noteResent();
    pause();
    drawControls();
    // The search is about safety, and would find nothing wrong with a run that makes no progress.
    const stalls = given && told?.refuted && told.answer && !trace.steps.some((step) => step.violated);
    if (stalls) {
      const answer = told?.answer?.startsWith("Yes") ? told.answer : `Yes, this run does. ${told?.answer}`;
      tell({ ...told, answer });
      return record(false);
    }
    searching = "a violation that can follow this state";
    const view = await ask({ path: here.path, onward: states, ...faults() });
    const leads = view.steps.length - 1 > at;
    if (leads) {
      depart();
      noteOutage(); // later faults belong to the steps that are now replaced
      given = true;
      await adopt(view, Math.max(at, 0));
      arrive("jumped");
    }
    const play = leads && button("Play the steps that lead there", toggleRun, "main");
    const further = view.incomplete && button("Search ten times as many states", () => check(10 * states));
    tell({ ...view, note: `The search began in state ${Math.max(at, 0)}.` }, play, further);
    record(leads);
  });
}

/** Answers the question in the field, and shows its run if there is one. */
function inquire() {
  const question = typedQuestion();
  act(async () => {
    noteResent();
    untell();
    pause();
    searching = "the answer to your question";
    const view = await ask({ path: trace.here.path, question, ...faults() });
    if (view.reached) {
      noteOutage(); // later faults belong to the steps that are now replaced
      await replaceRun(view, question.situation ? {} : faults());
    }
    tell({ ...view, note: `The question:\n${Object.values(question)}` });
    record(Boolean(view.reached));
  });
}

function saveRun() {
  act(async () => {
    pause();
    const flag = make("code", {}, `--from ${await downloadRun()}`);
    const saved = make("p", {}, `Saved the run up to state ${trace.at}. For a report, use `, flag, ".");
    tell(told ?? {}, saved);
  });
}

/** Says what a link asks to search for, or returns "". @param {Link} link */
function sought({ find, bug }) {
  if (!find) return "";
  if (find !== "anything" && find !== "as-printed") return `a run that decides ${find}`;
  return bug ? `a run that shows the bug ${bug}` : "a violation of any property";
}

/** Shows what the address asks for. If that fails, the page says so, and stays where it is. */
function follow() {
  followed = location.hash;
  const link = readLink();
  const problem = linkProblem();
  const prepared = mcheck.scenarios?.find((s) => s.name === link.scenario);
  const starts = prepared && !link.model;
  const home = !link.model && !prepared && Boolean(mcheck.scenarios?.length);
  const usual = mcheck.fixed ?? atDefaults(models.find((m) => m.name === "raft") ?? models[0]);
  /** @type {Link} */
  const asked = starts ? { ...prepared, step: "1" } : link.model ? link : usual;
  act(async () => {
    mode = "paused";
    document.body.classList.toggle("home", home);
    drawHeader(models, asked, moves);
    if (home) {
      document.title = "mcheck";
      /** @type {HTMLSelectElement} */ ($("#models select")).value = "";
    }
    if (home || (problem && trace.here)) return;
    const showStart = async () => {
      begin(await load({ ...asked, path: "", find: "" }), trace.subject);
      arrive("jumped");
    };
    // A search can be long. Until it ends, the user sees the model that it is about, and any move stops the search.
    const { model, bug } = trace.subject;
    const isShown = trace.here && model === asked.model && (bug || "") === (asked.bug || "");
    if (asked.find && !isShown && !mcheck.fixed) await showStart();
    searching = sought(asked);
    const view = await load(asked).catch(async (error) => {
      if (!trace.here) await showStart();
      throw error;
    });
    begin(view, asked);
    if (prepared && (prepared.path === "" || prepared.path === view.path)) scenario = prepared;
    if (scenario?.path) setOutages(scenario.acts);
    arrive("jumped");
    if (starts && !stillness.matches) mode = "running";
    const moved = Object.keys({ ...asked.constants, ...view.constants }).some(
      (name) => asked.constants[name] !== view.values[name],
    );
    const shownBelow = view.refuted && violated() && !moved;
    if (asked.find && view.answer && !shownBelow) tell(view);
    else if (asked.told) tell(asked.told, make("p", { class: "note" }, "This answer is quoted from the link."));
    unseen = false; // a page opens at its top
    record(false, asked.find ? view.path : (asked.path ?? ""));
  }, problem);
}

/** Clears the page for a trace that was loaded. @param {View} view @param {Link} asked */
function begin(view, asked) {
  scenario = undefined;
  depart();
  clearStage();
  clearPanels();
  restoreOutages(asked);
  given = view.steps.length > 1;
  drawHeader(models, trace.subject, moves);
}

async function drawDiagrams() {
  const view = await ask({ path: trace.here.path, draw: true, skip: trace.at + 1, ...faults() });
  const { spaceTime, panels } = view.drawings ?? {};
  const images = [
    make(
      "p",
      { class: "save" },
      download(spaceTime, "Save the diagram", `${trace.subject.model}-run.svg`),
      download(panels, "Save the states", `${trace.subject.model}-states.svg`),
    ),
    drawing(spaceTime, "Space-time diagram of the trace"),
    drawing(panels, "Selected states of the trace"),
  ];
  fill($("#cover"), spaceTime ? images : "Diagrams show traces of up to 200 steps.");
}

/** Changes a button without replacing it, which would lose a click. @param {string} id @param {string} text */
function label(id, text, enabled = true) {
  if ($(id).textContent !== text) $(id).textContent = text;
  $(id).setAttribute("aria-disabled", String(!enabled));
}

function drawControls() {
  label("#play", mode === "running" ? "Pause" : replays() ? "Play again" : upcoming() ? "Play" : "Run");
  label("#back", "Step back", trace.at > 0);
  label("#partition", withheld.cut.size > 0 ? "Heal the network" : "Partition the network");
  $("#partition").hidden = !canPartition();
  $("#partition").title = withheld.cut.size > 0 ? "" : `Cut off ${listed(minority())}`;
  $("#restore").hidden = withheld.dropped.size === 0;
  for (const name of ["variables", "diagrams"]) label(`#${name}`, `${cover === name ? "Hide" : "Show"} ${name}`);
}

function draw() {
  const focused = document.activeElement;
  document.title = `${trace.here.title} - mcheck`;
  $("main").hidden = false;
  const scene = currentAct();
  fill($("#story"), scene && [make("b", {}, `${scenario?.title}. `), scene.say]);
  fill($("#idle"), mode === "resting" && whyIdle(moves));
  $("#cover").hidden = !cover;
  if (cover === "variables") fill($("#cover"), allVariables());
  offerQuestions(models.find((m) => m.name === trace.subject.model));
  drawPanels(moves);
  drawStage();
  drawControls();
  if (focused && !focused.isConnected) ($("#choices button") ?? $("#play")).focus({ preventScroll: true });
  if (mode !== "running")
    fill(
      $("#said"),
      ["article h2", "#faults", "#idle"].map((part) => `${$(part).textContent} `),
    );
  if (unseen) $("#found").scrollIntoView({ block: "nearest" });
  unseen = false;
  wake();
  moveStage(0, oldest());
}

/** Returns the first step whose messages are drawn: a scenario leaves out those of its earlier acts. */
const oldest = () => (scenario?.path ? (currentAct()?.from ?? 0) : 0);

/** Draws frames until everything has come to rest. */
function wake() {
  times.awake = performance.now() + 1200;
  if (frame) return;
  times.frame = performance.now();
  frame = requestAnimationFrame(tick);
}

function tick() {
  const now = performance.now();
  const elapsed = Math.min(0.25, (now - times.frame) / 1000);
  const time = elapsed * 2 ** Number(/** @type {HTMLInputElement} */ ($("#speed input")).value);
  times.frame = now;
  frame = !atHome() && (mode === "running" || now < times.awake) ? requestAnimationFrame(tick) : 0;
  if (mode === "running" && queued === 0 && now - recorded > recordEvery) record(false);
  if (mode !== "running") {
    drift(stillness.matches ? 1 : elapsed);
  } else if (menu.open || now < times.aiming) {
    // Time stands still.
  } else if (queued > 0) {
    if (!upcoming()) coast(time);
  } else {
    const planned = upcoming();
    const due = planned ? approach(time, planned) && planned : advance(time);
    if (due === "idle") act(rest);
    else if (due) act(() => take(due, planned ? "stepped" : "ran"));
  }
  moveStage(stillness.matches ? 1 : Math.min(1, 7 * elapsed), oldest());
}

function rest() {
  pause();
  mode = "resting";
}

function startAgain() {
  if (scenario) moves.open({ model: "", constants: {}, scenario: scenario.name });
  else moves.open({ ...trace.subject, path: mcheck.fixed && trace.steps[0]?.path });
}

function partition() {
  const cut = withheld.cut.size > 0 ? [] : minority();
  moves.withhold(() => {
    withheld.cut = new Set(cut);
  });
}

/** @param {typeof cover} name */
function toggleCover(name) {
  act(() => {
    cover = cover === name ? "" : name;
    if (cover === "diagrams") pause(); // they take too long to draw at each step of a run
  });
}

const stepBack = () => show(() => trace.at - 1);

for (const [id, click] of Object.entries({
  "#play": toggleRun,
  "#back": stepBack,
  "#forward": stepForward,
  "#again": startAgain,
  "#partition": partition,
  "#restore": () => moves.withhold(() => withheld.dropped.clear()),
  "#check": () => check(firstSearch),
  "#variables": () => toggleCover("variables"),
  "#diagrams": () => toggleCover("diagrams"),
  "#question button": inquire,
  "#save": saveRun,
  "#busy button": () => mcheck.cancel?.(),
})) {
  $(id).addEventListener("click", click);
}

document.addEventListener("click", (event) => {
  const target = /** @type {HTMLElement} */ (event.target);
  const piece = event.composedPath().find((e) => e instanceof HTMLElement && e.matches(".node, .message"));
  if (piece) openMenu(/** @type {HTMLElement} */ (piece), moves);
  else if (target === menu || target.closest("#menu button")) menu.close();
  for (const open of document.querySelectorAll("header details[open]")) {
    if (!open.contains(target) || target.matches("#find button, #question button")) open.removeAttribute("open");
  }
});

// The run waits while the user aims at something that would move or change.
for (const type of ["pointermove", "pointerdown", "focusin"]) {
  document.addEventListener(type, (event) => {
    const moving = type === "pointerdown" ? "#stage button, aside button" : ".message, .choice";
    if (/** @type {Element} */ (event.target).closest?.(moving)) times.aiming = performance.now() + 1000;
  });
}

document.addEventListener("keydown", (event) => {
  const target = /** @type {HTMLElement} */ (event.target);
  const panel = event.key === "Escape" && document.querySelector("header details[open]");
  if (panel) {
    panel.removeAttribute("open");
    panel.querySelector("summary")?.focus();
  }
  const typing = target.matches("select, input, textarea") || event.ctrlKey || event.altKey || event.metaKey;
  if (!trace.here || atHome() || menu.open || typing || (event.key === " " && target.matches("button, summary")))
    return;
  const move = {
    " ": toggleRun,
    ArrowLeft: stepBack,
    ArrowRight: stepForward,
    Home: () => show(() => 0),
    End: () => show(() => trace.steps.length - 1),
  }[event.key];
  if (!move) return;
  event.preventDefault();
  move();
});

$("#speed input").addEventListener("input", (event) => {
  fill($("#speed output"), `${2 ** Number(/** @type {HTMLInputElement} */ (event.target).value)}×`);
});
new ResizeObserver(() => {
  if (!trace.here) return;
  requestAnimationFrame(measure); // it may change the height of the stage, which an observer must not do
  wake();
}).observe($("#stage"));
addEventListener("hashchange", follow);
$("#busy button").hidden = !mcheck.cancel;
document.body.classList.toggle("fixed", Boolean(mcheck.fixed));
mcheck.models().then(
  (all) => {
    models = all;
    follow();
  },
  (error) => fill($("#problem"), error.message),
);
