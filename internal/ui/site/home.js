// Adds the introduction and the scenarios that the site opens on.
/// <reference path="../page/types.d.ts" />

/** @param {Scenario[]} scenarios */
// biome-ignore lint/correctness/noUnusedVariables: backend.js, which follows this script, calls it
function addHome(scenarios) {
  const home = Object.assign(document.createElement("section"), { id: "home" });
  home.innerHTML = `
    <style>
      #home { width: 100%; max-width: 96rem; margin: 0 auto; padding: 1.2rem 0; }
      #home > h2 { font-size: 1.9rem; }
      #home > p { max-width: 66rem; margin: .4rem 0 1.2rem; font-size: 1.15rem; }
      #home ul { display: grid; grid-template-columns: repeat(auto-fill, minmax(17rem, 1fr)); gap: .9rem; }
      #home a { display: grid; align-content: start; gap: .3rem; height: 100%; padding: .7rem; color: inherit;
        text-decoration: none; border: 1px solid var(--line); border-radius: .6rem; }
      #home a:hover { background: var(--pale); }
      #home li:first-child a { border-color: var(--act); box-shadow: 0 0 0 2px var(--act); }
      #home h3 { color: var(--act); font-size: 1.08rem; }
      #home img { width: 100%; height: 8rem; object-fit: contain; background: #fff; border-radius: .3rem; }
    </style>
    <h2>Watch a distributed protocol run, and try to break it</h2>
    <p>Crash a node, drop a message or partition the network. Every move is a step of a formal model, so in any state
      you can ask the model checker: <b>can this still go wrong?</b> Start with a scenario, or choose a model above.
      Everything runs in your browser.</p>
    <ul></ul>`;
  for (const { name, title, about, picture } of scenarios) {
    const item = document.createElement("li");
    const link = item.appendChild(Object.assign(document.createElement("a"), { href: `#-scenario=${name}&-v=1` }));
    const src = `data:image/svg+xml,${encodeURIComponent(picture ?? "")}`;
    if (picture) link.append(Object.assign(document.createElement("img"), { src, alt: "" }));
    link.append(Object.assign(document.createElement("h3"), { textContent: title }));
    link.append(Object.assign(document.createElement("p"), { textContent: about }));
    home.querySelector("ul")?.append(item);
  }
  document.querySelector("main")?.before(home);
  const back = Object.assign(document.createElement("a"), { href: "#", textContent: "mcheck", title: "All scenarios" });
  document.querySelector("h1")?.replaceChildren(back);
}
