// The engine in a worker of its own, so that the page stays alive while it searches. This follows Go's wasm_exec.js. The first
// message is the program, each further one a request.
"use strict";
let ready;
onmessage = async ({data}) => {
  if (ready === undefined) {
    const go = new Go();
    ready = new Response(new Blob([data]).stream().pipeThrough(new DecompressionStream("gzip"))).arrayBuffer()
      .then(program => WebAssembly.instantiate(program, go.importObject))
      .then(({instance}) => { go.run(instance); });
    return;
  }
  await ready;
  answer(data, postMessage);
};
