"use strict";
// Geometry of the space-time diagram: one horizontal lane per node, with time running right.
// Each label reserves its width on its lane, so labels cannot overlap. Steps keep their order.

/**
 * @typedef {object} Step An event of the current path, as the server sends it.
 * @property {string} kind
 * @property {string} [type]
 * @property {string} [clock]
 * @property {number} node
 * @property {number} from The sender's lane, or -1.
 * @property {number} cause The path index of the event that created the message, or -1.
 * @property {string} [broken]
 * @property {string[]} [gained]
 * @property {string[]} [notes]
 * @property {string} [group] The label of the cuts or heals that the step ends, or "" if more follow.
 *
 * @typedef {object} Mark The position of a step or of a message in flight.
 * @property {Step} step
 * @property {number} x
 * @property {number} lane -1 if the step affects the network instead of a node.
 * @property {string} label
 * @property {string} effect A second label: new tuples, or the result of an operation.
 * @property {number} count The number of identical steps drawn here; 0 if drawn by an earlier mark.
 * @property {number} [sent] The x at which the step's arrow starts, if it has one.
 *
 * @typedef {object} Layout
 * @property {Mark[]} marks One per step, then one per message in flight.
 * @property {{lane: number, from: number, to: number}[]} outages
 * @property {number} now The x that separates steps from messages in flight.
 * @property {number} width
 */

const LABEL_GAP = 10, MIN_FLIGHT = 46, MIN_ADVANCE = 3;

/** @param {Step} step */
const affectsNetwork = (step) => step.node < 0 || ["cut", "heal", "stabilize"].includes(step.kind);

/** @param {Step} step */
function markLabel({ kind, type = "", clock, group }) {
  if (group !== undefined) return group;
  if (kind === "start") return "";
  if (kind === "fire") return clock ? `${type} ${clock}` : type;
  if (["deliver", "drop", "flight", "command"].includes(kind)) return type;
  return `${kind} ${type}`.trim();
}

/** Returns the results of the operations that end in a step. @param {Step} step */
const repliesOf = ({ notes = [] }) => notes.filter((note) => note.includes(" → "));

/** @param {Step} step */
function markEffect(step) {
  const { type, gained } = step;
  const replies = repliesOf(step).map((note) => note.replace(`${type} → `, "→ "));
  const text = (gained ?? replies).join(", ");
  return text.length > 28 ? `${text.slice(0, 27)}…` : text;
}

/**
 * @param {Step[]} path
 * @param {Step[]} inFlight Pending messages, with the kind "flight".
 * @param {(text: string) => number} measure Returns the width of a label.
 * @returns {Layout}
 */
function layoutDiagram(path, inFlight, measure) {
  /** @type {Mark[]} */
  const marks = [];
  /** @type {Layout["outages"]} */
  const outages = [];
  /** @type {Map<number, number>} The right edge of the last label on each lane. */
  const used = new Map();
  /** @type {Map<number, Mark> | undefined} The last mark on each lane, once a live run's final reads begin. */
  let finalReads;
  const rightEdge = () => Math.max(0, ...used.values());

  /** @type {(step: Step, minX: number, minLeft: number) => Mark} */
  const place = (step, minX, minLeft) => {
    const lane = affectsNetwork(step) ? -1 : step.node, label = markLabel(step);
    const effect = markEffect(step), widest = finalReads ? `${label} ×00` : label;
    const half = (Math.max(measure(widest), measure(effect), 10) + LABEL_GAP) / 2;
    let cause = step.from >= 0 && ["deliver", "drop", "flight"].includes(step.kind) ? step.cause : -1;
    // A copy or an edited message starts where the original was sent.
    while (["duplicate", "change"].includes(path[cause]?.kind)) cause = path[cause].cause;
    const sent = cause < path.length ? marks[cause]?.x : undefined;
    const left = Math.max(minLeft, used.get(lane) ?? 0);
    const x = Math.max(minX, left + half, sent === undefined ? 0 : sent + MIN_FLIGHT);
    used.set(lane, x + half);
    return { step, x, lane, label, effect, sent, count: 1 };
  };

  let barrier = 0, latest = 0;
  let returned = 0; // the right edge of the operations that have ended
  for (const step of path) {
    if (step.group === "") { // a partition is drawn once, at its last cut
      marks.push({ step, x: latest, lane: -1, label: "", effect: "", count: 0 });
      continue;
    }
    if (affectsNetwork(step)) {
      const mark = place(step, 0, rightEdge());
      marks.push(mark);
      barrier = mark.x;
      continue;
    }
    // Final reads repeat until the nodes converge, which would push the failure out of view.
    if (step.type === "final reads") finalReads ??= new Map();
    const same = step.kind === "command" && finalReads?.get(step.node);
    if (same && same.step.type === step.type && `${same.step.notes}` === `${step.notes}`) {
      same.count++;
      marks.push({ ...same, step, count: 0 });
      continue;
    }
    const minLeft = step.kind === "command" ? Math.max(barrier, returned) : barrier;
    const mark = place(step, latest + (step.kind === "start" ? 0 : MIN_ADVANCE), minLeft);
    // The final reads of one round overlap, although each has its result in its own step.
    if (repliesOf(step).length > 0 && !finalReads) returned = Math.max(returned, used.get(mark.lane) ?? 0);
    latest = mark.x;
    if (step.kind === "command") finalReads?.set(step.node, mark);
    else finalReads?.clear();
    marks.push(mark);
    if (step.kind === "restart") {
      for (const o of outages) if (o.lane === mark.lane) o.to = Math.min(o.to, mark.x);
    }
    if (step.kind === "crash" || step.broken) outages.push({ lane: mark.lane, from: mark.x, to: Infinity });
  }
  const now = rightEdge() + LABEL_GAP;
  for (const step of inFlight) marks.push(place(step, 0, now + LABEL_GAP));
  return { marks, outages, now, width: Math.max(now + 70, rightEdge() + LABEL_GAP) };
}

Object.assign(globalThis, { affectsNetwork, layoutDiagram });
