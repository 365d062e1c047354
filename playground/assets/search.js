// The search for a verdict, and what it found.
class Search {
  constructor(engine, program, execution, done) {
    this.engine = engine;
    this.program = program;
    this.execution = execution;
    this.done = done; // is called after each verdict
    this.asked = ""; // the program and setting that what is shown is about, as JSON
    this.verified = null; // the last verdict
    this.running = false;
    byId("verify").onclick = () => this.verify();
    this.further = null; // a larger effort, and the project that it applies to, as JSON
    byId("further").onclick = () => this.searchFurther();
    byId("run").onclick = () => this.run();
    byId("cancel").onclick = () => this.cancel();
    byId("copy").onclick = () => navigator.clipboard.writeText(byId("verdict").textContent).then(() => say("Copied."), () => say("Copy failed: the browser denied clipboard access."));
  }

  get project() {
    const project = this.program.project({ ...settings.given });
    return this.further?.project === JSON.stringify(project) ? { ...project, effort: this.further.effort } : project;
  }

  /** Verifies again with a larger effort, which applies until the project changes. */
  searchFurther() {
    this.further = { project: JSON.stringify({ ...this.project, effort: undefined }), effort: this.verified.furtherEffort };
    return this.verify();
  }

  // stale marks what is shown where the program or the setting is another one by now.
  stale() {
    const stale = this.asked !== "" && this.asked !== JSON.stringify(this.project);
    byId("results").classList.toggle("stale", stale);
    byId("stale").hidden = !stale;
  }

  // search does something that takes a while, with the buttons for it.
  async search(words, act) {
    if (this.running) this.engine.cancel();
    const turn = this.turn = {};
    this.running = true;
    byId("cancel").disabled = false;
    byId("progress").textContent = words;
    document.body.classList.add("running");
    try {
      await act((p) => {
        if (this.turn === turn) byId("progress").textContent = p.words + ", " + p.seconds.toFixed(1) + " s";
      });
      if (this.turn === turn) byId("progress").textContent = "";
    } catch (error) {
      if (this.turn === turn) byId("progress").textContent = error instanceof Cancelled ? "cancelled" : error.message;
      if (error instanceof Failed && error.findings.length > 0) list(this.program, error.findings);
    } finally {
      if (this.turn === turn) {
        this.running = false;
        byId("cancel").disabled = true;
        document.body.classList.remove("running");
      }
    }
  }

  cancel() {
    if (this.running) this.engine.cancel();
    if (this.further) this.further.effort = JSON.parse(this.asked || "{}").effort; // that of the verdict shown
  }

  // verify shows the execution with a number, or else the first counterexample or witness.
  verify(number = 1) {
    const project = this.project;
    const all = byId("all").checked;
    return this.search("verifying", async (tell) => {
      const verified = await this.engine.ask("verify", { ...project, all }, tell);
      this.begin(project, verified);
      this.say(verified);
      this.done();
      this.reveal();
      const found = verified.witnesses ?? verified.found;
      const shown = number === 0 || found[number - 1] ? number : Math.min(found.length, 1);
      byId("execution").value = shown;
      await this.execution.show(project, (found[shown - 1] || this.free).scenario);
      this.reveal(); // the page may have been too short before
    });
  }

  // run shows the execution without faults.
  run() {
    const project = this.project;
    return this.search("running", async () => {
      if (this.asked !== JSON.stringify(project)) this.begin(project, null);
      byId("execution").value = 0;
      await this.execution.show(project, this.free.scenario);
      this.reveal();
    });
  }

  // reveal scrolls to the result if it begins low in the window, as it does below the editor on a phone.
  reveal() {
    const { top } = byId("results").getBoundingClientRect();
    const typing = byId("editors").contains(document.activeElement) && JSON.stringify(this.project) !== this.asked;
    if (!typing && top > 0.6 * innerHeight) scrollBy(0, top - byId("bar").offsetHeight);
  }

  free = { name: "without faults", scenario: { omissions: [], crashes: [] } };

  // begin shows what there is to choose from.
  begin(project, verified) {
    this.asked = JSON.stringify(project);
    this.verified = verified;
    byId("results").hidden = false;
    byId("said-verdict").hidden = byId("words").hidden = !verified;
    const found = verified ? verified.witnesses ?? verified.found : [];
    const list = [this.free, ...found];
    byId("execution").replaceChildren(...list.map((x, i) => {
      const o = element("option", i === 0 ? x.name : "#" + i + ": " + x.short + (x.alike > 1 ? ", and " + (x.alike - 1) + " symmetric" : ""));
      o.value = i;
      o.title = x.name;
      return o;
    }));
    byId("execution").onchange = () => this.search("running", () => this.execution.show(project, list[byId("execution").value].scenario));
    this.stale();
  }

  // say shows the verdict.
  say({ kind, vacuous, text, warnings, unproved, furtherEffort }) {
    // A long headline continues on indented lines. The line that explains the bounds is no part of it.
    const [headline] = text.replace(/\n {2}(?!that is,)/g, " ").split("\n");
    const mark = kind === "counterexample" ? "bad" : kind === "certified" && !vacuous && !unproved ? "good" : "doubt";
    byId("headline").textContent = headline;
    byId("headline").className = mark;
    byId("mark").firstElementChild.setAttribute("href", "#" + mark);
    byId("mark").setAttribute("class", "symbol " + mark);
    byId("unproved").hidden = !unproved;
    byId("unproved").textContent = unproved ?? "";
    byId("further").hidden = !furtherEffort;
    showOutput(byId("verdict"), text);
    // The picture of a counterexample says most; of what is certified, the words do.
    if (kind === "counterexample") byId("shown").after(byId("words"));
    else byId("said-verdict").after(byId("words"));
    byId("warned").hidden = !warnings;
    showOutput(byId("warnings"), warnings || "");
  }
}
