"use strict";
// The dialogs of the page.

// ask opens a dialog for a value in JSON; send returns what is wrong, or nothing. kind is that of a command, or null.
function ask(label, text, kind, send) {
  dialog(label, text, kind, 8, (written, named) => {
    let body;
    try {
      body = written.trim() === "" ? null : parseJSON(written);
    } catch (error) {
      return { error: `Invalid JSON: ${error.message}` };
    }
    return send(body, named);
  });
}

// askText opens a dialog for a line of text.
const askText = (label, text, send) => dialog(label, text, null, 1, (written, _, confirmed) => send(written.trim(), confirmed));

let sending = false; // what was written is with the server

function dialog(label, text, kind, rows, send) {
  const box = $("ask-text");
  fill($("ask-label"), label);
  box.value = rows > 1 ? showControls(text) : text; // JSON, in which the escapes mean the same
  box.rows = rows;
  $("ask-kind-label").hidden = kind === null;
  $("ask-kind").value = kind || "";
  $("ask-error").textContent = "";
  $("ask-confirm").hidden = true;
  box.oninput = () => { $("ask-confirm").hidden = true; }; // it applied to the previous text
  box.onkeydown = (event) => {
    if (event.key !== "Enter" || rows > 1 && !event.ctrlKey && !event.metaKey) return;
    event.preventDefault();
    $("ask-form").requestSubmit($("ask-ok"));
  };
  $("ask-form").onsubmit = async (event) => {
    if (event.submitter && event.submitter.value === "no") return;
    event.preventDefault();
    sending = true;
    const answer = await Promise.resolve(send(box.value, $("ask-kind").value, event.submitter === $("ask-confirm"))).finally(() => { sending = false; });
    $("ask-confirm").hidden = !answer?.confirm;
    $("ask-confirm").textContent = answer?.confirm ?? "";
    if (answer && answer.error) fill($("ask-error"), answer.error);
    else $("ask").close();
  };
  $("ask").showModal();
  (kind === null ? box : $("ask-kind")).focus();
  if (rows === 1) box.select();
}

const editItem = (it) => ask(`body of ${it.type}, as JSON (Ctrl-Enter to apply)`, JSON.stringify(it.body === undefined ? null : it.body, null, 2), null, (body) => post("do", { kind: "change", item: it.id, body }));
const editState = (n) => ask(`state of ${n.name}, as JSON (Ctrl-Enter to apply)`, JSON.stringify(n.state, null, 2), null, (body) => post("do", { kind: "set-state", node: n.name, body }));
const command = (n) => ask(`body of the command to ${n.name}, as JSON (Ctrl-Enter to apply)`, "", (view.commands || [])[0] || "", (body, type) => post("do", { kind: "command", node: n.name, type, body }));

const partition = () => askText("partition into groups, such as a b / c d; unlisted nodes keep their links", view.nodes.map((n) => n.name).join(" "), (text) => {
  const groups = text.split("/").map((g) => g.split(/[\s,]+/).filter(Boolean)).filter((g) => g.length);
  return groups.length < 2 ? { error: "enter at least two groups, separated by /" } : post("partition", { groups });
});

const random = () => askText("number of random steps", "10", (text) => (/^\d+$/.test(text) ? post("random", { steps: Number(text) }) : { error: "enter a number" }));

const setBreak = () => askText("breakpoint condition for settle and random runs (enter an existing one to remove it)", $("condition").value.trim(), (condition) => (condition ? post("break", { condition }) : { error: 'enter a condition, such as a.role == "leader"' }));

async function saveOnServer() {
  if (!view.saves) return say("saving files is disabled on this server", true);
  askText("trace file to write on the server", "path.trace", async (file, replace) => {
    const answer = await post("save", { file, replace });
    if (!answer.error) say(answer.text);
    return { ...answer, confirm: answer.exists ? "Replace" : undefined };
  });
}

/** Turns an indented explanation into a collapsible tree. @param {string} text */
function derivation(text) {
  const lines = text.trimEnd().split("\n").filter(Boolean), indent = (line = "") => line.search(/[^ │├└─]/);
  const root = el("div", { class: "derivation" }), ancestors = [{ depth: -2, element: root }];
  lines.forEach((line, k) => {
    // The server numbers events along the path; the step list numbers them across branches.
    const content = line.slice(indent(line)).replace(/"(?:\\.|[^"\\])*"|\bevent (\d+)/g, (match, index) => (view.path[index] ? `step ${index}` : match));
    const depth = indent(line), [claim, fault] = content.split(/(✗ .*)/);
    while (ancestors.at(-1).depth >= depth) ancestors.pop();
    const parent = ancestors.at(-1).element;
    if (indent(lines[k + 1]) <= depth) return parent.append(el("p", {}, claim, fault ? el("span", { class: "fault" }, fault) : null));
    const element = el("details", { open: true, class: ancestors.length > 30 && "deep" }, el("summary", {}, content));
    parent.append(element);
    ancestors.push({ depth, element });
  });
  return root;
}

async function explain(tuple) {
  const answer = await post("why", { tuple });
  if (answer.error) return answer;
  detail(`Why ${tuple}?`, () => [derivation(answer.text)]);
  openDetail(true);
  return answer;
}

function why() {
  if (!view.explains) return say("lineage is available only for Dedalus programs", true);
  askText('tuple to explain, such as log("b", "x")@3; _ matches any value', view.tuple ?? "", explain);
}

async function rules(n) {
  const answer = await post("rules", { node: n.name });
  if (answer.error) return;
  detail(`rules that fired in the last step of ${n.name}`, () => (answer.rules || []).map((r) => el("pre", {}, `${r.head}  ${r.then === "now" ? "" : r.then}\n  ${r.rule}  [${r.place}]\n  from ${(r.premises || []).join(", ")}`)));
  openDetail(true);
}

// links shows the links that are cut.
function links() {
  detail("cut links", () => (view.cuts.length ? view.cuts.map(([from, to]) => el("p", {}, `${from} to ${to} `, el("button", { onclick: async () => { await post("do", { kind: "heal", node: from, to }); } }, "heal"))) : [el("p", {}, "none")]));
  openDetail();
  const first = document.querySelector("#detail-body button");
  if (first) first.focus();
}
