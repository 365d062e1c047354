"use strict";
// The structure of the history tree. The server has a state for each cut or healed link; here, the
// links of one partition form one step.

/**
 * @typedef {object} State A state of the history, as the server sends it.
 * @property {number} n
 * @property {number} parent -1 for the root.
 * @property {string} kind
 * @property {string[]} [link] The sender and receiver of a link that is cut or healed.
 *
 * @typedef {object} Vertex A step of the tree.
 * @property {State} state The state after the step.
 * @property {Vertex} [parent]
 * @property {Vertex[]} children In the order of their first visit.
 * @property {number} depth
 * @property {string[][]} links
 *
 * @typedef {object} Row
 * @property {Vertex} vertex The last step of the row.
 * @property {number} count The number of steps that are folded into the row.
 * @property {number} column Each column to the left has a branch that continues below.
 * @property {boolean} forks Whether the row leaves the branch in the previous column.
 */

/**
 * @param {State[]} states
 * @param {(state: State) => boolean} endsGroup
 * @returns {Map<number, Vertex>} The steps, by their last state.
 */
function buildTree(states, endsGroup) {
  const continued = new Set(), interrupted = new Set();
  for (const state of states) {
    const continues = state.link && state.kind === states[state.parent].kind;
    (continues ? continued : interrupted).add(state.parent);
  }
  /** @type {Map<number, Vertex>} */
  const vertices = new Map();
  for (const state of states) {
    if (continued.has(state.n) && !interrupted.has(state.n) && !endsGroup(state)) continue;
    const links = state.link ? [state.link] : [];
    let n = state.parent;
    for (; n >= 0 && !vertices.has(n); n = states[n].parent) links.unshift(states[n].link ?? []);
    const parent = vertices.get(n);
    const vertex = { state, parent, children: [], depth: parent ? parent.depth + 1 : 0, links };
    parent?.children.push(vertex);
    vertices.set(state.n, vertex);
  }
  return vertices;
}

/**
 * Names a step of several links. Cuts are a partition if they are all the links between some groups.
 * @param {Vertex} vertex
 */
function describeLinks({ state, links }) {
  const nodes = [...new Set(links.flat())];
  /** @type {Map<string, string[]>} The nodes, by the receivers that they no longer reach. */
  const groups = new Map();
  for (const node of nodes) {
    const lost = new Set(links.filter(([from]) => from === node).map(([, to]) => to));
    const key = JSON.stringify(nodes.filter((other) => lost.has(other)));
    groups.set(key, [...(groups.get(key) ?? []), node]);
  }
  const separated = [...groups].every(([key, group]) =>
    key === JSON.stringify(nodes.filter((node) => !group.includes(node))));
  if (state.kind !== "cut" || !separated) return `${state.kind} ${links.length} links`;
  const sides = [...groups.values()].sort((a, b) => a.length - b.length);
  return `partition ${sides.map((side) => side.join(" ")).join(" | ")}`;
}

/**
 * Lists the tree in preorder. The first child keeps its parent's column and comes after its siblings,
 * so no lines cross, and a new branch moves no other branch sideways.
 * @param {Vertex} root
 * @param {(state: State) => boolean} mayFold
 * @returns {Row[]}
 */
function layoutTree(root, mayFold) {
  /** @type {Row[]} */
  const rows = [];
  /** @param {Vertex} v */
  const folds = (v) => v.children.length === 1 && v.parent?.children.length === 1 && mayFold(v.state);
  const stack = [{ vertex: root, count: 1, column: 0, forks: false }];
  for (let row = stack.pop(); row; row = stack.pop()) {
    while (folds(row.vertex) && folds(row.vertex.children[0])) {
      row.vertex = row.vertex.children[0];
      row.count++;
    }
    rows.push(row);
    const [first, ...others] = row.vertex.children;
    if (first) stack.push({ vertex: first, count: 1, column: row.column, forks: false });
    for (const vertex of others.reverse()) {
      stack.push({ vertex, count: 1, column: row.column + 1, forks: true });
    }
  }
  return rows;
}

Object.assign(globalThis, { buildTree, describeLinks, layoutTree });
