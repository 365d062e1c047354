// Every program that the user has edited stays in the browser's storage until the user deletes it.
// Each draft has its own key, so that two tabs never overwrite each other's work.

/**
 * @typedef {object} Content A program with its settings.
 * @property {string} main
 * @property {Record<string, string>} files
 * @property {object} settings
 */

/** @typedef {Content & {draft: string, saved: number}} Draft It has its key, and the time of its last change. */

class Drafts {
  static prefix = "molly playground draft ";

  /** The key of the open program, or "" if it has not been edited. */
  key = "";
  /** The files that the open program began with, as JSON. */
  original = "";
  /** @type {string | null} The stored text of the open draft, as this tab last saw it. */
  seen = null;

  /**
   * Notes that a program is opened.
   * @param {{files?: Record<string, string>, draft?: string}} program
   */
  begin({ files = {}, draft = "" }) {
    this.key = draft;
    this.original = JSON.stringify(files);
    const stored = this.list().find((other) => other.draft === draft);
    this.seen = stored && JSON.stringify(stored.files) === this.original ? localStorage.getItem(draft) : null;
  }

  /**
   * Stores the open program if it has been edited. It throws if the storage is full or disabled.
   * @param {Content} content
   */
  save({ main, files, settings }) {
    const text = JSON.stringify(files);
    if (text === "{}" || this.key === "" && text === this.original) return;
    if (this.key === "" || localStorage.getItem(this.key) !== this.seen) { // another tab has changed it
      this.key = Drafts.prefix + crypto.getRandomValues(new Uint32Array(2)).join("-");
    } else if (this.seen !== null) {
      const before = JSON.parse(this.seen);
      if (JSON.stringify([before.main, before.files, before.settings]) === JSON.stringify([main, files, settings])) return;
    }
    const stored = JSON.stringify({ main, files, settings, saved: Date.now() });
    localStorage.setItem(this.key, stored);
    this.seen = stored;
  }

  /** Deletes the open draft. */
  remove() {
    localStorage.removeItem(this.key);
    this.key = "";
    this.seen = null;
  }

  /** @returns {Draft[]} the drafts, latest first */
  list() {
    try {
      return Object.keys(localStorage).filter((key) => key.startsWith(Drafts.prefix)).flatMap(Drafts.read).sort((a, b) => b.saved - a.saved);
    } catch { // the storage is disabled
      return [];
    }
  }

  /**
   * @param {string} key
   * @returns {Draft[]} the draft, or nothing if its text is damaged
   */
  static read(key) {
    try {
      const draft = JSON.parse(localStorage.getItem(key) ?? "");
      return typeof draft.main === "string" && draft.files instanceof Object ? [{ ...draft, draft: key }] : [];
    } catch {
      return [];
    }
  }
}

Object.assign(globalThis, { Drafts });
