// Helpers for elements and text.
/// <reference path="types.d.ts" />

/** @typedef {Node | string | false | undefined} Child */

/** Returns an element that the page always has. @param {string} selector */
export const $ = (selector) => /** @type {HTMLElement} */ (document.querySelector(selector));

/** What people call the nodes that the model names otherwise. @type {Map<string, string>} */
export const aliases = new Map();

/** @param {Child} child */
const aliased = (child) =>
  typeof child === "string" ? [...aliases].reduce((text, [name, alias]) => text.replaceAll(name, alias), child) : child;

/**
 * Replaces the children of an element. Those that are false, empty or undefined are left out.
 * @param {HTMLElement} element
 * @param {(Child | Child[])[]} children
 */
export function fill(element, ...children) {
  element.replaceChildren(.../** @type {(Node | string)[]} */ (children.flat().filter(Boolean).map(aliased)));
  return element;
}

/**
 * Returns a new element. An attribute whose value is a function is a listener, such as `click`.
 * @param {string} tag
 * @param {Record<string, string | false | undefined | EventListener>} attributes
 * @param {(Child | Child[])[]} children
 */
export function make(tag, attributes, ...children) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === "function") element.addEventListener(name, value);
    else if (typeof value === "string") element.setAttribute(name, value);
  }
  return fill(element, ...children);
}

/** @param {string} text @param {() => void} click @param {string} [style] its class */
export const button = (text, click, style) => make("button", { click, class: style }, text);

/** Joins the class names that apply. @param {(string | false | undefined)[]} names */
export const classes = (...names) => names.filter(Boolean).join(" ");

/** Writes -> as an arrow, but not the |-> of TLA+. @param {string} text */
export const arrows = (text) => text.replace(/(?<!\|)->/g, "→");

/** Writes "a, b and c". @param {Iterable<string>} names */
export function listed(names) {
  const all = [...names];
  return all.length > 1 ? `${all.slice(0, -1).join(", ")} and ${all[all.length - 1]}` : all.join("");
}

/** Names a step for people. @param {Step | Bound} step */
export const stepName = (step) => arrows(step.named ?? step.label);

/** Describes a step in the model's words, or else by its label. @param {Step} step */
export const sentence = (step) => step.sentence || stepName(step);

/** Returns the first word of a message or a label. @param {string} text */
export const kind = (text) => text.match(/[\p{L}\d_-]+/u)?.[0] ?? text;

/** Lists variables, with the former values of those that the last step has changed. @param {Variable[]} all */
export function variables(all) {
  const value = (/** @type {Variable} */ v) =>
    v.changed ? [make("ins", {}, v.value), " ", make("del", {}, v.was)] : v.value;
  return make(
    "dl",
    {},
    all.map((v) => make("div", { class: v.changed && "changed" }, make("dt", {}, v.name), make("dd", {}, value(v)))),
  );
}

/** Shows an SVG document as an image, in which nothing can run. @param {string | undefined} svg @param {string} alt */
export const drawing = (svg, alt) => svg && make("img", { src: `data:image/svg+xml,${encodeURIComponent(svg)}`, alt });

/** Returns a link that saves an SVG document. @param {string | undefined} svg @param {string} text @param {string} file */
export const download = (svg, text, file) =>
  svg && make("a", { href: `data:image/svg+xml,${encodeURIComponent(svg)}`, download: file }, text);
