// The arrows of a diagram can be a few pixels apart, so click areas around them would overlap.
// The pointer selects the nearest arrow instead.

/** @typedef {{x: number, y: number}} Point */

class Arrows {
  /** How far the pointer may be from an arrow, in pixels. */
  static reach = 8;
  /** Arrows whose distances differ by less than this many pixels lie on one line. */
  static tie = 0.25;
  /** The greatest length of the segments that approximate a curve, in the units of the diagram. */
  static step = 3;

  /** @type {Map<SVGPathElement, Point[]>} */
  outlines = new Map();

  /** @param {SVGSVGElement} diagram */
  constructor(diagram) {
    this.diagram = diagram;
  }

  /**
   * Returns the arrow that is nearest to a point of the window, and those that share its line there.
   * The shortest comes first, because the others can be selected elsewhere.
   * @param {number} x
   * @param {number} y
   * @returns {Element[]}
   */
  at(x, y) {
    const toWindow = this.diagram.getScreenCTM();
    if (!toWindow) return [];
    const point = new DOMPoint(x, y).matrixTransform(toWindow.inverse());
    const reach = Arrows.reach / toWindow.a;
    const near = [];
    for (const arrow of this.diagram.querySelectorAll(".message.ask:not(.filtered)")) {
      const line = arrow.querySelector("path");
      if (!line || !Arrows.isAround(line.getBBox(), point, reach)) continue;
      const distance = this.distance(line, point);
      if (distance <= reach) near.push({ arrow, distance, length: line.getTotalLength() });
    }
    const limit = Math.min(...near.map(({ distance }) => distance)) + Arrows.tie / toWindow.a;
    return near.filter(({ distance }) => distance <= limit).sort((a, b) => a.length - b.length).map(({ arrow }) => arrow);
  }

  /**
   * @param {SVGPathElement} line
   * @param {Point} point
   */
  distance(line, point) {
    const outline = this.outlines.get(line) ?? Arrows.outline(line);
    this.outlines.set(line, outline);
    return Math.min(...outline.slice(1).map((end, i) => Arrows.fromSegment(outline[i], end, point)));
  }

  /** @param {SVGPathElement} line */
  static outline(line) {
    const length = line.getTotalLength();
    const segments = Math.max(1, Math.ceil(length / Arrows.step));
    return Array.from({ length: segments + 1 }, (_, i) => line.getPointAtLength(length * i / segments));
  }

  /**
   * @param {DOMRect} box
   * @param {Point} point
   * @param {number} margin
   */
  static isAround(box, { x, y }, margin) {
    return box.x - margin <= x && x <= box.x + box.width + margin && box.y - margin <= y && y <= box.y + box.height + margin;
  }

  /**
   * Returns the distance of a point from the segment between a and b.
   * @param {Point} a
   * @param {Point} b
   * @param {Point} point
   */
  static fromSegment(a, b, point) {
    const [dx, dy] = [b.x - a.x, b.y - a.y];
    const along = ((point.x - a.x) * dx + (point.y - a.y) * dy) / (dx * dx + dy * dy || 1);
    const share = Math.min(Math.max(along, 0), 1);
    return Math.hypot(a.x + share * dx - point.x, a.y + share * dy - point.y);
  }
}

Object.assign(globalThis, { Arrows });
