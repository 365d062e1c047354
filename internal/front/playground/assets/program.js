// The program: the files that are edited, one of which is the main one, in tabs; what is wrong
// with them; examples.
class Program {
  constructor(engine, linter, changed) {
    this.engine = engine;
    this.linter = linter; // returns another engine, that may be busy
    this.changed = changed; // is called after each change
    this.editors = new Map(); // by name
    this.shipped = new Map(); // the texts of files of the library that were opened
    this.main = "";
    this.names = null; // of the main file and its includes, or null until the engine has read them
    this.shown = "";
    // Unless it is empty, the next check first makes the file that includes the others the main one.
    // If it is "shown", the editor shows that file too.
    this.electing = "";
    this.revision = 0; // of the text
    this.checked = null; // what was last known
    this.findings = []; // of the text
    this.doubts = []; // of the current verdict
    this.checking = null; // the promise of the check that is running
  }

  // files are the texts that are not those of the library.
  get files() {
    const files = {};
    for (const [name, editor] of this.editors) {
      if (this.shipped.get(name) !== editor.text) files[name] = editor.text;
    }
    return files;
  }

  get edited() { return Object.keys(this.files).length > 0; }

  // open shows a program in the place of what is there.
  async open({ main, files = {}, elect = false }) {
    this.electing = elect ? "shown" : "";
    this.editors.clear();
    byId("renaming").hidden = true;
    byId("editors").replaceChildren();
    this.main = this.shown = main;
    this.names = null;
    if (this.checked) {
      this.found([]);
      byId("counted").textContent = "";
    }
    for (const [name, text] of Object.entries(files)) this.edit(name, text);
    this.revision++;
    await this.show(main);
    if (!(main in files)) this.editors.get(main)?.showRules();
  }

  edit(name, text) {
    const editor = new Editor(name, text, () => this.touch());
    this.editors.set(name, editor);
    byId("editors").append(editor.root);
    return editor;
  }

  // library is the text of a file of the library.
  async library(name) {
    if (!this.shipped.has(name)) {
      const { text } = await this.engine.ask("open", { name });
      this.shipped.set(name, text.replace(/^\uFEFF/, "").replace(/\r\n?/g, "\n"));
    }
    return this.shipped.get(name);
  }

  // show shows a file.
  async show(name) {
    if (!this.editors.has(name)) {
      const main = this.main;
      const text = await this.library(name);
      if (this.main !== main || this.editors.has(name)) return; // another program is there
      this.edit(name, text);
    }
    if (name !== this.shown) byId("renaming").hidden = true;
    this.shown = name;
    for (const [n, e] of this.editors) e.root.hidden = n !== name;
    this.tabs();
    this.check();
    this.changed();
  }

  // select shows a file at the user's request. A file that is no part of the program becomes the main one,
  // so that the diagnostics and the verdict are always about the text in the editor.
  select(name) {
    if (this.isApart(name)) this.makeMain(name);
    return this.show(name);
  }

  // mayChangeMain is true while the running check has yet to find out whether the shown file is included.
  get mayChangeMain() { return this.electing !== "" || this.names === null && this.shown !== this.main; }

  isApart(name) { return this.names !== null && !this.names.includes(name) && this.editors.has(name); }

  makeMain(name) {
    this.electing = "";
    this.main = name;
    this.names = null;
    this.touch();
  }

  // add adds files beside the main one, or replaces those with the same names.
  add(files) {
    const directory = this.main.slice(0, this.main.lastIndexOf("/") + 1);
    for (const [name, text] of Object.entries(files)) {
      this.editors.get(directory + name)?.root.remove();
      this.edit(directory + name, text);
    }
    this.names = null;
    this.revision++;
    return this.show(directory + Object.keys(files)[0]);
  }

  // rename renames the file that is shown. Its new name may be one that another file includes.
  rename(name) {
    const old = this.shown, editor = this.editors.get(old);
    editor.name = old.slice(0, old.lastIndexOf("/") + 1) + name;
    editor.area.setAttribute("aria-label", editor.name);
    this.editors = new Map([...this.editors.values()].map((e) => [e.name, e]));
    this.shipped.delete(editor.name);
    if (this.main === old) this.main = editor.name;
    this.electing = "main";
    this.names = null;
    this.revision++;
    return this.show(editor.name);
  }

  // remove removes the file that is shown.
  remove() {
    this.editors.get(this.shown).root.remove();
    this.editors.delete(this.shown);
    if (this.shown === this.main) [this.main] = this.editors.keys();
    this.names = null;
    this.revision++;
    return this.show(this.main);
  }

  /**
   * Gives some files their earlier texts, and leaves the others as they are.
   * @param {string} main the main file at that time
   * @param {Map<string, string | undefined>} texts undefined for a file that was absent or bundled
   */
  restore(main, texts) {
    for (const [name, text] of texts) {
      this.editors.get(name)?.root.remove();
      this.editors.delete(name);
      if (text !== undefined) this.edit(name, text);
    }
    const exists = (name) => this.editors.has(name) || this.shipped.has(name);
    const wasReplaced = texts.has(main) || !exists(this.main);
    if (wasReplaced) this.main = [main, ...this.editors.keys()].find(exists);
    this.names = null;
    this.revision++;
    return this.show([...texts.keys()].find(exists) ?? this.main);
  }

  touch() {
    this.revision++;
    this.tabs();
    this.check();
    this.changed();
  }

  tabs() {
    const own = [...this.editors.keys()].filter((name) => !this.shipped.has(name)); // first, so that they keep their places
    const names = [...new Set([...own, ...this.names ?? [this.main], ...this.editors.keys()])];
    const files = this.files;
    // A button that is replaced between the press and the release of the mouse loses the click.
    const bar = byId("files");
    if (JSON.stringify(names) !== bar.dataset.names) bar.replaceChildren(...names.map((name) => button(base(name), () => this.select(name))));
    bar.dataset.names = JSON.stringify(names);
    names.forEach((name, i) => {
      const b = bar.children[i];
      b.title = name + (this.shipped.has(name) && !(name in files) ? " (bundled)" : "");
      b.setAttribute("role", "tab");
      b.setAttribute("aria-selected", String(name === this.shown));
      b.classList.toggle("edited", name in files && this.shipped.has(name));
      b.classList.toggle("main-file", name === this.main && names.length > 1);
    });
    byId("make-main").hidden = this.shown === this.main;
    byId("remove").hidden = !own.includes(this.shown) || this.editors.size < 2;
    byId("verify").textContent = this.shown === this.main ? "Verify" : "Verify " + base(this.main);
  }

  project(settings) { return { main: this.main, files: this.files, settings }; }

  // check asks what is wrong, and how the text is coloured: about the last change, where there
  // are several while an answer is awaited.
  check() { this.checking ??= this.checkLatest(); }

  async checkLatest() {
    try {
      for (let asked = null; asked !== this.question();) {
        asked = this.question();
        const { main, shown } = this;
        if (this.electing) {
          const elected = await this.engine.ask("main", this.project({}));
          if (asked !== this.question()) continue;
          const follow = this.electing === "shown" && shown === main;
          this.makeMain(elected);
          if (follow) await this.show(elected);
          continue;
        }
        const answer = await this.engine.ask("check", { ...this.project(settings.words()), show: shown });
        if (main !== this.main || asked !== this.question()) continue;
        if (!this.checked) performance.mark("checked");
        this.checked = answer;
        this.names = answer.sound ? answer.files : [...new Set([...this.names ?? [], ...answer.files])]; // an error can hide an include
        if (this.isApart(shown)) {
          this.makeMain(shown);
          continue;
        }
        this.tabs();
        this.editors.get(shown)?.paint.known(answer.classes, answer.spans);
        settings.known(answer);
        this.found(answer.findings);
        if (answer.sound) this.lint();
      }
    } catch (error) {
      say(error.message);
    } finally {
      this.checking = null;
    }
  }

  // found shows what is wrong.
  found(findings) {
    for (const [name, e] of this.editors) e.paint.mark(findings.filter((f) => f.place && f.place.file === name));
    this.findings = findings;
    this.listFindings();
  }

  // doubt sets the warnings of the current verdict. Some of them only a search can find.
  doubt(warnings) {
    const doubts = warnings.filter((w) => w.severity === "warning").map(({ severity, code, message, hint }) => ({ severity, code, message, hint }));
    if (JSON.stringify(doubts) === JSON.stringify(this.doubts)) return;
    this.doubts = doubts;
    this.listFindings();
  }

  listFindings() {
    list(this, [...this.findings, ...this.doubts.filter(({ code }) => !this.findings.some((f) => f.code === code))]);
  }

  // lint asks what else is odd, where nothing has changed for a while.
  lint = later(600, async () => {
    const asked = this.question();
    try {
      const { findings } = await this.linter().ask("lint", this.project({}));
      if (asked === this.question()) this.found(findings);
    } catch { // a search was cancelled, or the program has changed: it is asked again
    }
  });

  // question is what a check depends on, as a text.
  question() { return JSON.stringify([this.main, this.shown, this.revision, settings.given]); }

  // goTo shows a place.
  async goTo(place) {
    await this.show(place.file);
    this.editors.get(place.file)?.select(place);
  }

  // fix changes the text as a finding proposes.
  async fix({ edits }) {
    await this.show(edits[0].place.file);
    this.editors.get(edits[0].place.file)?.apply(edits);
  }

  // fixHere changes what is wrong at the cursor.
  fixHere() {
    const editor = this.editors.get(this.shown);
    const finding = editor?.at(editor.area.selectionStart).find((f) => f.fixes?.length > 0);
    if (finding) this.fix(finding.fixes[0]);
    else mention("No quick fix at the cursor.");
  }
}

// list shows findings.
const list = (program, findings) => {
  const count = (severity) => findings.filter((f) => f.severity === severity).length;
  const words = [["error", count("error")], ["warning", count("warning")]].filter(([, n]) => n > 0).map(([word, n]) => n + " " + word + (n > 1 ? "s" : ""));
  byId("counted").textContent = words.join(", ") || "no errors, no warnings";
  byId("counted").className = worst(findings);
  const listed = JSON.stringify([program.main, findings]);
  if (byId("findings").listed === listed) return; // so that a click on a fix is not lost
  byId("findings").listed = listed;
  byId("findings").replaceChildren(...findings.map((f) => {
    const item = element("li", undefined, f.severity);
    const go = (place, text) => (place ? button(text, () => program.goTo(place), "place") : element("span", text, "place"));
    const where = (place) => (place ? (place.file === program.main ? "" : base(place.file) + ":") + place.line + ":" + place.column : "");
    item.append(go(f.place, where(f.place) + " " + f.severity + ": " + f.message), element("code", " " + f.code));
    for (const n of f.notes || []) item.append(element("br"), go(n.place, where(n.place) + " note: " + n.message));
    if (f.hint) item.append(element("p", f.hint.replaceAll("`", ""), "hint"));
    for (const fix of f.fixes || []) item.append(button("Fix: " + fix.title.replaceAll("`", ""), () => program.fix(fix), "fix"));
    return item;
  }));
};
