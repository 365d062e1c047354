// A picture of the engine, in SVG: what in it is a tuple can be asked about, by pointer and key.
const picture = (place, svg, label) => {
  const image = document.importNode(new DOMParser().parseFromString(svg, "image/svg+xml").documentElement, true);
  image.setAttribute("aria-label", label);
  for (const part of image.querySelectorAll("g")) {
    const goals = goalsOf(part);
    if (goals.length === 0) continue;
    part.classList.add("ask");
    part.setAttribute("tabindex", part.classList.contains("label") ? "-1" : "0"); // its arrows are stops already
    part.setAttribute("role", "button");
    part.setAttribute("aria-label", "why " + goals.join(", "));
  }
  place.replaceChildren(image);
  const arrows = new Arrows(image);
  const pointedAt = (event) => {
    const box = event.target.closest(".ask:not(.message)");
    return box ? [box] : arrows.at(event.clientX, event.clientY);
  };
  const highlight = (part) => {
    image.querySelector(".pointed")?.classList.remove("pointed");
    part?.classList.add("pointed");
  };
  const explain = (parts) => {
    const goals = [...new Set(parts.flatMap(goalsOf))];
    if (goals.length > 0) why.ask(goals[0], goals);
  };
  const focused = (event) => [event.target.closest(".ask")].filter(Boolean);
  image.addEventListener("pointermove", (event) => highlight(pointedAt(event)[0]));
  image.addEventListener("pointerleave", () => highlight(null));
  image.addEventListener("click", (event) => explain(event.detail === 0 ? focused(event) : pointedAt(event))); // a screen reader has no pointer
  image.addEventListener("keydown", (event) => {
    if ((event.key === "Enter" || event.key === " ") && !event.ctrlKey && !event.metaKey) {
      event.preventDefault();
      explain(focused(event));
    }
  });
  const full = Number.parseFloat(image.getAttribute("width")) * 4 / 3 * 1.25; // points to pixels, a little larger than life
  place.firstElementChild.style.width = `min(${full}px, max(100%, ${full * 0.65}px))`;
};

// centre brings what a picture is about into view: the first root of a lineage.
const centre = (place) => {
  const root = place.querySelector(".root");
  if (!root) return;
  const [at, around] = [root.getBoundingClientRect(), place.getBoundingClientRect()];
  place.scrollLeft += at.left + at.width / 2 - around.left - around.width / 2;
};

// goalsOf returns the tuples that a part of a picture shows. A diagram lists them. A box of a lineage has
// one as its label or, in a causal slice, as its title.
const goalsOf = (part) => {
  if (part.dataset.tuples) return JSON.parse(part.dataset.tuples);
  const title = part.classList.contains("goal") ? part.querySelector("title")?.textContent : "";
  const goal = [part.dataset.label, title].find((text) => text && /^[A-Za-z_][\w.?]*\(.*\)@\d+$/s.test(text));
  return goal ? [goal] : [];
};
