"use strict";
// Keys and buttons, and the stream of changes.

// The field of a closed dialog can keep the focus until the next frame.
const isField = (e) => ["INPUT", "TEXTAREA"].includes(e.tagName) && !e.closest("dialog:not([open])");
const takesEnter = (e) => e.matches("button, a[href], summary");
const isPlain = (event) => view && !event.ctrlKey && !event.metaKey && !event.altKey && !$("keys").open;

document.addEventListener("keydown", (event) => {
  if (!isPlain(event) || $("ask").open) return;
  if (isField(event.target)) {
    if (event.key === "Escape") event.target.blur();
    return;
  }
  if (event.key === "Enter" && takesEnter(event.target)) return;
  if (press(event.key)) event.preventDefault();
});

// Keys that are typed while the page waits for an answer wait, too: each acts on what the one before has done.
const waiting = [];

document.addEventListener("keydown", (event) => {
  if (!isPlain(event) || !working && waiting.length === 0) return;
  if ($("ask").open ? !sending : isField(event.target)) return; // a text is being written
  if (event.key.length > 1 && !/^(Enter|Backspace|Home|End|Arrow.*|Escape)$/.test(event.key) || event.key === "Escape" && view.search) return;
  event.preventDefault();
  event.stopPropagation();
  waiting.push(event.key);
}, true);

// typeAhead does with the keys that have waited what they would have done now.
function typeAhead() {
  while (waiting.length && !working) {
    const key = waiting.shift(), at = document.activeElement;
    if (isField(at)) write(at, key);
    else if (key === "Enter" && takesEnter(at)) at.click();
    else press(key);
  }
}

// write writes a key into a field.
function write(field, key) {
  const from = field.selectionStart, to = field.selectionEnd;
  if (key.length === 1 || key === "Enter" && field.rows > 1) field.setRangeText(key === "Enter" ? "\n" : key, from, to, "end");
  else if (key === "Backspace") field.setRangeText("", from === to ? Math.max(0, from - 1) : from, to, "end");
  else if (key === "Enter") field.form.requestSubmit(field.form.querySelector("#ask-ok"));
  else if (key === "Escape" && $("ask").open) $("ask").close();
  else if (key === "Escape") field.blur();
}

const browsingKeys = /^(Arrow.*|Home|End|Escape|[bfgniI/?])$/;
const inspectCurrent = () => view.path.length && inspectStep(view.path.at(-1));

// press does what a key means, and reports whether it means something.
function press(key) {
  const n = view.nodes[selected.node], it = n.items[selected.item];
  const move = (dn, di) => {
    if (dn) selected = { node: (selected.node + dn + view.nodes.length) % view.nodes.length, item: 0 };
    else selected.item = Math.max(0, Math.min(n.items.length - 1, selected.item + di));
    focusItem();
    const now = view.nodes[selected.node];
    if (now.items[selected.item]) detailItem(now, now.items[selected.item]);
  };
  const keys = {
    ArrowUp: () => move(0, -1), ArrowDown: () => move(0, 1), ArrowLeft: () => move(-1, 0), ArrowRight: () => move(1, 0),
    Enter: () => it && take(it),
    x: () => it && !it.timer && post("do", { kind: "drop", item: it.id }),
    d: () => it && !it.timer && post("do", { kind: "duplicate", item: it.id }),
    e: () => it?.editable && editItem(it),
    c: () => n.status !== "crashed" && post("do", { kind: { up: "crash", down: "restart", new: "start" }[n.status], node: n.name }),
    R: () => view.reloads && post("reload"),
    C: () => n.status === "down" && post("do", { kind: "restart", node: n.name, lost: true }),
    p: () => post("partition", { group: [n.name] }), P: partition, k: () => it && !it.timer && post("do", { kind: "cut", node: it.from, to: n.name }),
    h: () => post("heal"), l: links, m: () => command(n), t: () => n.editable && editState(n),
    s: () => post("settle"), z: random, b: back, f: forward, "[": () => across(-1), "]": () => across(1), g: goTo, n: nameState, w: why,
    r: () => view.explains && rules(n), S: saveOnServer, o: () => $("open").click(), B: setBreak,
    u: () => $("condition").focus(), "?": () => $("keys").showModal(),
    i: () => it && inspectItem(selected.node, selected.item), I: inspectCurrent,
    Home: toStart, End: toEnd, "/": () => $("filter").focus(),
    Escape: () => (view.search ? post("cancel") : closeDetail()),
  };
  if (!Object.hasOwn(keys, key) || view.recorded && !browsingKeys.test(key)) return false;
  keys[key]();
  return true;
}

// A step redraws the lists, so the second click of a double click would act on whichever control has moved
// under the pointer. Only a timer can be fired repeatedly that fast.
const DOUBLE_CLICK = { milliseconds: 500, pixels: 4 };
let lastClick = null;
document.addEventListener("click", (event) => {
  const control = event.target.closest(":is(#nodes, #breaks, #detail-body) :is(button, .item)");
  if (!control || event.detail === 0) return; // a key has no position
  const timer = control.closest(".timer")?.closest("li").querySelector(".item").dataset;
  const click = { x: event.clientX, y: event.clientY, time: event.timeStamp, timer: timer && `${timer.node} ${timer.type}` };
  const repeated = lastClick && click.time - lastClick.time < DOUBLE_CLICK.milliseconds &&
    Math.hypot(click.x - lastClick.x, click.y - lastClick.y) <= DOUBLE_CLICK.pixels;
  if (repeated && !(click.timer && click.timer === lastClick.timer)) event.stopPropagation();
  else lastClick = click;
}, true);

$("settle").addEventListener("click", () => post("settle"));
$("back").addEventListener("click", back);
$("forward").addEventListener("click", forward);
$("first").addEventListener("click", toStart);
$("last").addEventListener("click", toEnd);
$("inspect").addEventListener("click", inspectCurrent);
$("why").addEventListener("click", why);
$("detail-close").addEventListener("click", closeDetail);
$("detail-expand").addEventListener("click", () => $("detail").classList.toggle("full"));
$("random").addEventListener("click", random);
$("reload").addEventListener("click", () => post("reload"));
$("outdated").lastChild.addEventListener("click", () => post("reload"));
$("heal").addEventListener("click", () => post("heal"));
$("cancel").addEventListener("click", () => post("cancel"));
$("help").addEventListener("click", () => $("keys").showModal());
// remember keeps a condition for the list under the field, also when the page is loaded again.
function remember(condition) {
  let list = [];
  try {
    list = JSON.parse(sessionStorage.getItem("conditions") || "[]");
    if (condition) list = [condition, ...list.filter((c) => c !== condition)].slice(0, 20);
    sessionStorage.setItem("conditions", JSON.stringify(list));
  } catch { /* a browser that keeps nothing */ }
  $("conditions").replaceChildren(...list.map((value) => el("option", { value })));
}
remember("");
$("until").addEventListener("submit", (event) => {
  event.preventDefault();
  const condition = $("condition").value.trim();
  if (!condition) return;
  remember(condition);
  post("until", { condition, steps: Number($("steps").value) || 12 });
  $("condition").blur();
});
$("break").addEventListener("click", setBreak);
$("keep").addEventListener("click", saveOnServer);
$("open").addEventListener("change", async () => {
  const file = $("open").files[0];
  if (!file) return;
  await post("open", await file.text());
  $("open").value = "";
});

const silent = "the debugger is not responding";
const events = new EventSource("events");
events.onmessage = (event) => { if (!view || view.version !== Number(event.data)) refresh(); };
events.addEventListener("end", () => { events.close(); say(problem = "the debugger has exited", true); });
events.onopen = () => { if (problem === silent) say(problem = ""); };
events.onerror = () => say(problem = silent, true);
refresh().then(() => { // what was selected before the page was loaded again
  const [, name, item] = /^#(.*)\.(\d+)$/.exec(location.hash) || [];
  const i = view ? view.nodes.findIndex((n) => encodeURIComponent(n.name) === name) : -1;
  if (i < 0) return;
  selected = { node: i, item: Math.max(0, Math.min(Number(item), view.nodes[i].items.length - 1)) };
  focusItem();
});
