// Reads and writes what the address says after #. See Fragment in page.go; step=1 is the initial state.

const named = ["model", "bug", "path", "step", "find"]; // other names without a dash are constants
const linkVersion = "1";
const maxLink = 100000; // characters

/** Returns why the address cannot be read, or "". */
export function linkProblem() {
  if (location.hash.length > maxLink) return `The link is longer than the limit of ${maxLink} characters.`;
  const version = new URLSearchParams(location.hash.slice(1)).get("-v") ?? linkVersion;
  if (version === linkVersion) return "";
  return `The link has format version ${version.slice(0, 20)}; this mcheck reads version ${linkVersion}.`;
}

/** Reads a span, which is written as s1, s1@4 or s1@4-9. @param {string} text @returns {Span} */
function readSpan(text) {
  const [, node = text, from, until] = text.match(/^(.*)@(\d+)(?:-(\d+))?$/s) ?? [];
  return { node, from: from ? Number(from) : undefined, until: until ? Number(until) : undefined };
}

/** @param {Span} span */
const writeSpan = ({ node, from, until }) => `${node}@${from}${until === undefined ? "" : `-${until}`}`;

/** Reads the address. The model is empty if it names none. @returns {Link} */
export function readLink() {
  /** @type {Link} */
  const asked = { model: "", constants: {} };
  for (const [name, value] of new URLSearchParams(linkProblem() ? "" : location.hash.slice(1))) {
    if (named.includes(name) || name === "-scenario") {
      Object.assign(asked, { [name.replace("-", "")]: value });
    } else if (name === "-cut" || name === "-down") {
      asked[name === "-cut" ? "cut" : "down"] = value.split(",").filter(Boolean).map(readSpan);
    } else if (name === "-lost" || name === "-drop") {
      asked.dropped = [...(asked.dropped ?? []), name === "-lost" ? readSpan(value) : { node: value }];
    } else if (name === "-answer" || name === "-note" || name === "-refuted") {
      asked.told = { ...asked.told, [name.slice(1)]: value };
    } else if (name === "-chosen") {
      asked.chosen = value.split(",");
    } else if (name !== "-v") {
      asked.constants[name.replace(/^--/, "")] = value;
    }
  }
  return asked;
}

/** @param {Link} link */
export function writeLink({ model, bug, constants, chosen, path, step, find, scenario, cut, down, dropped, told }) {
  const own = Object.entries(constants).map(([name, value]) => [named.includes(name) ? `--${name}` : name, value]);
  const position = { "-chosen": chosen?.join(","), path, step, find, "-scenario": scenario };
  const failures = [
    ["-cut", cut?.map(writeSpan).join(",")],
    ["-down", down?.map(writeSpan).join(",")],
    ...(dropped ?? []).map((span) => ["-lost", writeSpan(span)]),
  ];
  const answer = { "-answer": told?.answer, "-refuted": told?.refuted && "1", "-note": told?.note };
  const subject = [...Object.entries({ model, bug }), ...own];
  const all = [...subject, ...Object.entries(position), ...failures, ...Object.entries(answer), ["-v", linkVersion]];
  return `#${new URLSearchParams(/** @type {string[][]} */ (all.filter(([, value]) => value)))}`;
}

/**
 * Selects a model and a bug at the defaults of the command line, which a link has to name.
 * @param {Model} model
 * @returns {Link}
 */
export const atDefaults = (model, bug = "") => ({ model: model.name, bug, constants: { ...model.preferred?.[bug] } });
