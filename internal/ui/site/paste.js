// Adds a form to the page for pasting a TLA+ module and its configuration. The texts stay in the browser tab.

/** @typedef {{name: string, doc: string, topic: string, constants: never[], bugs: never[]}} PastedModel */

/**
 * The pasted module as a model with its files, or undefined if there is none.
 * @type {{model: PastedModel, files: Record<string, string>} | undefined}
 */
// biome-ignore lint/correctness/noUnusedVariables: backend.js, which follows this script, reads it
const pasted = (() => {
  const key = "mcheck-tla";
  /** @type {{modules: string, config: string}} */
  const texts = JSON.parse(sessionStorage.getItem(key) ?? '{"modules": "", "config": ""}');

  /**
   * Splits a text into its outermost modules.
   * @param {string} text
   * @returns {[string, string][]} file names and contents, in order
   */
  function split(text) {
    /** @type {[string, string][]} */
    const files = [];
    let [depth, start] = [0, 0];
    for (const match of text.matchAll(/-{4,}\s*MODULE\s+(\w+)|^[ \t]*={4,}/gm)) {
      if (match[1] === undefined) {
        depth = Math.max(depth - 1, 0);
      } else if (depth++ === 0) {
        const last = files.at(-1);
        if (last) {
          last[1] = text.slice(start, match.index);
          start = match.index;
        }
        files.push([`${match[1]}.tla`, text.slice(start)]);
      }
    }
    return files;
  }

  const form = document.createElement("form");
  form.innerHTML = `
    <label>Module, followed by any modules that it extends or instantiates
      <textarea name="modules" rows="16" wrap="off" spellcheck="false" required></textarea></label>
    <label>Configuration
      <textarea name="config" rows="5" wrap="off" spellcheck="false" required></textarea></label>
    <button class="main">Open</button>`;
  const [modules, config] = form.querySelectorAll("textarea");
  [modules.value, config.value] = [texts.modules, texts.config];
  modules.addEventListener("input", () => modules.setCustomValidity(""));
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    const [root] = split(modules.value);
    if (!root) {
      modules.setCustomValidity("Expected a module that starts with a line such as ---- MODULE Spec ----");
      form.reportValidity();
      return;
    }
    sessionStorage.setItem(key, JSON.stringify({ modules: modules.value, config: config.value }));
    history.replaceState(null, "", `#${new URLSearchParams({ model: root[0] })}`);
    location.reload();
  });
  const details = Object.assign(document.createElement("details"), { id: "paste" });
  details.append(Object.assign(document.createElement("summary"), { textContent: "Paste a TLA+ module" }), form);
  document.querySelector("header")?.append(details);

  const files = split(texts.modules);
  if (files.length === 0) return undefined;
  const [name] = files[0];
  return {
    model: { name, doc: "The TLA+ module that you pasted", topic: "tla", constants: [], bugs: [] },
    files: { ...Object.fromEntries(files), [name.replace(/tla$/, "cfg")]: texts.config },
  };
})();
