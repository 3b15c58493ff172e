// The backend of the page (see package internal/ui/page) that knows some answers, by path, and has nothing to ask for others.
const mcheck = (() => {
  const fixed = FIXED, models = MODELS;
  const table = new Response(new Blob([Uint8Array.from(atob(TABLE), c => c.charCodeAt(0))]).stream().pipeThrough(new DecompressionStream("gzip"))).json();
  return {
    fixed,
    models: async () => models,
    async answer({path}) {
      const view = (await table)[path || fixed.path || ""];
      if (!view) throw new Error(`This report does not include steps beyond this state. To continue, run: ${COMMAND}`);
      return view;
    },
  };
})();
