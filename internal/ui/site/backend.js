// Answers the page's requests by WebAssembly. There is a program for the models of each topic, which is loaded when one of them
// is asked about.
const engines = {}; // by topic: the programs, packed and encoded
/**
 * Undoes encode of main.go.
 * @param {string} text
 * @returns {Uint8Array}
 */
function decode(text) {
  const digits = text.replaceAll("~", "\\") + "#";
  const out = new Uint8Array(Math.floor(text.length * 13 / 16));
  for (let at = 0, bits = 0, n = 0, k = 0; at < text.length; at += 2) {
    bits |= (digits.charCodeAt(at) - 35 + 91 * (digits.charCodeAt(at + 1) - 35)) << n;
    for (n += 13; n >= 8 && k < out.length; n -= 8, bits >>= 8) out[k++] = bits & 255;
  }
  return out;
}
const mcheck = (() => {
  const scenarios = SCENARIOS, source = WORKER;
  addHome(scenarios);
  const catalog = new Response(new Blob([decode(MODELS)]).stream().pipeThrough(new DecompressionStream("gzip"))).json()
    .then(models => pasted ? [...models, pasted.model] : models);
  let worker, topic, stop;
  const load = name => new Promise((loaded, failed) => {
    const script = document.createElement("script");
    Object.assign(script, {src: name + ".js", onload: loaded, onerror: () => failed(new Error(`${name}.js cannot be loaded`))});
    document.head.append(script);
  });
  async function start(of) {
    if (!(of in engines)) await load(of);
    worker = new Worker(URL.createObjectURL(new Blob([source], {type: "text/javascript"})));
    worker.postMessage(decode(engines[of]));
    topic = of;
  }
  function cancel() {
    worker?.terminate();
    worker = topic = undefined;
    stop?.(new Error("The search was cancelled."));
  }
  async function answer(request) {
    const models = await catalog;
    const of = models.find(m => m.name === request.model)?.topic ?? models[0].topic;
    if (of !== topic) {
      cancel();
      await start(of);
    }
    return new Promise((done, failed) => {
      stop = failed;
      worker.onerror = e => { failed(new Error(e.message)); cancel(); };
      worker.onmessage = ({data}) => {
        const {view, error} = JSON.parse(data);
        view ? done(view) : failed(new Error(error));
      };
      const files = request.model === pasted?.model.name ? pasted.files : undefined;
      worker.postMessage(JSON.stringify({...request, files}));
    });
  }
  return {models: () => catalog, answer, cancel, scenarios};
})();
