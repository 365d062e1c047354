"use strict";
// The history as a tree with one step in each row. The middle of each other branch is folded.

let tree = new Map(); // see buildTree
let sliced = false; // the server marks the steps that a violation depends on
const visited = new Map(); // by state: the child on the current branch
const PAGE = 100; // steps listed on each side of the current one

/** @param {number} state */
const travel = (state) => post("travel", { state });

/** @param {number} state */
const successor = (state) => visited.get(state);

/** Returns the current branch, including the steps after the current state. */
function branch() {
  const steps = [view.states[0], ...view.path.filter((s) => tree.has(s.n))];
  for (let n = successor(view.current); n !== undefined; n = successor(n)) steps.push(view.states[n]);
  return steps;
}

/** Returns the number that traces and the command line give a step. @param {Step} s */
const stepNumber = (s) => (s.depth > 0 ? String(s.depth - 1) : "");

/** Names the group of cuts or heals that ends with a state, if there is one. @param {Step} s */
const groupText = (s) => (tree.get(s.n)?.links.length > 1 ? describeLinks(tree.get(s.n)) : undefined);

/** @param {Step} s */
const stepText = (s) => groupText(s) ?? (view.recorded || s.kind === "crash" ? s.text.replace(": command ", ": ") : s.text);

/** @param {Step} s */
const stepNotes = (s) => [...(s.ops ?? []), ...(s.notes ?? []), ...(s.gained ? [`+ ${s.gained.join(", ")}`] : [])];

/** Draws the lines of the tree that pass a row. @param {Row} row @param {number} pitch */
function rails({ vertex, count, column, forks }, pitch) {
  const x = (c) => 8 + c * pitch, y = 10;
  const shapes = svg("svg", { class: "rails", width: x(column) + 7, "aria-hidden": true });
  const line = (c, y1, y2) => shapes.append(svg("line", { x1: x(c), x2: x(c), y1, y2 }));
  for (let c = 0; c < column; c++) line(c, 0, "100%");
  if (forks) shapes.append(svg("path", { d: `M${x(column - 1)},0 q0,${y} ${pitch},${y}` }));
  else if (vertex.parent) line(column, 0, y);
  if (vertex.children.length > 0) line(column, y, "100%");
  if (count === 1) shapes.append(svg("circle", { cx: x(column), cy: y, r: 3.5 }));
  return shapes;
}

/** @param {Step} s */
function stepLines(s) {
  const line = (kind, text) => (text ? el("span", { class: kind }, text) : null);
  return [line("clock", s.clock && (view.explains ? `@${s.clock}` : s.clock)), stepText(s), line("tag", view.names[s.n]),
    line("tag", s.stop && "breakpoint"), line("tag", s.witness && "witness"), line("tag", s.differs && "differs"), line("body", s.summary),
    ...stepNotes(s).map((note) => line("body", note)), line("broken", s.failure || (s.firstBad && s.bad.split("\n")[0]))];
}

/**
 * @param {Row} row
 * @param {boolean} onBranch
 * @param {number} pitch The distance between two columns, or 0 for a plain list.
 */
function stepRow(row, onBranch, pitch) {
  const s = row.vertex.state, folded = row.count > 1;
  const classes = {
    step: true, other: !onBranch, ahead: onBranch && s.depth > view.path.length, witness: s.witness,
    fault: !folded && ["drop", "duplicate", "crash", "cut"].includes(s.kind),
    unrelated: sliced && !s.witness && !s.related,
  };
  return el("li", {},
    el("button", {
      class: Object.keys(classes).filter((name) => classes[name]).join(" "), tabindex: "-1",
      "data-state": s.n, "aria-current": s.n === view.current && "step", onclick: () => travel(s.n),
      title: !folded && groupText(s) && row.vertex.links.map((link) => link.join(" → ")).join(", "),
      style: {
        "--c": folded || affectsNetwork(s) ? "transparent" : colour(view.nodes[s.node].name),
        "padding-left": `${12 + row.column * pitch}px`,
      },
    }, pitch > 0 ? rails(row, pitch) : null, el("span", { class: "number" }, folded ? "" : stepNumber(s)),
    el("span", { class: "what" }, ...(folded ? [`… ${row.count} steps`] : stepLines(s)))));
}

/** @param {Step} s */
const searchText = (s) => [s.text, groupText(s), s.summary, s.bad, view.names[s.n], ...stepNotes(s),
  s.witness && "witness related", s.related && "related"].join(" ").toLowerCase();

/**
 * Lists the tree, or the steps of all branches that match the filter.
 * @param {number} state The state to scroll to.
 */
function listSteps(state) {
  const words = $("filter").value.toLowerCase().split(/\s+/).filter(Boolean);
  const current = new Set(branch());
  const matches = (s) => words.every((word) => searchText(s).includes(word));
  const all = layoutTree(tree.get(0), (s) => words.length === 0 && !current.has(s) && !view.names[s.n] && !s.firstBad && !s.differs);
  const listed = (row) => words.length === 0 || matches(row.vertex.state);
  const steps = all.filter(listed), target = all.findIndex((row) => row.vertex.state.n === state);
  const at = Math.max(0, all.slice(0, target + 1).filter(listed).length - 1);
  const first = Math.max(0, at - PAGE), end = Math.min(steps.length, at + PAGE);
  const page = steps.slice(first, end);
  const pitch = words.length > 0 ? 0 : Math.min(14, 84 / Math.max(1, ...page.map((row) => row.column)));
  const rows = page.map((row) => stepRow(row, current.has(row.vertex.state), pitch));
  const more = (text, row) => el("li", {}, el("button", { class: "fork", onclick: () => listSteps(row.vertex.state.n) }, text));
  $("tree").classList.toggle("filtered", words.length > 0);
  $("tree").replaceChildren(...rows);
  if (first > 0) $("tree").prepend(more(`Show earlier steps (${first})`, steps[first]));
  if (end < steps.length) $("tree").append(more(`Show later steps (${steps.length - end})`, steps[end]));
  if (rows.length === 0) $("tree").append(el("li", { class: "empty" }, "No step matches."));
  for (const row of [rows[at - first + 1], rows[at - first]]) row?.scrollIntoView({ block: "nearest" });
}

function drawTree() {
  const stops = new Set([view.current, ...(view.stops ?? [])]);
  tree = buildTree(view.states, (s) => stops.has(s.n) || s.n in view.names || s.firstBad);
  sliced = view.states.some((s) => s.witness || s.related);
  $("legend-witness").hidden = !view.states.some((s) => s.witness);
  visited.clear();
  for (let v = tree.get(view.tip); v.parent; v = v.parent) visited.set(v.parent.state.n, v.state.n);
  $("first").disabled = $("back").disabled = view.current === 0;
  $("last").disabled = $("forward").disabled = successor(view.current) === undefined;
  listSteps(view.current);
}

const back = () => view.current > 0 && travel(tree.get(view.current).parent.state.n);
const forward = () => successor(view.current) !== undefined && travel(successor(view.current));
const toStart = () => travel(view.current > view.begun ? view.begun : 0);
const toEnd = () => travel(branch().at(-1).n);

// across goes to the state of the same depth on the branch before or after this one.
async function across(by) {
  const { depth } = tree.get(view.current);
  const row = [...tree.values()].filter((v) => v.depth === depth).map((v) => v.state.n);
  const next = row[row.indexOf(view.current) + by];
  if (next !== undefined) await post("travel", { state: next });
}

const nameState = () => askText("state name", view.names[view.current] || "", (name) => post("name", { state: view.current, name }));

const goTo = () => askText("go to (state name or step number)", "", (text) => {
  const named = Object.entries(view.names).find(([, name]) => name === text);
  if (named) return travel(Number(named[0]));
  if (!/^\d+$/.test(text)) return { error: `no state is named ${text}` };
  let step = branch().at(-1);
  while (step.depth > Number(text) + 1) step = view.states[step.parent];
  return step.depth > Number(text) ? travel(step.n) : { error: `this branch has no step ${text}` };
});

$("filter").addEventListener("input", () => view && listSteps(view.current));
