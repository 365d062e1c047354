"use strict";
// The page of molly debug. All state lives in the server: this draws the view that it gives, and asks for actions.
// What nodes say is text: nothing here makes markup of it.

let view = null;
let selected = { node: 0, item: 0 }; // what the keys act on
let opened = new Set(); // paths of states that are folded out
let problem = ""; // what was wrong with the last request: it stays until one succeeds
let restoring = false; // the focus comes back to where it was

const $ = (id) => document.getElementById(id);
const colours = ["#0072b2", "#c77400", "#009e73", "#c0609a", "#8a63c9", "#3a9bd0", "#8f8a00", "#8c564b", "#5d8a00", "#e15759", "#4d5d6c", "#00a0a0"];
const laneOf = (name) => view.nodes.findIndex((n) => n.name === name);
const colour = (name) => colours[laneOf(name) % colours.length];

/**
 * Parses JSON, keeping the source of integers that a double would round.
 * JSON.stringify writes them back unchanged.
 * @param {string} text
 */
function parseJSON(text) {
  if (!/\d{16}/.test(text)) return JSON.parse(text);
  return JSON.parse(text, (_, value, context) => {
    if (typeof value !== "number" || Math.abs(value) <= Number.MAX_SAFE_INTEGER) return value;
    if (JSON.rawJSON) return JSON.rawJSON(context.source);
    problem = "this browser rounds integers above 2^53: update it to see exact values";
    return value;
  });
}

/** @param {unknown} v */
const isScalar = (v) => v === null || typeof v !== "object" || Boolean(JSON.isRawJSON?.(v));

/** Formats JSON with spaces, so that lines wrap between values. @param {unknown} v */
function inline(v) {
  if (isScalar(v)) return JSON.stringify(v);
  if (Array.isArray(v)) return `[${v.map(inline).join(", ")}]`;
  return `{${Object.entries(v).map(([k, x]) => `${k}:\u00a0${inline(x)}`).join(", ")}}`;
}

/**
 * Escapes the invisible characters that change the direction of the text after them, as JSON would.
 * @param {string} text
 */
const showControls = (text) => text.replace(/\p{Bidi_Control}/gu, (c) => `\\u${c.charCodeAt(0).toString(16).padStart(4, "0")}`);

const rightToLeft = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u;
const stringOrPhrase = new RegExp(String.raw`("(?:\\.|[^"\\\n])*"|${rightToLeft.source}+(?: +${rightToLeft.source}+)*)`, "u");

/**
 * Prepares children for display. A browser reverses a sequence of right-to-left values together with its
 * commas, so each of them gets an element that isolates it.
 * @param {unknown[]} children
 * @param {() => Element} create Returns an empty inline element.
 */
const inLogicalOrder = (children, create) => children.flatMap((child) => {
  if (typeof child !== "string") return [child];
  const text = showControls(child);
  if (!rightToLeft.test(text)) return [text];
  return text.split(stringOrPhrase).map((part) => {
    if (!rightToLeft.test(part)) return part;
    const isolated = create();
    isolated.classList.add("isolated");
    isolated.textContent = part;
    return isolated;
  });
});

/** Replaces the content of an element. Use it for any text that a node can supply. @param {Element} e @param {...unknown} children */
const fill = (e, ...children) => e.replaceChildren(...inLogicalOrder(children, () => document.createElement("span")));

function el(tag, attributes = {}, ...children) {
  const e = document.createElement(tag);
  for (const [k, v] of Object.entries(attributes)) {
    if (k === "onclick") e.addEventListener("click", v);
    else if (k === "style") for (const [p, x] of Object.entries(v)) e.style.setProperty(p, x);
    else if (v !== false && v !== undefined && v !== null) e.setAttribute(k, v === true ? "" : v);
  }
  fill(e, ...children.filter((c) => c !== null && c !== undefined));
  return e;
}

function svg(tag, attributes = {}, ...children) {
  const e = document.createElementNS("http://www.w3.org/2000/svg", tag);
  for (const [k, v] of Object.entries(attributes)) {
    if (k.startsWith("on")) e.addEventListener(k.slice(2), v);
    else e.setAttribute(k, v);
  }
  e.append(...inLogicalOrder(children, () => svg("tspan")));
  return e;
}

let working = 0; // requests whose result is not shown yet: keys wait for it

// post asks the server for something, and says what is wrong with it. A body that is a text is JSON already.
async function post(what, body = {}) {
  problem = "";
  working++;
  let shown, seconds = 0;
  const waiting = setInterval(() => say(`waiting for a response: ${++seconds} s`), 1000);
  try {
    const response = await fetch(what, { method: "POST", headers: { "Content-Type": "application/json" }, body: typeof body === "string" ? body : JSON.stringify(body) }).catch(() => null);
    const answer = response === null ? { error: silent } : response.ok ? await response.json() : { error: `${what}: ${await response.text()}` };
    if (answer.error && !sending) problem = answer.error; // a dialog shows its own error
    if (!["why", "rules", "save"].includes(what)) shown = refresh();
    return answer;
  } finally {
    clearInterval(waiting);
    drawMessage();
    const done = () => setTimeout(() => { // after whoever has asked has seen the answer
      working--;
      typeAhead();
    });
    Promise.resolve(shown).then(done, done);
  }
}

// say shows a text in the header, below the violation if there is one.
function say(text, bad) {
  const violation = view?.violation && !view.search ? `violation: ${view.violation}` : "";
  fill($("message"), [violation, text].filter(Boolean).join("\n"));
  $("message").className = bad || violation ? "bad" : "";
}

function drawMessage() {
  if (view?.search) say(`searching for ${view.search.condition}: ${counted(view.search.executions, "execution")}, depth ${view.search.depth}`);
  else say(problem || view?.message, Boolean(problem));
}

/** Names the code that is older than its files. */
function drawOutdated() {
  const nodes = view.nodes.filter((n) => n.changed);
  const files = [...new Set(nodes.map((n) => n.changed))].join(", "), names = nodes.map((n) => n.name).join(", ");
  const notices = [];
  if (view.changed) notices.push(`${view.changed} has changed, but all steps use its old text. To load it, start the debugger again.`);
  if (nodes.length === 1) notices.push(`The process of ${names} is older than ${files}, so its results may come from the old code.`);
  if (nodes.length > 1) notices.push(`The processes of ${names} are older than ${files}, so their results may come from the old code.`);
  $("outdated").hidden = notices.length === 0;
  $("outdated").lastChild.hidden = nodes.length === 0;
  fill($("outdated").firstChild, notices.join(" "));
}

// refresh gets what is new, one request at a time, and has ended when it is shown.
let renewing = null, again = false;
function refresh() {
  if (renewing) again = true;
  else renewing = renew();
  return renewing;
}

async function renew() {
  try {
    do {
      again = false;
      const states = view ? view.states : [];
      const response = await fetch(`view?since=${states.length}`).catch(() => null);
      if (response === null || !response.ok) break;
      const next = parseJSON(await response.text());
      states.length = next.since;
      for (const s of next.states) {
        s.lastBad = s.bad ?? states[s.parent]?.lastBad;
        s.firstBad = s.lastBad !== states[s.parent]?.lastBad;
        // A spec's crash reaches a Dedalus node as a command.
        const crash = next.explains && s.kind === "command" && s.type === "crash";
        states.push(crash ? { ...s, kind: "crash", type: "" } : s);
      }
      next.states = states;
      next.path = [];
      for (let n = next.current; n > 0; n = states[n].parent) next.path.push(states[n]);
      next.path.reverse();
      view = next;
      draw();
    } while (again);
  } finally {
    renewing = null;
  }
}

/** @param {string} text @param {string} other */
const marked = (text, other) => el("dd", {},
  ...markChanges(text, other).map((part) => (typeof part === "string" ? part : el("mark", {}, part.textContent))));

/** Lists both results of a step, and marks their differences. @param {{before: string, now: string}} d */
const bothResults = (d) => el("dl", {}, el("dt", {}, "before"), marked(d.before, d.now), el("dt", {}, "now"), marked(d.now, d.before));

/** Reports a step that the last request repeated with another result. */
function drawDifference() {
  const d = view.differs;
  $("differs").hidden = !d;
  if (!d) return;
  const reason = view.reloads ? "The code has changed, or a node is not deterministic." : "A node is not deterministic.";
  $("differs").replaceChildren(
    el("p", {}, el("b", {}, `Step ${d.step} has another result than before (${d.what}).`), ` ${reason} The history has both results. `,
      view.reloads ? el("button", { onclick: () => post("reload") }, "Restart all nodes and keep the path") : null),
    bothResults(d));
}

// draw draws everything.
function draw() {
  document.title = `${view.title}: molly debug`;
  $("title").textContent = view.title;
  drawMessage();
  document.body.classList.toggle("recorded", Boolean(view.recorded));
  drawOutdated();
  drawDifference();
  $("reload").hidden = !view.reloads;
  $("why").hidden = !view.explains;
  $("cancel").hidden = !view.search;
  $("heal").hidden = view.cuts.length === 0;
  $("heal").textContent = `Heal links (${view.cuts.length} cut)`;
  $("breaks").replaceChildren(...view.breaks.map((text) => el("li", {}, `stop at ${text} `, el("button", { title: "remove", onclick: () => post("break", { condition: text }) }, "remove"))));
  $("kinds").replaceChildren(...(view.commands || []).map((kind) => el("option", { value: kind })));
  drawNodes();
  drawTree();
  drawDiagram();
  if (draw.at !== view.current) {
    if (view.path.length) detailEvent(view.path.at(-1));
    else closeDetail();
  }
  draw.at = view.current;
}
