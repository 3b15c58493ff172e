// The field for a question, and the file of a run.
import { $, fill, make } from "./dom.js";
import { faults } from "./outages.js";
import { ask, trace } from "./trace.js";

const questionKind = /** @type {HTMLSelectElement} */ ($("#question select"));
const questionText = /** @type {HTMLTextAreaElement} */ ($("#question textarea"));

/** The model whose questions are offered. @type {Model | undefined} */
let questioned;

/** Offers the questions of a model. What was typed stays until the model changes. @param {Model | undefined} model */
export function offerQuestions(model) {
  if (model === questioned) return;
  questioned = model;
  const kinds = model?.questions ?? [];
  const names = { reach: "Can this condition become true from here on?", situation: "Can this situation occur?" };
  $("#question").hidden = kinds.length === 0;
  fill(
    questionKind,
    kinds.map(({ field, flag }) => make("option", { value: field }, `${names[field]} (${flag})`)),
  );
  questionText.value = "";
  showExample();
}

function showExample() {
  const example = questioned?.questions?.[questionKind.selectedIndex]?.example;
  fill($("#question .note"), example && ["Example: ", make("code", {}, example)]);
}

/** @returns {Query} */
export const typedQuestion = () => ({ [questionKind.value]: questionText.value.trim() });

/** Downloads the run up to the state that is shown, and returns the name of the file. */
export async function downloadRun() {
  const { saved = "" } = await ask({ path: trace.here.path, save: true, skip: trace.at + 1, ...faults() });
  const file = `${trace.subject.model}-run.json`;
  const href = URL.createObjectURL(new Blob([saved], { type: "application/json" }));
  make("a", { href, download: file }).click();
  return file;
}

questionKind.addEventListener("change", showExample);
