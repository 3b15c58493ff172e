// The backend of the page (see package page) that asks the server that the page is from.
const mcheck = (() => {
  let running = new AbortController();
  const ask = async (path, options) => {
    let reply;
    try {
      reply = await fetch(path, options);
    } catch (e) {
      throw new Error(e.name === "AbortError" ? "The search was stopped." : "mcheck is not responding. Is it running?");
    }
    const value = await reply.json();
    if (!reply.ok) throw new Error(value.error);
    return value;
  };
  return {
    models: () => ask("api/models"),
    answer: request => {
      running = new AbortController();
      return ask("api/answer", {method: "POST", body: JSON.stringify(request), signal: running.signal});
    },
    cancel: () => running.abort(),
  };
})();
