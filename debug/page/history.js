"use strict";
// The history as a list of the current branch's steps, with links to the branches that leave it.

let tree = { states: 0, columns: 0, column: [], rows: [], children: [] }; // grows with view.states
const visited = new Map(); // by state: the child on the most recently visited branch
const PAGE = 100; // steps listed on each side of the current one

// layTree gives new states their columns. A column is never given twice, so what is laid stays.
function layTree() {
  for (let n = tree.states; n < view.states.length; n++) {
    const s = view.states[n];
    tree.children.push([]);
    if (s.parent >= 0) {
      const siblings = tree.children[s.parent];
      tree.column.push(siblings.length === 0 ? tree.column[s.parent] : ++tree.columns);
      siblings.push(n);
    } else tree.column.push(0);
    (tree.rows[s.depth] = tree.rows[s.depth] || []).push(n);
  }
  tree.states = view.states.length;
}

/** @param {number} state */
const travel = (state) => post("travel", { state });

/** @param {number} state */
const successor = (state) => visited.get(state) ?? tree.children[state].at(-1);

/** Returns the current branch, including the steps after the current state. */
function branch() {
  const steps = [view.states[0], ...view.path];
  for (let n = successor(view.current); n !== undefined; n = successor(n)) steps.push(view.states[n]);
  return steps;
}

/** Returns the number that traces and the command line give a step. @param {Step} s */
const stepNumber = (s) => (s.depth > 0 ? String(s.depth - 1) : "");

/** @param {Step} s */
const stepText = (s) => (view.recorded || s.kind === "crash" ? s.text.replace(": command ", ": ") : s.text);

/** @param {Step} s */
const stepNotes = (s) => [...(s.ops ?? []), ...(s.notes ?? []), ...(s.gained ? [`+ ${s.gained.join(", ")}`] : [])];

/** @param {Step} s */
function stepRow(s) {
  const line = (kind, text) => (text ? el("span", { class: kind }, text) : null);
  const fault = ["drop", "duplicate", "crash", "cut"].includes(s.kind);
  const others = (tree.children[s.parent] ?? []).filter((n) => n !== s.n);
  return el("li", {},
    el("button", {
      class: `step${s.depth > view.path.length ? " ahead" : ""}${fault ? " fault" : ""}`, tabindex: "-1",
      "data-state": s.n, "aria-current": s.n === view.current && "step", onclick: () => travel(s.n),
      style: { "--c": affectsNetwork(s) ? "transparent" : colour(view.nodes[s.node].name) },
    }, el("span", { class: "number" }, stepNumber(s)), el("span", { class: "what" },
      line("clock", s.clock && (view.explains ? `@${s.clock}` : s.clock)), stepText(s), line("tag", view.names[s.n]),
      line("tag", s.stop && "breakpoint"), line("body", s.summary), ...stepNotes(s).map((note) => line("body", note)),
      line("broken", s.broken || s.firstBad && s.bad.split("\n")[0]))),
    ...others.map((n) => el("button", { class: "fork", "data-state": n, tabindex: "-1", onclick: () => travel(n) },
      `↳ other branch: ${stepNumber(s)}. ${stepText(view.states[n])}`)));
}

/** Lists the steps that match the filter. @param {number} depth The step to scroll to. */
function listSteps(depth) {
  const words = $("filter").value.toLowerCase().split(/\s+/).filter(Boolean);
  const steps = branch().filter((s) => words.every((word) =>
    [s.text, s.summary, s.bad, view.names[s.n], ...stepNotes(s)].join(" ").toLowerCase().includes(word)));
  const at = Math.max(0, steps.findLastIndex((s) => s.depth <= depth));
  const first = Math.max(0, at - PAGE), end = Math.min(steps.length, at + PAGE);
  const rows = steps.slice(first, end).map(stepRow);
  const more = (text, s) => el("li", {}, el("button", { class: "fork", onclick: () => listSteps(s.depth) }, text));
  $("tree").replaceChildren(...rows);
  if (first > 0) $("tree").prepend(more(`Show earlier steps (${first})`, steps[first]));
  if (end < steps.length) $("tree").append(more(`Show later steps (${steps.length - end})`, steps[end]));
  if (rows.length === 0) $("tree").append(el("li", { class: "empty" }, "No step matches."));
  for (const row of [rows[at - first + 1], rows[at - first]]) row?.scrollIntoView({ block: "nearest" });
}

function drawTree() {
  layTree();
  for (const s of view.path) visited.set(s.parent, s.n);
  $("first").disabled = $("back").disabled = view.current === 0;
  $("last").disabled = $("forward").disabled = successor(view.current) === undefined;
  listSteps(view.path.length);
}

const back = () => view.current > 0 && travel(view.states[view.current].parent);
const forward = () => successor(view.current) !== undefined && travel(successor(view.current));
const toStart = () => travel(view.current > view.begun ? view.begun : 0);
const toEnd = () => travel(branch().at(-1).n);

// across goes to the state of the same depth on the branch before or after this one.
async function across(by) {
  const row = [...tree.rows[view.states[view.current].depth]].sort((a, b) => tree.column[a] - tree.column[b]);
  const next = row[row.indexOf(view.current) + by];
  if (next !== undefined) await post("travel", { state: next });
}

const nameState = () => askText("state name", view.names[view.current] || "", (name) => post("name", { state: view.current, name }));

const goTo = () => askText("go to (state name or step number)", "", (text) => {
  const named = Object.entries(view.names).find(([, name]) => name === text);
  if (named) return travel(Number(named[0]));
  if (!/^\d+$/.test(text)) return { error: `no state is named ${text}` };
  const step = branch()[Number(text) + 1];
  return step ? travel(step.n) : { error: `this branch has no step ${text}` };
});

$("filter").addEventListener("input", () => view && listSteps(view.path.length));
