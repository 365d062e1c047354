// The setting of the program: what the page says, and what the program's directive says where the
// page says nothing.
const settings = {
  given: {}, // what the page says
  whole: false, // the sliders show the setting of the program that is there
  changed: () => {},
  typing: "", // the field that is being typed in, whose text must stay as it is
  last: null, // the engine's answer about the settings that are given now

  open: [], // the bounds that Molly chooses
  sliders: ["eot", "eff", "crashes"],
  numbers: ["delay", "restarts", "faults", "crashUntil", "pauses", "skew"],
  boxes: ["twice", "fifo", "noLoss", "async", "reliable"],
  lists: ["nodes", "roles", "lossy", "crashable", "pausable"],

  begin() {
    for (const key of [...this.sliders, ...this.numbers]) {
      byId(key).oninput = () => {
        const value = byId(key).value;
        this.give(key, value.trim() === "" ? undefined : this.parse(value));
      };
    }
    for (const key of this.boxes) byId(key).onchange = () => this.give(key, byId(key).checked);
    for (const key of this.lists) byId(key).oninput = () => this.give(key, byId(key).value.trim() || undefined);
    byId("setting").addEventListener("focusout", () => this.commit());
    byId("own").onclick = () => this.set({});
  },

  unlimited: 2 ** 30, // failure.Unlimited

  /** Text that is no number stays, so that the engine reports it. @param {string} text @returns {number | string} */
  parse(text) {
    if (text.trim() === "any") return this.unlimited;
    return /^\s*\d+\s*$/.test(text) ? Number(text) : text.trim();
  },

  // words are the given settings in the terms of a directive.
  words() {
    const { given } = this;
    const words = {};
    const yesNo = (yes) => (yes ? "yes" : "no");
    for (const key of [...this.sliders, ...this.numbers, ...this.lists]) {
      if (key in given) words[key === "crashUntil" ? "crash-until" : key] = this.format(given[key]);
    }
    for (const key of ["twice", "fifo"]) {
      if (key in given) words[key] = yesNo(given[key]);
    }
    if ("noLoss" in given) words.loss = yesNo(!given.noLoss);
    if ("async" in given || "reliable" in given) words.async = given.reliable ? "reliable" : yesNo(given.async);
    return words;
  },

  // commit ends the typing in a field. An emptied field then shows the program's value, which applies.
  commit() {
    this.typing = "";
    if (this.last) this.known(this.last);
  },

  /** @param {number | string} value @returns {string} */
  format(value) {
    return value === this.unlimited ? "any" : String(value);
  },

  give(key, value) {
    this.typing = key;
    this.last = null;
    if (value === undefined) delete this.given[key];
    else this.given[key] = value;
    // The two boxes form one setting, and a reliable network is asynchronous.
    if (key === "async") this.given.reliable = false;
    if (key === "reliable") this.given.async = true;
    if (key === "eot" && this.whole && !this.isChosen("eff") && Number(byId("eff").value) > value) this.given.eff = value; // as far as it makes a difference
    this.show();
    this.changed();
  },

  // sound is what of settings from elsewhere can be one.
  sound(given) {
    const is = (keys, type) => keys.map((key) => [key, given[key]]).filter(([, value]) => typeof value === type);
    return Object.fromEntries([...is([...this.sliders, ...this.numbers], "number"), ...is(this.boxes, "boolean"), ...is([...this.numbers, ...this.lists], "string")]);
  },

  set(given) {
    this.given = { ...given };
    this.typing = "";
    this.last = null;
    this.show();
    this.changed();
  },

  // reset drops the values of the previous program, because another one is opened.
  reset(given) {
    Object.assign(this, { given: { ...given }, typing: "", last: null, whole: false, open: [] });
    byId("setting").reset();
    byId("size").textContent = byId("problem").textContent = "";
    this.show();
  },

  isChosen(key) { return this.open.includes(key.toUpperCase()) && !(key in this.given); },

  // show shows what the page says.
  show() {
    for (const key of [...this.sliders, ...this.numbers, ...this.lists]) {
      if (key in this.given && key !== this.typing) byId(key).value = this.format(this.given[key]);
    }
    for (const key of this.boxes) {
      if (key in this.given) byId(key).checked = this.given[key];
    }
    this.say();
  },

  say() {
    for (const key of this.sliders) {
      const value = this.given[key] ?? (this.whole ? byId(key).value : "");
      byId(key + "-value").textContent = this.isChosen(key) ? "auto" : value;
    }
    byId("own").hidden = Object.keys(this.given).length === 0;
  },

  // known shows the whole setting, as the engine knows it.
  known(answer) {
    const { setting, problem, roles, statesDelay } = answer;
    this.last = answer;
    byId("problem").textContent = problem || "";
    byId("size").textContent = setting?.size || "";
    if (!setting) return;
    this.whole = true;
    this.open = (setting.open || "").split(",");
    byId("eot").max = "eot" in this.given ? Math.max(byId("eot").max, setting.eot) : Math.max(20, 2 * setting.eot);
    byId("eff").max = Math.max(this.isChosen("eot") ? 20 : setting.eot, setting.eff); // a chosen EOT follows EFF
    byId("crashes").max = Math.max(setting.count, setting.crashes);
    byId("roles").parentElement.hidden = !roles && !("roles" in this.given);
    // Given values stay as they are, because they may be invalid, and the engine replaces role names by their nodes.
    const values = { ...setting, roles, ...this.given };
    const idle = (keys) => keys.filter((key) => key !== this.typing);
    for (const key of idle([...this.sliders, ...this.numbers])) byId(key).value = this.format(values[key] || 0);
    // A stated delay of 0 can change the verdict, so an unstated one must look different.
    if (this.typing !== "delay" && !("delay" in values) && !statesDelay) byId("delay").value = "";
    for (const key of idle(this.lists)) byId(key).value = values[key] || "";
    for (const key of this.boxes) byId(key).checked = Boolean(problem ? values[key] : setting[key]);
    this.say();
  },
};
