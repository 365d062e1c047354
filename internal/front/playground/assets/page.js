const byId = (id) => document.getElementById(id);

// element makes an element, with a text and a class.
const element = (name, text, className) => {
  const e = document.createElement(name);
  if (text !== undefined) e.textContent = text;
  if (className) e.className = className;
  return e;
};

// button makes a button that does something.
const button = (text, act, className) => {
  const b = element("button", text, className);
  b.type = "button";
  b.onclick = act;
  return b;
};

// later returns a function that acts once it was not called for some milliseconds.
const later = (milliseconds, act) => {
  let timer = 0;
  return (...args) => {
    clearTimeout(timer);
    timer = setTimeout(() => act(...args), milliseconds);
  };
};

let noticeTimer = 0;

// unsay removes the notice.
const unsay = () => {
  clearInterval(noticeTimer);
  byId("said").replaceChildren();
};

// say shows a notice until it is closed or replaced, with a button if it offers an action.
const say = (text, title, act) => {
  unsay();
  const place = byId("said");
  place.append(element("span", text));
  if (title) place.append(button(title, () => { unsay(); act(); }));
  place.append(button("×", unsay, "close"));
  place.lastChild.setAttribute("aria-label", "close");
};

// mention shows a notice that the user can afford to miss. It goes away after some seconds in which
// it is not in use and no search is running.
const mention = (text, title, act) => {
  say(text, title, act);
  let seconds = title ? 8 : 4;
  noticeTimer = setInterval(() => {
    const isPaused = byId("said").matches(":hover, :focus-within") || document.body.classList.contains("running");
    if (!isPaused && --seconds === 0) unsay();
  }, 1000);
};

// download offers a text as a file.
const download = (name, text, type) => {
  const a = document.createElement("a");
  a.href = URL.createObjectURL(new Blob([text], { type }));
  a.download = name;
  a.click();
  URL.revokeObjectURL(a.href);
};

// base is the name of a file without its folder.
const base = (name) => name.slice(name.lastIndexOf("/") + 1);

const { showOutput } = viewer;
