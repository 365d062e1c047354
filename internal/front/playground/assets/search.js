// The searches, and the result that is shown.
class Search {
  result = null;
  engines = []; // at most two: that of the result, and a spare one
  // A search for the next result and a request about the shown one run side by side.
  jobs = { search: null, view: null };
  ending = null; // how the last job ended, if it was cancelled or failed: {text, key}

  constructor(live, program, done) {
    this.live = live;
    this.program = program;
    this.done = done; // is called after each verdict
    byId("verify").onclick = () => this.verify();
    byId("further").onclick = () => this.verify({ effort: this.result.verdict.furtherEffort });
    byId("run").onclick = () => this.run();
    byId("cancel").onclick = () => this.cancel();
    byId("execution").onchange = () => this.select(Number(byId("execution").value));
    byId("copy").onclick = () => navigator.clipboard.writeText(byId("verdict").textContent).then(() => mention("Copied."), () => say("Copy failed: the browser denied clipboard access."));
  }

  get project() { return this.program.project(settings.words()); }

  // key identifies the program and the settings that the page has now.
  get key() { return JSON.stringify(this.project); }

  // current is the result, unless it is out of date.
  get current() { return this.result?.key === this.key ? this.result : null; }

  // spare is the engine that the result does not need.
  get spare() {
    const isSpare = (engine) => engine !== this.result?.engine;
    if (!this.engines.some(isSpare)) this.engines.push(new Engine(this.live));
    return this.engines.find(isSpare);
  }

  // status shows the running jobs, and marks or removes whatever belongs to another program or other settings.
  status() {
    const stale = this.result !== null && !this.current;
    if (this.ending?.key !== this.key) this.ending = null;
    const job = this.jobs.search ?? this.jobs.view;
    byId("results").classList.toggle("stale", stale);
    byId("stale").hidden = !stale;
    byId("further").disabled = stale;
    byId("progress").textContent = job?.words ?? this.ending?.text ?? "";
    byId("cancel").disabled = !job;
    document.body.classList.toggle("running", Boolean(job));
    this.program.doubt(this.current?.verdict?.document.warnings ?? []);
    execution.offerSave();
  }

  // start runs a job instead of the previous one of its kind. The job gets a function that asks the engine
  // about the project with a key. That function throws if the job is no longer wanted, so a late answer
  // never reaches the page.
  async start(kind, { engine, key }, words, act) {
    const job = { engine, words };
    const isWanted = () => this.jobs[kind] === job;
    const tell = (progress) => {
      job.words = progress.words + ", " + progress.seconds.toFixed(1) + " s";
      this.status();
    };
    const ask = async (method, params) => {
      const [outcome] = await Promise.allSettled([engine.ask(method, params, tell)]);
      if (!isWanted()) throw new Cancelled();
      if (outcome.status === "rejected") throw outcome.reason;
      return outcome.value;
    };
    this.jobs[kind] = job;
    this.ending = null;
    this.status();
    try {
      await act(ask);
    } catch (error) {
      if (isWanted()) this.fail(error, key);
    }
    if (isWanted()) this.jobs[kind] = null;
    this.status();
  }

  fail(error, key) {
    const isCurrent = key === this.key;
    this.ending = { text: (isCurrent ? "" : "before the last change: ") + error.message, key: this.key };
    if (isCurrent && error.findings?.length > 0) this.program.found(error.findings);
  }

  stop(kind) {
    this.jobs[kind]?.engine.cancel();
    this.jobs[kind] = null;
  }

  cancel() {
    this.stop("search");
    this.stop("view");
    this.ending = { text: "cancelled", key: this.key };
    this.status();
  }

  // clear ends all jobs and removes the result, because another program is opened.
  clear() {
    this.stop("search");
    this.ending = null;
    this.show(null);
  }

  // prepare waits until the project is what the user means by it. It returns false if that was cancelled.
  async prepare() {
    settings.commit();
    if (!this.program.mayChangeMain) return true;
    let isWanted = false;
    this.stop("search");
    await this.start("search", { engine: this.spare, key: this.key }, "reading the files", async () => {
      const job = this.jobs.search;
      await this.program.checking;
      isWanted = this.jobs.search === job;
    });
    return isWanted;
  }

  // verify shows the verdict, and then the execution with a number, or else the first counterexample or
  // witness. A larger effort applies until the project changes. It returns the result, if there is one.
  async verify({ number = 1, effort } = {}) {
    if (!await this.prepare()) return null;
    this.stop("search");
    const { project, spare: engine, key } = this;
    const options = { effort: effort ?? this.current?.options.effort, all: byId("all").checked };
    let result = null;
    let drawn = null;
    await this.start("search", { engine, key }, "verifying", async (ask) => {
      result = new Result(project, options, await ask("verify", { ...project, ...options }), engine);
      this.show(result);
      this.done();
      this.reveal();
      drawn = this.select(result.executions[number] ? number : Math.min(result.executions.length - 1, 1));
    });
    await drawn;
    if (result?.run && result === this.result) this.reveal(); // the page may have been too short before
    return result;
  }

  // run shows the execution without faults. It returns the result, if there is one.
  async run() {
    if (!await this.prepare()) return null;
    let result = this.current;
    if (result) {
      await this.select(0);
    } else {
      this.stop("search");
      const next = new Result(this.project, {}, null, this.spare);
      await this.start("search", next, "running", async (ask) => {
        next.run = { number: 0, ran: await ask("run", next.about(0)), goals: [] };
        result = next;
        this.show(next);
      });
    }
    if (result?.run && result === this.result) this.reveal();
    return result;
  }

  // select shows another execution of the result.
  async select(number) {
    const { result } = this;
    result.run = null;
    execution.show();
    byId("execution").value = number;
    await this.start("view", result, "running", async (ask) => {
      result.run = { number, ran: await ask("run", result.about(number)), goals: [] };
      execution.show();
    });
    if (result === this.result && !result.run && !this.jobs.view) byId("execution").value = ""; // so that it can be selected again
  }

  // reveal scrolls to the result if it begins low in the window, as it does below the editor on a phone.
  reveal() {
    const { top } = byId("results").getBoundingClientRect();
    const typing = byId("editors").contains(document.activeElement) && !this.current;
    if (!typing && top > 0.6 * innerHeight) scrollBy(0, top - byId("bar").offsetHeight);
  }

  // show replaces the result, which may be null.
  show(result) {
    this.stop("view");
    this.result = result;
    byId("results").hidden = !result;
    byId("said-verdict").hidden = byId("words").hidden = !result?.verdict;
    if (result?.verdict) this.say(result.verdict);
    const placeholder = Object.assign(element("option", "select an execution"), { value: "", hidden: true });
    byId("execution").replaceChildren(...(result?.executions ?? []).map((x, i) => {
      const o = element("option", i === 0 ? x.name : "#" + i + ": " + x.short + (x.alike > 1 ? ", and " + (x.alike - 1) + " symmetric" : ""));
      o.value = i;
      o.title = x.name;
      return o;
    }), placeholder);
    execution.show();
    this.status();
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
