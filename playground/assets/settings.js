// The setting of the program: what the page says, and what the program's directive says where the
// page says nothing.
const settings = {
  given: {}, // what the page says
  whole: false, // the sliders show the setting of the program that is there
  changed: () => {},

  open: [], // the bounds that Molly chooses
  sliders: ["eot", "eff", "crashes"],
  numbers: ["delay", "restarts", "faults", "crashUntil", "pauses", "skew"],
  boxes: ["twice", "fifo", "noLoss", "async", "reliable"],
  lists: ["nodes", "roles", "lossy", "crashable", "pausable"],

  begin() {
    for (const key of [...this.sliders, ...this.numbers]) {
      byId(key).oninput = () => {
        const value = byId(key).value;
        this.give(key, value === "" ? undefined : this.parse(value));
      };
    }
    for (const key of this.boxes) byId(key).onchange = () => this.give(key, byId(key).checked);
    for (const key of this.lists) byId(key).onchange = () => this.give(key, byId(key).value.trim() || undefined);
    byId("own").onclick = () => this.set({});
  },

  unlimited: 2 ** 30, // failure.Unlimited

  /** @param {string} text @returns {number} */
  parse(text) {
    return text.trim() === "any" ? this.unlimited : Number(text);
  },

  /** @param {number | string} value @returns {string} */
  format(value) {
    return value === this.unlimited ? "any" : String(value);
  },

  give(key, value) {
    if (value === undefined || Number.isNaN(value)) delete this.given[key];
    else this.given[key] = value;
    // The two boxes form one setting, and a reliable network is asynchronous.
    if (key === "async") this.given.reliable = false;
    if (key === "reliable") this.given.async = true;
    if (key === "eot" && this.whole && Number(byId("eff").value) > value) this.given.eff = value; // as far as it makes a difference
    this.show();
    this.changed();
  },

  // sound is what of settings from elsewhere can be one.
  sound(given) {
    const is = (keys, type) => keys.map((key) => [key, given[key]]).filter(([, value]) => typeof value === type);
    return Object.fromEntries([...is([...this.sliders, ...this.numbers], "number"), ...is(this.boxes, "boolean"), ...is(this.lists, "string")]);
  },

  set(given) {
    this.given = { ...given };
    this.show();
    this.changed();
  },

  // show shows what the page says.
  show() {
    for (const key of [...this.sliders, ...this.numbers, ...this.lists]) {
      if (key in this.given) byId(key).value = this.format(this.given[key]);
    }
    for (const key of this.boxes) {
      if (key in this.given) byId(key).checked = this.given[key];
    }
    this.say();
  },

  say() {
    for (const key of this.sliders) {
      const chosen = this.open.includes(key.toUpperCase()) && !(key in this.given);
      byId(key + "-value").textContent = chosen ? "auto" : byId(key).value;
    }
    byId("own").hidden = Object.keys(this.given).length === 0;
  },

  // known shows the whole setting, as the engine knows it.
  known({ setting, problem, roles }) {
    byId("problem").textContent = problem || "";
    if (!setting) return;
    this.whole = true;
    this.open = (setting.open || "").split(",");
    byId("eot").max = "eot" in this.given ? Math.max(byId("eot").max, setting.eot) : Math.max(20, 2 * setting.eot);
    byId("eff").max = Math.max(setting.eot, setting.eff);
    byId("crashes").max = Math.max(setting.count, setting.crashes);
    for (const key of this.sliders) byId(key).value = setting[key];
    const active = document.activeElement;
    for (const key of this.numbers) if (byId(key) !== active) byId(key).value = this.format(setting[key] || 0);
    for (const key of this.boxes) byId(key).checked = Boolean(setting[key]);
    byId("roles").parentElement.hidden = !roles && !("roles" in this.given);
    // A list stays as it was typed, because the engine replaces role names by their nodes.
    const lists = { ...setting, roles, ...this.given };
    for (const key of this.lists) if (byId(key) !== active) byId(key).value = lists[key] || "";
    byId("size").textContent = setting.size || "";
    this.say();
  },
};
