// One execution: its picture, and its tuples at one time.
const execution = {
  search: null,
  time: 1,
  more: new Map(), // how many rows more are asked for, by the name of a table

  get run() { return this.search.result?.run ?? null; },
  get ran() { return this.run?.ran ?? null; },

  begin(search) {
    this.search = search;
    this.filters = new viewer.Filters(byId("filters"), () => this.go(this.time));
    byId("time").oninput = () => this.go(Number(byId("time").value));
    byId("earlier").onclick = () => this.go(this.time - 1);
    byId("later").onclick = () => this.go(this.time + 1);
    const tabs = [...document.querySelectorAll("#views [role=tab]")];
    tabs.forEach((tab, i) => {
      tab.onclick = () => this.view(tab.id.slice("tab-".length));
      tab.onkeydown = (event) => {
        const by = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
        if (by) {
          const next = tabs[(i + by + tabs.length) % tabs.length];
          next.click();
          next.focus();
        }
      };
    });
    byId("save").onclick = () => {
      const image = byId("view-" + this.viewed).querySelector("svg");
      if (image) download(base(this.search.result.project.main).replace(/\.ded$/, "") + "-" + this.viewed + ".svg", this.clean(image), "image/svg+xml");
    };
  },

  // offerSave enables Save for a figure, unless it is out of date: its file would have the name of the new program.
  offerSave() {
    byId("save").disabled = !this.ran || !this.search.current || !byId("view-" + this.viewed).querySelector("svg");
  },

  // clean is a picture as the engine made it.
  clean(image) {
    const copy = image.cloneNode(true);
    copy.removeAttribute("style");
    for (const item of copy.querySelectorAll(".filtered")) item.setAttribute("opacity", "0.12");
    return new XMLSerializer().serializeToString(copy);
  },

  // remember stores the view in the URL's query. The fragment holds a shared program.
  remember() {
    if (!this.ran) return;
    const view = { execution: this.run.number, tab: this.viewed, time: this.time };
    if (this.viewed === "why" && this.run.goals.length > 0) view.goal = this.run.goals.at(-1);
    if (byId("full").checked) view.derivations = "all";
    viewer.replaceURL("?" + this.filters.query(view) + location.hash);
  },

  // forget drops the view, because another program is opened.
  forget() {
    this.filters.restore(new URLSearchParams());
    viewer.replaceURL(location.pathname + location.hash);
  },

  // restore shows a remembered view of the current execution.
  async restore(view) {
    if (!this.ran) return;
    this.filters.restore(view);
    this.offerFilters();
    byId("full").checked = view.get("derivations") === "all";
    if (["diagram", "lineage", "why"].includes(view.get("tab"))) this.view(view.get("tab"));
    this.go(Number.parseInt(view.get("time"), 10) || 1);
    if (view.has("goal")) await why.ask(view.get("goal"));
  },

  offerFilters() { this.filters.offer(this.ran.nodes, this.ran.relations.map((r) => r.name)); },

  // show shows the run of the result, or nothing.
  show() {
    const { ran } = this;
    const place = byId("ran");
    byId("shown").style.minHeight = ran || !this.search.result ? "" : byId("shown").offsetHeight + "px"; // the page must not jump
    place.hidden = !ran;
    why.clear();
    if (!ran) {
      for (const id of ["view-diagram", "view-lineage", "kept", "violated", "cause", "happened", "tables"]) byId(id).replaceChildren();
      return;
    }
    byId("happened").replaceChildren(...(ran.words.length > 0 ? ran.words : ["no faults"]).map((text) => element("li", text)));
    byId("kept").textContent = ran.holds ? (ran.vacuous ? "The invariant holds vacuously." : "The invariant holds.") : "Violated:";
    byId("kept").className = ran.holds ? "good" : "bad";
    byId("violated").replaceChildren(...ran.violated.map(({ text, goal }, i) => {
      const item = element("li", text + " ");
      item.append(button("why", () => why.ask(goal)));
      if (i === 0 && ran.conflict) item.append("\n" + ran.conflict);
      return item;
    }));
    byId("caused").hidden = !ran.cause;
    showOutput(byId("cause"), ran.cause);
    this.offerFilters();
    byId("thinned").hidden = !ran.thinned;
    picture(byId("view-diagram"), ran.diagram, "space-time diagram");
    if (ran.lineage) picture(byId("view-lineage"), ran.lineage, "lineage");
    else byId("view-lineage").replaceChildren(element("p", "No lineage to show: post is empty and the run has no violation."));
    this.view("diagram");
    byId("time").max = ran.eot;
    this.go(Math.min(this.time, ran.eot));
  },

  view(name) {
    this.viewed = name;
    for (const v of ["diagram", "lineage", "why"]) {
      byId("view-" + v).hidden = v !== name;
      byId("tab-" + v).setAttribute("aria-selected", String(v === name));
      byId("tab-" + v).tabIndex = v === name ? 0 : -1;
    }
    this.offerSave();
    centre(name === "why" ? byId("why-picture") : byId("view-" + name));
    this.filters.apply(byId("views"));
    this.remember();
  },

  // go shows the tuples at a time, and marks it in the diagram.
  go(time) {
    if (!this.ran) return;
    this.time = Math.min(Math.max(time, 1), this.ran.eot);
    byId("time").value = this.time;
    byId("now").textContent = this.time;
    for (const line of document.querySelectorAll("#view-diagram .time")) line.classList.toggle("now", Number(line.dataset.time) === this.time);
    this.tables();
    this.filters.apply(byId("views"));
    this.remember();
  },

  // tables shows what holds, with what is new and what is gone; the relations that change first.
  tables() {
    const groups = { changing: [], steady: [], empty: [] };
    for (const relation of this.ran.relations) {
      if (this.filters.hidden.relation.has(relation.name)) continue;
      const rows = [];
      let changes = 0;
      for (const row of relation.rows) {
        const is = holds(row, this.time);
        const was = holds(row, this.time - 1);
        if (!is && !was || !this.filters.showsTuple(relation.name, row.tuple)) continue;
        if (is !== was) changes++;
        rows.push({ ...row, kind: is ? (was ? "" : "new") : "gone" });
      }
      if (rows.length === 0) groups.empty.push(relation.name);
      else groups[changes > 0 ? "changing" : "steady"].push(this.table(relation, rows));
    }
    const empty = groups.empty.length > 0 ? [element("p", "empty at this time: " + groups.empty.join(", "), "empty")] : [];
    byId("tables").replaceChildren(...groups.changing, ...groups.steady, ...empty);
  },

  table({ name, columns }, rows) {
    const more = this.more.get(name) || 0;
    const shown = rows.slice(0, 12 + more);
    const table = element("table");
    table.append(element("caption", columns ? `${name}(${columns.join(", ")})` : name));
    for (const { tuple, goal, kind } of shown) {
      const time = kind === "gone" ? this.time - 1 : this.time;
      const row = table.insertRow();
      row.className = kind;
      row.append(element("td", { new: "+", gone: "−", "": "" }[kind]));
      const ask = button(tuple === "" ? "( )" : tuple, () => why.ask(goal + "@" + (kind === "gone" ? this.time : time)));
      ask.title = kind === "gone" ? "why it no longer holds" : "why it holds";
      row.insertCell().append(ask);
    }
    if (shown.length < rows.length) {
      const row = table.insertRow();
      row.append(element("td", "…"));
      row.insertCell().append(button(rows.length - shown.length + " more", () => { this.more.set(name, more + 200); this.tables(); }));
    }
    return table;
  },
};

// holds reports whether a tuple holds at a time.
const holds = ({ times }, time) => {
  for (let i = 0; i < times.length; i += 2) {
    if (times[i] <= time && time <= times[i + 1]) return true;
  }
  return false;
};
