"use strict";
// A column for each node: what it is sent, its timers, its state.

function drawNodes() {
  const many = view.nodes.length;
  const rows = Math.ceil(many / 6); // at most six columns, equally many in each row
  $("nodes").style.setProperty("--columns", Math.ceil(many / rows));
  selected.node = Math.min(selected.node, many - 1);
  const focused = document.activeElement && document.activeElement.classList.contains("item");
  $("nodes").classList.toggle("rows", rows > 1);
  const panes = () => [...$("nodes").querySelectorAll(".items, .tree")];
  const scrolled = panes().map((pane) => pane.scrollTop);
  $("nodes").replaceChildren(...view.nodes.map((n, i) => node(n, i)));
  panes().forEach((pane, k) => { pane.scrollTop = scrolled[k] ?? 0; });
  for (const log of $("nodes").querySelectorAll(".log")) log.scrollTop = log.scrollHeight;
  const items = view.nodes[selected.node].items;
  selected.item = Math.max(0, Math.min(selected.item, items.length - 1));
  if (focused || document.activeElement === document.body) focusItem();
  countHidden();
}

/** Counts the messages and timers that are not fully visible in each inbox. */
function countHidden() {
  for (const list of $("nodes").querySelectorAll(".items")) {
    const frame = list.getBoundingClientRect();
    const hidden = [...list.children].filter((entry) => {
      const box = entry.getBoundingClientRect();
      return box.top < frame.top - 1 || box.bottom > frame.bottom + 1;
    });
    const timers = hidden.filter((entry) => entry.classList.contains("timer")).length;
    const counts = [[hidden.length - timers, "more message"], [timers, "more timer"]];
    list.nextSibling.textContent = counts.filter(([n]) => n > 0).map(([n, noun]) => counted(n, noun)).join(", ");
  }
}
$("nodes").addEventListener("scroll", countHidden, true);
new ResizeObserver(() => requestAnimationFrame(countHidden)).observe($("nodes"));

/** @param {number} n @param {string} noun */
const counted = (n, noun) => `${n} ${noun}${n === 1 ? "" : "s"}`;

function focusItem() {
  const e = document.querySelector(`[data-node="${selected.node}"][data-item="${selected.item}"]`) || document.querySelector(`#node-${selected.node}`);
  restoring = true; // it is no choice of the user: the detail stays
  if (e) e.focus();
  restoring = false;
}

function node(n, i) {
  const up = n.status === "up", silent = n.status === "crashed";
  const acts = el("span", { class: "acts control" });
  const act = (label, title, f) => acts.append(el("button", { title, tabindex: "-1", onclick: f }, label));
  if (n.status === "new") act("Start", "start the node", () => post("do", { kind: "start", node: n.name }));
  if (up) {
    act("Crash", "crash the node (c)", () => post("do", { kind: "crash", node: n.name }));
    act("Command", "send the node a command (m)", () => command(n));
    if (n.editable) act("Edit", "edit the node state (t)", () => editState(n));
  }
  if (n.status === "down") {
    act("Restart", "restart the node from its disk (c)", () => post("do", { kind: "restart", node: n.name }));
    act("Wipe", "restart the node with an empty disk (C)", () => post("do", { kind: "restart", node: n.name, lost: true }));
  }
  act("Isolate", "isolate the node (p)", () => post("partition", { group: [n.name] }));
  const items = el("ul", { class: "items" });
  n.items.forEach((it, k) => items.append(item(n, i, it, k)));
  if (view.explains && (up || silent)) act("Rules", "the rules that fired in the last step (r)", () => rules(n));
  const state = el("div", { class: "tree" });
  state.append(json(n.state, n.moved ? n.before : undefined, String(i), "state", true));
  return el("article", { class: `node${n.moved ? " moved" : ""}${up ? "" : " down"}`, id: `node-${i}`, tabindex: "-1", style: { "--c": colour(n.name) }, "aria-label": n.name },
    el("h3", {}, el("span", { class: "name" }, n.name), up ? null : el("span", { class: "status" }, n.status), acts),
    silent ? el("p", { class: "hint" }, "As in the spec's model, it still ticks, but sends nothing to others.") : null,
    n.broken ? el("pre", { class: "broken log" }, n.broken) : null, items, el("p", { class: "overflow" }), state,
    n.log ? el("h2", {}, "Standard error") : null, n.log ? el("pre", { class: "log" }, n.log) : null);
}

function item(n, i, it, k) {
  const can = !it.waits && !view.recorded;
  const text = it.timer ? `timer ${it.type}` : `${it.type} from ${it.from}`;
  const e = el("div", {
    class: `item${it.timer ? " timer" : ""}${it.waits ? " waits" : ""}`, tabindex: "0", "data-node": i, "data-item": k, "data-id": it.id, "data-type": it.type, "data-from": it.from,
    role: "button", title: can ? (it.timer ? "fire (Enter)" : "deliver (Enter)") : it.waits && `blocked: ${it.waits}`,
    onclick: () => { select(i, k); if (can) take(it); else inspectItem(i, k); },
  }, text, " ", el("span", { class: "body" }, ...(it.summary?.split(/(?<=,)/) ?? []).flatMap((part) => [part, el("wbr")])));
  e.addEventListener("focus", () => {
    // A dialog that closes returns the focus, which must not replace its answer in the inspector.
    const returned = restoring || selected.node === i && selected.item === k;
    select(i, k);
    if (!returned) detailItem(n, it);
  });
  const button = (label, key, disabled, action) => el("button", {
    class: label !== "Inspect" && "control", "data-action": label, tabindex: "-1", disabled,
    title: disabled ? `blocked: ${it.waits}` : `${label} (${key})`, onclick: () => { select(i, k); action(); },
  }, label);
  const fault = (kind) => () => post("do", { kind, item: it.id });
  const actions = el("div", { class: "acts" },
    button("Inspect", "i", false, () => inspectItem(i, k)), button(it.timer ? "Fire" : "Deliver", "Enter", !can, () => take(it)));
  if (!it.timer) actions.append(button("Drop", "x", false, fault("drop")), button("Duplicate", "d", false, fault("duplicate")));
  return el("li", { class: it.timer && "timer", style: { "--c": colour(it.from) } }, e, actions);
}

/** @param {number} i The node. @param {number} k The index of its message or timer. */
function inspectItem(i, k) {
  select(i, k);
  focusItem();
  detailItem(view.nodes[i], view.nodes[i].items[k]);
  openDetail();
}

function select(i, k) {
  selected = { node: i, item: k };
  history.replaceState(null, "", `#${encodeURIComponent(view.nodes[i].name)}.${k}`); // a page that is loaded again has it
}

const take = (it) => post("do", { kind: it.timer ? "fire" : "deliver", item: it.id });

// detailItem shows a message or timer, with what can be done to it.
function detailItem(n, it) {
  detail(it.timer ? `timer ${it.type} of ${n.name}` : `${it.type}: ${it.from} to ${n.name}`, () => {
    const parts = [];
    if (it.waits) parts.push(el("p", {}, `blocked: ${it.waits}`));
    parts.push(el("pre", {}, it.body === undefined ? "no body" : pretty(it.body)));
    const buttons = el("p", { class: "control" });
    if (it.editable) buttons.append(el("button", { title: "e", onclick: () => editItem(it) }, "Edit body"), " ");
    if (!it.timer) buttons.append(el("button", { title: "k", onclick: () => post("do", { kind: "cut", node: it.from, to: n.name }) }, "Cut this link"));
    parts.push(buttons);
    return parts;
  });
}

// pairs says of each element of a list what it was before. An element that was there, at any place, is the same; one that is new is compared
// with the one at its place, if that is gone.
function pairs(v, old) {
  const places = new Map();
  old.forEach((x, k) => {
    const text = JSON.stringify(x);
    places.set(text, [...(places.get(text) || []), k]);
  });
  const was = v.map((x) => (places.get(JSON.stringify(x)) || []).shift());
  const kept = new Set(was.filter((k) => k !== undefined));
  const paired = new Set();
  v.forEach((x, k) => {
    if (was[k] !== undefined || k >= old.length || kept.has(k) || isScalar(x) || Array.isArray(x)) return;
    was[k] = k;
    paired.add(k);
  });
  return { before: (k) => (was[k] === undefined ? null : old[was[k]]), gone: [...old.keys()].filter((k) => !kept.has(k) && !paired.has(k)) };
}

/**
 * Lists a Dedalus node's tuples. Clicking one explains why it holds or no longer holds.
 * @param {object} state @param {object} [before]
 */
function dedalusState(state, before) {
  // Generated relations have a dot in their names. A keyed relation p may be kept as p.stored.
  const tuples = (relations) => new Set(Object.entries(relations ?? {}).flatMap(([key, rows]) => {
    const name = relations === state.next ? key.replace(/\.stored$/, "") : key;
    return name.includes(".") ? [] : rows.map((row) => `${name}(${row.map(inline).join(", ")})`);
  }));
  const holds = tuples(state.holds), held = before ? tuples(before.holds) : holds;
  const link = (tuple, kind) => el("div", { class: `tuple ${kind}` },
    el("button", { class: "why", title: `Explain ${tuple}`, tabindex: "-1", onclick: () => explain(tuple) }, tuple));
  const section = (title, rows) => (rows.length ? [el("h2", {}, title), ...rows] : []);
  const plain = (relations) => [...tuples(relations)].map((tuple) => el("div", { class: "plain" }, tuple));
  return el("div", {}, holds.size + held.size ? null : el("h2", {}, `No tuples at time ${state.time}`),
    ...section("Received since the last tick", plain(state.inbox)),
    ...section(`Tuples at time ${state.time} (click to explain)`, [
      ...[...holds].map((tuple) => link(tuple, held.has(tuple) ? "" : "new")),
      ...[...held].filter((tuple) => !holds.has(tuple)).map((tuple) => link(tuple, "gone"))]),
    ...section("Kept for the next tick", plain(state.next)));
}

// json draws a value as a tree. Where there is an earlier value, what is new is marked.
function json(v, before, path, name, top) {
  const changed = before !== undefined && JSON.stringify(v) !== JSON.stringify(before);
  const label = name === undefined ? "" : `${name}: `;
  if (isScalar(v)) return el("div", { class: changed && !top ? "new" : "" }, top && v === null ? `${name}: empty` : label + JSON.stringify(v));
  if (top && view.explains) return dedalusState(v, before);
  const entries = Array.isArray(v) ? v.map((x, i) => [i, x]) : Object.entries(v);
  const short = JSON.stringify(v);
  if (!top && (short.length < 40 || short.length < 400 && Array.isArray(v) && v.every(isScalar))) return el("div", { class: changed ? "new" : "" }, label + inline(v));
  const fold = top ? el("div", { class: "fields" }) : el("details", {}, el("summary", {}, label + counted(entries.length, Array.isArray(v) ? "item" : "field") + (changed ? " *" : "")));
  fold.open = opened.has(path) || changed;
  fold.addEventListener("toggle", () => (fold.open ? opened.add(path) : opened.delete(path)));
  if (before === undefined) {
    for (const [k, x] of entries) fold.append(json(x, undefined, `${path}.${k}`, k));
    return fold;
  }
  const old = isScalar(before) ? {} : before;
  const both = Array.isArray(v) && Array.isArray(old) ? pairs(v, old) : { before: (k) => (k in old ? old[k] : null), gone: Object.keys(old).filter((k) => !(k in v)) };
  for (const [k, x] of entries) fold.append(json(x, both.before(k), `${path}.${k}`, k));
  for (const k of both.gone) fold.append(el("div", { class: "gone" }, `${k}: ${JSON.stringify(old[k])}`));
  return fold;
}

