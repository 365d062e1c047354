"use strict";
// The difference between two results of one step.

/** The number of unchanged tokens that are shown on each side of a change. */
const CONTEXT = 8;

/**
 * Splits JSON or prose into tokens. A key stays with a scalar value, so that a mark names its field.
 * @param {string} text
 * @returns {string[]}
 */
const tokensOf = (text) => text.match(/(?:"(?:\\.|[^"\\])*"|[^\s,{}[\]])+|[^]/g) ?? [];

/**
 * Reports for each token whether it differs from another list. Between the common ends of the lists, those
 * are the tokens that the other one lacks or, if only their order has changed, all of them.
 * @param {string[]} tokens
 * @param {string[]} others
 */
function changedTokens(tokens, others) {
  const shorter = Math.min(tokens.length, others.length);
  let start = 0;
  while (start < shorter && tokens[start] === others[start]) start++;
  let tail = 0;
  while (start + tail < shorter && tokens.at(-1 - tail) === others.at(-1 - tail)) tail++;
  const end = tokens.length - tail;
  const known = new Set(others.slice(start, others.length - tail));
  const onlyMoved = tokens.slice(start, end).every((token) => known.has(token));
  return tokens.map((token, i) => start <= i && i < end && (onlyMoved || !known.has(token)));
}

/**
 * Returns a text with its differences from another one marked. It omits the parts that are far from all of
 * them, because a banner has only two lines for a whole state.
 * @param {string} text
 * @param {string} other
 * @returns {(string | HTMLElement)[]}
 */
function markChanges(text, other) {
  const tokens = tokensOf(text);
  const changed = changedTokens(tokens, tokensOf(other));
  if (!changed.includes(true)) return [text];
  /** @param {number} i */
  const isShown = (i) => changed.slice(Math.max(0, i - CONTEXT), i + CONTEXT + 1).includes(true);
  return tokens.map((token, i) => {
    if (changed[i]) return Object.assign(document.createElement("mark"), { textContent: token });
    if (isShown(i)) return token;
    return i === 0 || isShown(i - 1) ? "…" : "";
  }).filter(Boolean);
}

Object.assign(globalThis, { markChanges });
