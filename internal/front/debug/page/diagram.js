"use strict";
// The space-time diagram of the current path, and the inspector. Only the visible part is drawn.

let diagram = null; // see layout.js

const ruler = document.createElement("canvas").getContext("2d");
ruler.font = "12px system-ui, sans-serif"; // as for svg text in app.css
const widths = new Map();

/** @param {string} text */
function measure(text) {
  if (!widths.has(text)) widths.set(text, ruler.measureText(text).width);
  return widths.get(text);
}

function drawDiagram() {
  const inFlight = view.nodes.flatMap((n, node) => n.items.flatMap((it, index) => (it.timer ? [] : {
    kind: "flight", type: it.type, node, from: laneOf(it.from), cause: it.cause, index,
    text: `${it.type} from ${it.from} to ${n.name}, in flight`,
  })));
  const path = view.path.map((s) => (s.link ? { ...s, group: tree.has(s.n) ? stepText(s) : "" } : s));
  diagram = layoutDiagram(path, inFlight, measure);
  const box = $("diagram"), lanes = view.nodes.length;
  diagram.gutter = 24 + Math.max(...view.nodes.map((n) => measure(n.name)));
  $("space").style.width = `${diagram.gutter + diagram.width}px`;
  diagram.spacing = Math.max(42, Math.min(130, Math.floor((box.clientHeight - 20) / lanes)));
  diagram.height = 18 + diagram.spacing * lanes;
  $("space").style.height = `${diagram.height}px`;
  const shown = `${view.current} ${box.clientWidth}`;
  if (drawDiagram.shown !== shown) {
    box.scrollLeft = diagram.gutter + diagram.now - 0.6 * box.clientWidth;
    box.scrollTop = laneY(view.path.at(-1)?.node ?? 0) - box.clientHeight / 2;
  }
  drawDiagram.shown = shown;
  paintDiagram();
}

/** @param {number} lane */
const laneY = (lane) => 18 + diagram.spacing * (lane + 0.5);

function paintDiagram() {
  const box = $("diagram"), { gutter, height, now } = diagram;
  const width = box.clientWidth, lo = box.scrollLeft - gutter, hi = lo + width;
  const root = svg("svg", { width, height, viewBox: `${lo} 0 ${width} ${height}`, role: "img", "aria-label": "space-time diagram" });
  if (now < hi && diagram.marks.length > view.path.length) {
    root.append(svg("rect", { class: "pending", x: now, y: 0, width: hi - now, height }), svg("text", { class: "zone", x: now + 8, y: 13 }, "in flight"));
  }
  root.classList.toggle("crowded", diagram.marks.length - view.path.length > 30);
  const line = (kind, lane, x1, x2) => root.append(svg("line", { class: kind, x1, x2, y1: laneY(lane), y2: laneY(lane) }));
  view.nodes.forEach((_, lane) => line("lane", lane, lo, hi));
  for (const o of diagram.outages) if (o.from < hi && o.to > lo) line("outage", o.lane, Math.max(o.from, lo), Math.min(o.to, hi));
  const arrows = svg("g"), labels = svg("g");
  diagram.marks.forEach((mark, k) => {
    const reach = measure(mark.label + mark.effect) / 2 + 10;
    if (mark.x + reach < lo || (mark.sent ?? mark.x) - reach > hi) return;
    const { step } = mark, current = k === view.path.length - 1, groups = [];
    const highlight = (on) => groups.forEach((g) => g.classList.toggle("hover", on));
    for (const [layer, shapes] of [[arrows, arrowShapes(mark)], [labels, markShapes(mark, current)]]) {
      if (shapes.length === 0) continue;
      const g = svg("g", {
        class: `mark ${step.kind}${current ? " here" : ""}${step.firstBad || step.broken || step.witness ? " bad" : ""}`, "data-event": k,
        onclick: () => inspectStep(step), onmouseenter: () => highlight(true), onmouseleave: () => highlight(false),
      }, svg("title", {}, `${step.text} ${step.summary ?? ""}`), ...shapes);
      if (mark.sent !== undefined) g.style.setProperty("--c", colour(view.nodes[step.from].name));
      groups.push(g);
      layer.append(g);
    }
  });
  root.append(arrows, labels, svg("rect", { class: "names", x: lo, y: 0, width: gutter, height }));
  view.nodes.forEach((n, lane) => root.append(
    svg("rect", { x: lo + 6, y: laneY(lane) - 8, width: 5, height: 16, fill: colour(n.name) }),
    svg("text", { class: "lane-name", x: lo + 16, y: laneY(lane) + 4 }, n.name)));
  $("space").replaceChildren(root);
}

/** Draws a message from its sender's lane to its receiver's. @param {Mark} mark */
function arrowShapes({ step, x, lane, sent }) {
  if (sent === undefined) return [];
  const y = laneY(lane), self = step.from === lane;
  const [viaX, viaY] = self ? [(sent + x) / 2, y + 0.7 * diagram.spacing] : [sent, laneY(step.from)];
  const d = `M${sent},${laneY(step.from)} ${self ? `Q${viaX},${viaY} ` : "L"}${x},${y}`;
  const shapes = [svg("path", { class: "msg", d }), svg("path", { class: "hit", d })];
  if (step.kind === "drop") return shapes;
  const degrees = Math.atan2(y - viaY, x - viaX) * 180 / Math.PI;
  return [...shapes, svg("path", { class: "head", d: "M-3,0 l-10,-4 v8 z", transform: `translate(${x} ${y}) rotate(${degrees})` })];
}

// Symbols by kind of step, centered on the origin. The legend in index.html explains them.
const symbols = {
  drop: "M-5,-5 l10,10 m0,-10 l-10,10", crash: "M0,-7 v16 m-5,-11 h10",
  fire: "M0,-5 l5,5 l-5,5 l-5,-5 z", command: "M-4,-4 h8 v8 h-8 z",
  other: "M-3,0 a3,3 0 0 0 6,0 a3,3 0 0 0 -6,0",
};

/** Draws a step's symbol and label. @param {Mark} mark @param {boolean} current */
function markShapes({ step, x, lane, label, effect, sent, count }, current) {
  const text = (y) => svg("text", { class: "label", x, y }, count > 1 ? `${label} ×${count}` : label);
  if (lane < 0) return label ? [svg("line", { class: "links", x1: x, x2: x, y1: 18, y2: diagram.height }), text(13)] : [];
  const y = laneY(lane), d = symbols[step.broken ? "crash" : step.kind] ?? symbols.other;
  const shapes = [svg("path", { class: "symbol", d, transform: `translate(${x} ${y})` })];
  if (step.witness) shapes.push(svg("rect", { class: "witness", x: x - 10, y: y - 7, width: 20, height: 14, rx: 3 }));
  if (current) shapes.push(svg("circle", { class: "ring", cx: x, cy: y, r: 8 }));
  if (count === 0) return shapes;
  // The label is on the far side of the lane, so that the arrow points at it.
  const below = sent !== undefined && step.from < lane;
  if (effect) shapes.push(svg("text", { class: "label effect", x, y: below ? y - 9 : y + 17 }, effect));
  if (label) shapes.push(text(below ? y + 17 : y - 9));
  return shapes;
}

/** @param {Step} step */
function inspectStep(step) {
  if (step.kind === "flight") return inspectItem(step.node, step.index);
  detailEvent(step);
  openDetail();
}

let described = 0; // counts what is shown in the detail: an answer that comes late is not shown

function detail(title, make) {
  described++;
  $("detail").classList.remove("wide");
  fill($("detail-title"), title);
  $("detail-body").replaceChildren(...make());
}

/** @param {boolean} wide Whether the content is a derivation, which needs long lines. */
function openDetail(wide = false) {
  $("detail").hidden = false;
  $("detail").classList.toggle("wide", wide);
}

function closeDetail() {
  $("detail").hidden = true;
  $("detail").classList.remove("full");
}

// pretty is JSON to read: what is short is on one line.
function pretty(v, margin = "") {
  const short = JSON.stringify(v);
  if (short.length + margin.length <= 34 || isScalar(v)) return short;
  const inner = `${margin}  `;
  const list = Array.isArray(v) ? v.map((x) => inner + pretty(x, inner)) : Object.entries(v).map(([k, x]) => `${inner}${JSON.stringify(k)}: ${pretty(x, inner)}`);
  const [open, close] = Array.isArray(v) ? "[]" : "{}";
  return list.length ? `${open}\n${list.join(",\n")}\n${margin}${close}` : open + close;
}

const known = new Map(); // by state: body and what the node showed then

async function detailEvent(e) {
  const show = (more) => detail(`${stepNumber(e)}. ${stepText(e)}`, () => {
    const parts = [];
    if (e.bad) parts.push(el("p", { class: "broken" }, `violation: ${e.bad}`));
    if (e.broken && e.broken !== e.bad) parts.push(el("p", { class: "broken" }, e.broken));
    if (e.differs) parts.push(el("h2", {}, `another result than before (${e.differs.what})`), bothResults(e.differs));
    for (const note of stepNotes(e)) parts.push(el("p", {}, note));
    if (more && more.body !== undefined) parts.push(el("h2", {}, "body"), el("pre", {}, pretty(more.body)));
    if (more && more.after !== undefined) parts.push(el("h2", {}, `${view.nodes[e.node].name} after this event`), el("pre", {}, pretty(more.after)));
    if (e.n !== view.current) parts.unshift(el("button", { onclick: () => travel(e.n) }, "Go to this step"));
    return parts;
  });
  show(known.get(e.n));
  if (known.has(e.n)) return;
  const mine = described;
  const response = await fetch(`event?state=${e.n}`);
  if (!response.ok) return;
  if (known.size > 1000) known.clear();
  known.set(e.n, parseJSON(await response.text()));
  if (mine === described) show(known.get(e.n));
}

$("diagram").addEventListener("scroll", () => view && diagram && paintDiagram());
new ResizeObserver(() => view && requestAnimationFrame(drawDiagram)).observe($("diagram"));
