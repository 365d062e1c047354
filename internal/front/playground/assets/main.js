// The page.
const live = new Engine(); // for what is asked at each keystroke

const blank = {
  main: "program.ded",
  files: { "program.ded": byId("blank").textContent.trimStart() },
};

const program = new Program(live, () => search.spare, () => touched());
const search = new Search(live, program, () => keep());
execution.begin(search);
why.begin(search);
settings.begin();

// state is all that an address shares.
const state = () => {
  const { verdict, options } = search.current ?? {};
  const searched = verdict ? options : { all: byId("all").checked };
  return { main: program.main, files: program.files, settings: settings.given, verified: Boolean(verdict), ...searched };
};

// save stores the program for the next visit. Until one is open, the page's empty state must not
// replace the stored one.
let unsaved = false;
const drafts = new Drafts();
const save = () => {
  if (!unsaved || program.main === "") return;
  unsaved = false;
  try {
    drafts.save(state());
  } catch {
    say("The browser cannot store this draft. Use Save file to keep it.");
  }
  share.keep({ ...state(), draft: drafts.key });
  listDrafts();
};

// listDrafts offers the drafts above the examples, and selects the open program.
const listDrafts = () => {
  const options = drafts.list().map(({ draft, main, files, saved }) => {
    const [firstLine] = String(files[main] ?? Object.values(files)[0]).trim().replace(/^\/\/\s*/, "").split("\n");
    const time = new Date(saved).toLocaleString([], { dateStyle: "short", timeStyle: "medium" });
    const o = element("option", base(main) + ", " + time + ": " + firstLine.slice(0, 40));
    o.value = draft;
    return o;
  });
  byId("drafts").replaceChildren(...options);
  byId("drafts").hidden = options.length === 0;
  const listed = options.some((o) => o.value === drafts.key);
  byId("discard").hidden = !listed;
  byId("examples").value = !program.edited ? program.main : listed ? drafts.key : "";
};
const saveSoon = later(300, save);
const keep = () => {
  unsaved = true;
  saveSoon();
};

// withdrawUndo removes the offer to restore a file once that would discard a later edit of it.
let withdrawUndo = () => {};

// touched is what follows a change of the program or its setting.
const touched = () => {
  if (program.main === "") return;
  withdrawUndo();
  search.status();
  share.leave(state());
  keep();
  byId("examples").value = program.edited ? drafts.key : program.main;
};

settings.changed = () => {
  program.check();
  touched();
};

let openings = 0;

// open shows a program, and verifies it where that was shared.
const open = async (next, view = new URLSearchParams()) => {
  save();
  drafts.begin(next);
  const turn = ++openings;
  search.clear();
  if (!view.has("execution")) execution.forget();
  byId("all").checked = Boolean(next.all);
  settings.reset(next.settings);
  try {
    await program.open(next);
  } catch (error) {
    say(error.message);
    return;
  }
  if (turn !== openings) return;
  let result = null;
  if (next.verified) result = await search.verify({ number: Number(view.get("execution") ?? 1), effort: next.effort });
  else if (view.get("execution") === "0") result = await search.run();
  if (view.has("execution") && result !== null && result === search.result) await execution.restore(view);
};

// instead shows another program, and offers the way back to one that was edited.
const instead = (next, words) => {
  save();
  const before = program.edited ? { ...state(), draft: drafts.key } : null;
  open(next);
  if (before) mention(words, "Back to your program", () => open(before)); // it is among the drafts too
  else unsay();
};

byId("examples").onchange = () => {
  const name = byId("examples").value;
  save();
  const draft = drafts.list().find((d) => d.draft === name);
  if (draft) instead({ ...share.sound(draft), draft: name }, "Opened the draft.");
  else if (name) instead({ main: name }, "Opened " + name + ".");
};
byId("discard").onclick = () => {
  save();
  const before = state();
  drafts.remove();
  open({ main: "delivery/simple.ded" });
  listDrafts();
  say("Deleted the draft.", "Undo", () => {
    const restored = new Drafts();
    restored.save(before);
    open({ ...before, draft: restored.key });
  });
};
byId("new").onclick = () => instead(blank, "Created a new program.");

// picked reads the files that were picked in an input, by name.
const picked = async (input) => {
  const files = {};
  for (const f of [...input.files]) files[f.name] = (await f.text()).replace(/^\uFEFF/, "").replace(/\r\n?/g, "\n");
  input.value = "";
  return files;
};
byId("file").onchange = async () => {
  const files = await picked(byId("file"));
  const [main] = Object.keys(files);
  if (main) instead({ main, files, elect: true }, "Opened " + Object.keys(files).join(", ") + ".");
};

// undoably changes some files, and offers to restore only those.
const undoably = (words, change) => {
  const { main, files: before } = program;
  change();
  const after = program.files;
  const names = Object.keys({ ...before, ...after }).filter((name) => before[name] !== after[name]);
  if (names.length === 0) return mention(words);
  say(words, "Undo", () => program.restore(main, new Map(names.map((name) => [name, before[name]]))));
  const notice = byId("said").firstChild;
  withdrawUndo = () => {
    if (notice.isConnected && names.some((name) => program.files[name] !== after[name])) unsay();
  };
};
byId("add").onclick = () => {
  byId("renaming").hidden = true;
  byId("adding").hidden = !byId("adding").hidden;
  byId("added-name").focus();
};
// freeName returns the file name in a field, or "" if a file other than own has it.
const freeName = (id, own) => {
  const name = byId(id).value.trim().replace(/(\.ded)?$/, ".ded");
  if (![...program.editors.keys(), ...program.names ?? []].some((other) => other !== own && base(other) === name)) return name;
  byId(id).setCustomValidity("The program already has a file " + name + ".");
  byId(id).reportValidity();
  byId(id).oninput = byId(id).onblur = () => byId(id).setCustomValidity("");
  return "";
};
byId("rename").onclick = () => {
  if (!program.editors.has(program.shown)) return; // the engine is still loading it
  byId("adding").hidden = true;
  byId("renaming").hidden = !byId("renaming").hidden;
  byId("new-name").value = base(program.shown);
  byId("new-name").focus();
  byId("new-name").select();
};
byId("renaming").onsubmit = (event) => {
  event.preventDefault();
  const name = freeName("new-name", program.shown);
  if (!name) return;
  byId("renaming").hidden = true;
  if (name !== base(program.shown)) program.rename(name);
};
byId("adding").onsubmit = (event) => {
  event.preventDefault();
  const name = freeName("added-name");
  if (!name) return;
  byId("adding").reset();
  byId("adding").hidden = true;
  program.add({ [name]: "" }).then(() => program.editors.get(program.shown).area.focus());
};
byId("added-file").onchange = async () => {
  const files = await picked(byId("added-file"));
  const names = Object.keys(files);
  byId("adding").hidden = true;
  if (names.length > 0) undoably("Added " + names.join(", ") + ".", () => program.add(files));
};
byId("remove").onclick = () => undoably("Removed " + base(program.shown) + ".", () => program.remove());
byId("make-main").onclick = () => program.makeMain(program.shown);
byId("download").onclick = () => {
  const editor = program.editors.get(program.shown);
  if (editor) download(base(editor.name), editor.text, "text/plain");
};
byId("share").onclick = async () => {
  await share.address(state());
  try {
    await navigator.clipboard.writeText(location.href);
    mention("Link copied to the clipboard.");
  } catch {
    mention("Link created: copy it from the address bar.");
  }
};
byId("help").onclick = () => byId("helped").showModal();

// The theme is that of the system until somebody says otherwise.
const theme = (name) => {
  if (name) document.documentElement.dataset.theme = name;
  try {
    if (name) localStorage.setItem("molly playground theme", name);
    else return localStorage.getItem("molly playground theme");
  } catch { // there is no such storage here
  }
  return null;
};
theme(theme() || undefined);
byId("theme").onclick = () => {
  const dark = document.documentElement.dataset.theme ? document.documentElement.dataset.theme === "dark" : matchMedia("(prefers-color-scheme: dark)").matches;
  theme(dark ? "light" : "dark");
};

document.addEventListener("keydown", (event) => {
  if (!event.ctrlKey && !event.metaKey) return;
  const act = { Enter: () => (event.shiftKey ? search.run() : search.verify()), ".": () => program.fixHere() }[event.key];
  if (act) {
    event.preventDefault();
    act();
  }
});

window.addEventListener("pagehide", save);
document.addEventListener("visibilitychange", save); // a phone can discard a hidden page without another event
window.addEventListener("storage", listDrafts);

window.addEventListener("hashchange", async () => {
  const next = await share.addressed();
  if (next && share.of(next) !== share.of(state())) instead(next, "Opened the shared program.");
});

(async () => {
  try {
    const first = share.first ? share.sound(JSON.parse(share.first)) : { main: "delivery/simple.ded" };
    const addressed = await share.addressed();
    share.rescue();
    const kept = share.kept();
    const next = addressed || kept || first;
    const opened = open(next, new URLSearchParams(location.search)); // the user's own files can be edited while the engine loads
    const protocols = await live.ask("library", {});
    const groups = new Map();
    const starter = ({ name }) => /^(consensus|starter)\//.test(name); // listed first, for newcomers
    for (const { name, file, title } of protocols.sort((a, b) => starter(b) - starter(a))) {
      const [series] = name.split("/");
      if (!groups.has(series)) {
        const group = element("optgroup");
        group.label = series;
        groups.set(series, group);
      }
      const o = element("option", name + ": " + title);
      o.value = file;
      groups.get(series).append(o);
    }
    byId("examples").append(...groups.values());
    listDrafts();
    performance.mark("started");
    await opened;
    if (addressed && kept && Object.keys(kept.files).length > 0 && share.of(kept) !== share.of(addressed)) {
      mention("Opened the shared program.", "Back to your program", () => open(kept));
    }
    document.body.dataset.ready = "yes";
  } catch (error) {
    say(error.message);
    byId("counted").textContent = error.message;
  }
})();
