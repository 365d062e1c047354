"use strict";

// The parts of an execution's view that the HTML report and the playground share.
(() => {
  /** @typedef {"node" | "relation"} Kind */

  /** @type {Kind[]} */
  const kinds = ["node", "relation"];

  /** Filters fade nodes and relations in diagrams, and remove them from tables. */
  class Filters {
    /**
     * @param {HTMLElement} place a details element for the checkboxes
     * @param {() => void} changed
     */
    constructor(place, changed) {
      this.place = place;
      this.changed = changed;
      /** @type {Record<Kind, string[]>} */
      this.names = { node: [], relation: [] };
      /** @type {Record<Kind, Set<string>>} */
      this.hidden = { node: new Set(), relation: new Set() };
      this.summary = document.createElement("summary");
    }

    /**
     * Shows a checkbox for each name.
     * @param {string[]} nodes
     * @param {string[]} relations
     */
    offer(nodes, relations) {
      this.names = { node: nodes, relation: relations };
      this.place.replaceChildren(this.summary, ...kinds.map((kind) => this.fieldset(kind)));
      this.summarize();
    }

    /** @param {Kind} kind */
    fieldset(kind) {
      const set = document.createElement("fieldset");
      set.name = kind;
      set.appendChild(document.createElement("legend")).textContent = kind === "node" ? "Nodes" : "Relations";
      /** @type {HTMLInputElement[]} */
      const boxes = [];
      const update = () => {
        this.hidden[kind] = new Set(boxes.filter((box) => !box.checked).map((box) => box.value));
        this.summarize();
        this.changed();
      };
      for (const text of ["all", "none"]) {
        const button = set.appendChild(document.createElement("button"));
        button.type = "button";
        button.textContent = text;
        button.onclick = () => {
          for (const box of boxes) box.checked = text === "all";
          update();
        };
      }
      for (const name of this.names[kind]) {
        const box = document.createElement("input");
        box.type = "checkbox";
        box.value = name;
        box.checked = !this.hidden[kind].has(name);
        box.onchange = update;
        boxes.push(box);
        set.appendChild(document.createElement("label")).append(box, " " + name);
      }
      return set;
    }

    summarize() {
      const count = kinds.flatMap((kind) => this.names[kind].filter((name) => this.hidden[kind].has(name))).length;
      this.summary.textContent = "Filter nodes and relations" + (count > 0 ? ` (${count} hidden)` : "");
    }

    /**
     * Reports whether a table shows a tuple, whose first column may name its node.
     * @param {string} relation
     * @param {string} columns
     */
    showsTuple(relation, columns) {
      const located = (/** @type {string} */ node) => (columns + ",").startsWith(JSON.stringify(node) + ",");
      return !this.hidden.relation.has(relation) && ![...this.hidden.node].some(located);
    }

    /**
     * Fades the items of a diagram that are at a hidden node or mention only hidden relations.
     * @param {Element} diagram
     */
    apply(diagram) {
      for (const item of diagram.querySelectorAll("g")) {
        const { node, from, to, sender, receiver } = item.dataset;
        const isEdge = item.classList.contains("edge"); // its ends are boxes, not nodes
        const places = [node, from, to, sender, receiver];
        const atHiddenNode = !isEdge && places.some((name) => name !== undefined && this.hidden.node.has(name));
        const relations = this.relationsOf(item);
        const hidden = relations.length > 0 && relations.every((name) => this.hidden.relation.has(name));
        item.classList.toggle("filtered", atHiddenNode || hidden);
      }
    }

    /** @param {Element} item */
    relationsOf(item) {
      if (item.matches(".title, .key, .time, .time-axis, .node, .life, .outage, .pause, .fold")) return [];
      const text = [...item.querySelectorAll("title, text")].map((part) => part.textContent).join(" ");
      const words = text.replace(/"(?:[^"\\]|\\.)*"/g, "").replace(/\([^()]*\)/g, " ").match(/[\p{L}_][\p{L}\d_.?]*/gu) ?? [];
      return this.names.relation.filter((name) => words.some((word) => word === name));
    }

    /**
     * Returns the query that stores a view and the filters.
     * @param {Record<string, string>} view
     */
    query(view) {
      const query = new URLSearchParams(view);
      for (const kind of kinds) {
        for (const name of this.hidden[kind]) query.append("hide-" + kind, name);
      }
      return query.toString();
    }

    /** @param {URLSearchParams} query */
    restore(query) {
      for (const kind of kinds) this.hidden[kind] = new Set(query.getAll("hide-" + kind));
    }
  }

  /**
   * Changes the URL without a new history entry. Browsers limit how often that may happen, and a
   * view that is not stored is no error.
   * @param {string} url
   */
  const replaceURL = (url) => {
    try {
      history.replaceState(null, "", url);
    } catch (error) {
      if (!(error instanceof DOMException)) throw error;
    }
  };

  /**
   * Shows terminal output. Long lines wrap below their indentation, except the rows of a diagram.
   * @param {HTMLElement} place
   * @param {string} text
   */
  const showOutput = (place, text) => {
    place.replaceChildren();
    let diagram = false;
    for (const line of text.match(/[^\n]*\n|[^\n]+/g) ?? []) {
      diagram = /^ *time {2}/.test(line) && !/^ *time +\d/.test(line) || diagram && /^[ \d⋮]{4}/.test(line) && /[│╎●†┼]/.test(line);
      const row = place.appendChild(document.createElement("span"));
      // The head of a line is its indentation, and its time and node or its label.
      const head = /^[ │├└─]*(@\d+ +\S+ +|(times? +[\d–]+|at (\d+|end)) {2,}(\S+ {2,})?|[A-Z][a-z]+( [a-z]+)? {2,})?([✗!] )?/;
      const indent = head.exec(line)?.[0].length ?? 0;
      row.textContent = line;
      row.className = diagram ? "" : "wrapped";
      row.style.setProperty("--indent", Math.min(40, indent + 2) + "ch");
    }
  };

  Object.assign(globalThis, { viewer: { Filters, replaceURL, showOutput } });
})();
