// Draws the nodes in a ring and the messages between them. Elements outlive steps, so that they keep the focus and
// can be clicked while the model runs.
import { crossesCut, flights, halfway, held, keyOf, nicknames, timers, withheld } from "./clock.js";
import { $, arrows, classes, fill, kind, make, variables } from "./dom.js";
import { trace } from "./trace.js";

/** @typedef {{x: number, y: number, w: number, h: number}} Box its centre and its size */

/** The nodes met so far, by name. @type {Map<string, {element: HTMLElement, box: Box}>} */
const cards = new Map();
/** The messages that are drawn, by key. @type {Map<string, HTMLElement>} */
const chips = new Map();
const least = { w: 940, h: 470 }; // the stage is scaled so that it is at least this large
const area = { w: 0, h: 0, wall: 0 }; // wall is the x of a partition, or its y on a narrow page; 0 if there is none
// On a narrow page, the nodes stand in rows of two, and the stage is as high as they need. page.css has the same width.
const narrow = matchMedia("(max-width: 760px)");
const stacked = { w: 400, rowGap: 64, wallGap: 44 }; // the least width, and the room for messages
let networked = false; // nodes exchange something
let peerToPeer = false; // nodes of one family do

/** Forgets the nodes of another model. */
export function clearStage() {
  cards.clear();
  chips.clear();
  networked = false;
  peerToPeer = false;
  fill($("#nodes"));
  fill($("#messages"));
}

/** @param {string} name */
const family = (name) => name.replace(/\d+$/, "");

/** Lists the nodes by families, such as proposers and acceptors. The replicas come last. */
export function families() {
  const names = [...cards.keys()].sort((a, b) => a.localeCompare(b, "en", { numeric: true }));
  const all = [...new Set(names.map(family))].map((stem) => names.filter((name) => family(name) === stem));
  const drawn = (/** @type {string[]} */ [name]) =>
    Number(trace.here.stage.picture?.Rows?.some((r) => r.Name === name));
  return all.sort((a, b) => drawn(a) - drawn(b) || a.length - b.length);
}

/** Reports whether the nodes exchange anything that a partition could withhold. */
export const canPartition = () => networked && cards.size > 1;

/** Returns the model's picture of a node, or else one made of its variables. @param {string} name @returns {Row} */
export function rowOf(name) {
  const row = trace.here.stage.picture?.Rows?.find((r) => r.Name === name);
  if (row) return row;
  const own = trace.here.processes.find((p) => p.name === name)?.variables ?? [];
  const role = own.find((v) => /^(role|status|phase|mode|pc|\w*state)$/i.test(v.name) && /^"?\w+"?$/.test(v.value));
  const down = own.some((v) => /^((crashed|down|dead) true|(up|alive) false)$/i.test(`${v.name} ${v.value}`));
  const badges = own.filter((v) => v !== role).map((v) => `${v.name} = ${v.value}`);
  return { Name: name, Role: role?.value.replaceAll('"', "") ?? "", Badges: badges, Down: down };
}

/** @param {Row} row */
export const leads = (row) => /^(leader|primary|coordinator|master)$/i.test(row.Role);

/** @param {Cell} cell @param {string | undefined} column */
function drawCell(cell, column) {
  const style = classes("cell", !cell.Text && !cell.Color && "empty", cell.Marked && "final", cell.Wrong && "bad");
  const colour = cell.Color > 0 && `background: var(--cell${(cell.Color - 1) % 7})`;
  const box = make("span", { class: style, style: colour }, cell.Text, cell.Wrong ? " ✗" : cell.Marked && " ✓");
  return [
    cell.Linked && make("span", { class: "arrow" }, "→"),
    make("span", { class: "column" }, make("small", {}, column), box),
  ];
}

/** @param {string} name @param {HTMLElement} element */
function drawCard(name, element) {
  const row = rowOf(name);
  const down = row.Down || withheld.down.has(name);
  const columns = trace.here.stage.picture?.Columns;
  const waiting = /^(candidate|prepared)$/i.test(row.Role);
  const acted = trace.steps[trace.at]?.process === name;
  element.className = classes("node", leads(row) && "leads", waiting && "waits", down && "down", acted && "acted");
  const role = [
    row.Faulty && row.Role !== "Byzantine" && "Byzantine",
    down ? "✗ down" : `${leads(row) ? "★ " : ""}${row.Role}`,
  ];
  const [head, facts, cells] = /** @type {HTMLElement[]} */ ([...element.children]);
  fill(head, make("b", {}, name), " ", make("span", {}, classes(...role)));
  fill(
    facts,
    (row.Badges ?? []).map((badge) => make("span", {}, `${badge} `)),
  );
  fill(
    cells,
    (row.Cells ?? []).flatMap((cell, k) => drawCell(cell, columns?.[k])),
  );
}

/** Draws the state that is shown. */
export function drawStage() {
  const { here, steps } = trace;
  const { picture } = here.stage;
  const nearby = [...steps, ...here.next];
  const exchanged = nearby.flatMap(({ traffic: t }) => [t.sent ?? [], t.received ?? [], t.learned ?? []].flat());
  const between = exchanged.filter((m) => m.from && m.to && m.from !== m.to);
  networked ||= between.length > 0 || Boolean(here.stage.network);
  peerToPeer ||= between.some((m) => family(m.from) === family(m.to));
  const names = [
    ...(picture?.Rows?.map((row) => row.Name) ?? here.processes.map((p) => p.name)),
    ...nearby.map((step) => step.process ?? ""),
    ...exchanged.flatMap((m) => [m.from, m.to]),
  ];
  for (const name of new Set(names)) {
    if (!name || cards.has(name)) continue;
    const parts = ["head", "facts", "cells", "timer"].map((part) => make("span", { class: part }));
    const element = make("button", { "data-node": name, "aria-haspopup": "dialog" }, parts);
    cards.set(name, { element, box: { x: NaN, y: NaN, w: 0, h: 0 } });
    $("#nodes").append(element);
  }
  for (const [name, { element }] of cards) drawCard(name, element);

  const shared = picture?.Rows?.filter((row) => !row.Name).map((row) => {
    const cells = (row.Cells ?? []).flatMap((cell, k) => drawCell(cell, picture.Columns?.[k]));
    return make("div", { class: "row" }, cells, make("span", {}, classes(row.Role, row.Badges?.join(" · "))));
  });
  fill($("#shared"), picture ? shared : here.variables.length > 0 && variables(here.variables));
  $("article").classList.toggle("nodeless", cards.size === 0);
  const final = picture?.Rows?.some((row) => row.Cells?.some((cell) => cell.Marked));
  const key = [...(picture?.Key ?? []), final && "✓ marks a value that is final."];
  fill($("#key"), classes(cards.size > 0 && "Click a node or a message to decide what happens to it.", ...key));
  measure();
}

const tallest = () => Math.max(0, ...[...cards.values()].map(({ box }) => box.h));
const margin = () => tallest() / 2 + 10;

/** Returns the nodes that are cut off, and the others. It returns undefined if there is no partition. */
function sides() {
  const names = families().flat();
  const both = [true, false].map((side) => names.filter((name) => withheld.cut.has(name) === side));
  return both.every((side) => side.length > 0) ? both : undefined;
}

/** Places the nodes of a narrow page in rows. Those that are cut off stand above a wall. */
function stack() {
  const [parted, groups] = [sides(), families()];
  const blocks = parted ?? (groups.length === 2 ? groups : [groups.flat()]);
  const placed = [];
  let [top, wall] = [10, 0];
  for (const block of blocks) {
    if (parted && placed.length > 0) {
      wall = top + (stacked.wallGap - stacked.rowGap) / 2;
      top += stacked.wallGap;
    }
    // With an odd number of nodes, the first has a row to itself.
    for (let k = -(block.length % 2); k < block.length; k += 2) {
      const row = block.slice(Math.max(0, k), k + 2);
      const xs = row.length === 1 ? [0.5] : [0.21, 0.79];
      placed.push(...row.map((name, column) => ({ name, x: area.w * xs[column], y: top + tallest() / 2 })));
      top += tallest() + stacked.rowGap;
    }
  }
  return { placed, wall, height: top - stacked.rowGap + 10 };
}

/** Returns the scale at which the nodes fit the stage. On a narrow page, it sets the height of the stage. */
function fit() {
  const stage = $("#stage");
  if (narrow.matches) {
    const scale = Math.min(1, stage.clientWidth / stacked.w);
    stage.style.height = `${Math.ceil(stack().height * scale)}px`;
    return scale;
  }
  stage.style.height = "";
  const crowd = Math.max(0.82, cards.size > 4 ? 1 : 0, cards.size / 7);
  const width = withheld.cut.size > 0 ? 1040 * Math.max(1, crowd) : (stage.clientWidth < 600 ? 640 : least.w) * crowd;
  const needs = { w: width, h: Math.max(least.h, 3.4 * tallest()) * crowd };
  return Math.min(stage.clientWidth / needs.w, stage.clientHeight / needs.h);
}

/** Scales the stage to its place on the page. */
export function measure() {
  for (const { element, box } of cards.values())
    Object.assign(box, { w: element.offsetWidth, h: element.offsetHeight });
  const scale = fit() || 1;
  const { clientWidth, clientHeight } = $("#stage");
  Object.assign(area, { w: clientWidth / scale, h: clientHeight / scale });
  $("#scene").style.cssText = `width: ${area.w}px; height: ${area.h}px; transform: scale(${scale})`;
}

/**
 * Places nodes on an ellipse between two vertical lines, with the first `top` of them around its highest point.
 * @param {string[]} names @param {number} left @param {number} right @param {number} top
 */
function ring(names, left, right, top) {
  const angles = names.map((_, k) => (2 * Math.PI * (k - (top - 1) / 2)) / names.length);
  const stretch = (/** @type {number[]} */ all, /** @type {number} */ from, /** @type {number} */ to) => {
    const [low, high] = [Math.min(...all), Math.max(...all)];
    return all.map((v) => (high - low < 0.01 ? (from + to) / 2 : from + ((to - from) * (v - low)) / (high - low)));
  };
  const xs = stretch(angles.map(Math.sin), left + 116, right - 116);
  const ys = stretch(
    angles.map((angle) => -Math.cos(angle)),
    margin(),
    area.h - margin(),
  );
  return names.map((name, k) => ({ name, x: xs[k], y: ys[k] }));
}

/** Returns where each node belongs. Those that are cut off stand to the left of a wall. */
function places() {
  if (narrow.matches) {
    const { placed, wall } = stack();
    area.wall = wall;
    return placed;
  }
  const groups = families();
  const names = groups.flat();
  const [near = [], far = []] = sides() ?? [];
  area.wall = near.length > 0 ? area.w * (near.length > 2 ? 0.5 : 0.3) : 0;
  if (area.wall) return [...ring(near, 0, area.wall - 50, 1), ...ring(far, area.wall + 50, area.w, 1)];
  const side = Math.max(0, area.w / 2 - area.h * 1.05);
  if (groups.length === 2 && !peerToPeer && groups.every((group) => group.length <= 4)) {
    const row = (/** @type {string[]} */ group, /** @type {number} */ y) =>
      group.map((name, k) => ({ name, x: (area.w * (k + 0.5)) / group.length, y }));
    return [...row(groups[0], margin()), ...row(groups[1], area.h - margin())];
  }
  return ring(names, side, area.w - side, names.length === 2 ? 2 : groups.length > 1 ? groups[0].length : 1);
}

/** Shortens a message to what fits on its way: its kind, and whether it says yes or no. @param {Message} m */
function caption(m) {
  const text = m.text.replace(`${m.from}->${m.to}`, "").trim();
  if (text.length <= 20 || nicknames.has(keyOf(m))) return nicknames.get(keyOf(m)) ?? arrows(text);
  const name = kind(text.match(/\bm?type \|-> "?(\w+)/)?.[1] ?? text);
  const answer = text.match(/\b(?:granted|success|ok)=(true|false)\b/)?.[1];
  if (answer) return `${name.replace(/(Response|Reply)$/, "")}: ${answer === "true" ? "yes" : "no"}`;
  return name.replace(/(?<=.)Request$/, "");
}

/** Returns where a message is, and its direction. Opposite directions use separate lanes. @param {Flight} flight */
function locate({ message, progress }) {
  const middle = { x: area.w / 2, y: area.h / 2, w: 0, h: 0 };
  const [a, b] = [message.from, message.to].map((name) => cards.get(name)?.box ?? middle);
  if (a === b) return { x: a.x, y: a.y + (a.y > middle.y ? -1 : 1) * (a.h / 2 + 16), angle: 0 };
  const [dx, dy] = [b.x - a.x, b.y - a.y];
  const border = (/** @type {Box} */ box) =>
    Math.min(0.5, (box.w / 2 + 52) / Math.abs(dx), (box.h / 2 + 12) / Math.abs(dy));
  const [start, end] = [border(a), 1 - border(b)];
  const [origin, across] = narrow.matches ? [a.y, dy] : [a.x, dx];
  const stop = area.wall && crossesCut(message) ? (area.wall - Math.sign(across) * 26 - origin) / across : undefined;
  const part = stop === undefined ? start + (end - start) * progress : start + ((stop - start) * progress) / halfway;
  const angle = Math.atan2(dy, dx);
  return { x: a.x + dx * part - 13 * Math.sin(angle), y: a.y + dy * part + 13 * Math.cos(angle), angle };
}

/** Moves the messages. Of those that are held on one link, only the latest is drawn. @param {number} since */
function moveChips(since) {
  /** @type {Map<string, [string, Flight]>} */
  const visible = new Map();
  for (const [key, flight] of flights) {
    const { message, born } = flight;
    const needed = () => trace.steps[trace.at + 1]?.traffic.received?.some((m) => m.text === message.text);
    if (born >= since || needed()) visible.set(held(message) ? `${message.from}\n${message.to}` : key, [key, flight]);
  }
  const drawn = new Map(visible.values());
  for (const [key, chip] of chips) {
    if (drawn.has(key)) continue;
    chip.remove();
    chips.delete(key);
  }
  /** @type {{x: number, y: number, reach: number}[]} */
  const taken = [];
  for (const [key, flight] of drawn) {
    const { message } = flight;
    let chip = chips.get(key);
    if (!chip) {
      const name = `Message from ${message.from} to ${message.to}: ${arrows(message.text)}`;
      const attributes = { "data-message": key, title: name, "aria-label": name, "aria-haspopup": "dialog" };
      chip = make("button", attributes, make("i", {}, "➤"), make("span", {}, caption(message)));
      chips.set(key, chip);
      $("#messages").append(chip);
    }
    const at = locate(flight);
    const step = at.y > area.h / 2 ? -6 : 6;
    const reach = held(message) ? 22 : 14 + 3.8 * (chip.textContent ?? "").length; // half its width
    while (taken.some((o) => Math.abs(o.x - at.x) < o.reach + reach && Math.abs(o.y - at.y) < 22)) at.y += step;
    taken.push({ ...at, reach });
    chip.className = classes("message", flight.repeat && "repeat", held(message) && "held");
    chip.ariaDescription = held(message) ? "withheld" : flight.repeat ? "repeated" : null;
    chip.style.cssText = `translate: ${at.x}px ${at.y}px; --angle: ${at.angle}rad`;
  }
}

/** Draws a line for each link that is in use, and for what the last step has learned without a message. */
function drawLines() {
  const line = (/** @type {Message} */ m) => {
    const [a, b] = [cards.get(m.from)?.box, cards.get(m.to)?.box];
    return a && b ? `M${a.x} ${a.y}L${b.x} ${b.y}` : "";
  };
  const { received = [], learned = [] } = trace.steps[trace.at]?.traffic ?? {};
  const open = [...chips.keys()].flatMap((key) => flights.get(key)?.message ?? []).filter((m) => !held(m));
  $("#links").setAttribute("d", open.map(line).join(""));
  $("#used").setAttribute(
    "d",
    [...received, ...learned]
      .filter((m) => !crossesCut(m))
      .map(line)
      .join(""),
  );
}

/**
 * Moves everything on the stage.
 * @param {number} ease the part of its remaining way that a node covers
 * @param {number} since messages that earlier steps have sent are drawn only when they are delivered
 */
export function moveStage(ease, since) {
  for (const { name, ...place } of places()) {
    const card = cards.get(name);
    if (!card) continue;
    const { element, box } = card;
    box.x = Number.isNaN(box.x) ? place.x : box.x + ease * (place.x - box.x);
    box.y = Number.isNaN(box.y) ? place.y : box.y + ease * (place.y - box.y);
    const timer = [...timers.values()].find(({ step }) => step.process === name && step.traffic.event === "timeout");
    const left = timer ? Math.max(0, timer.left / timer.total) : 0;
    element.style.cssText = `translate: ${box.x.toFixed(1)}px ${box.y.toFixed(1)}px; --left: ${left.toFixed(2)}`;
  }
  $("#wall").hidden = !area.wall;
  $("#wall").style.setProperty("--at", `${area.wall}px`);
  moveChips(since);
  drawLines();
}
