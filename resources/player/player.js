"use strict";
// Plays the film that designer/report/animation/page.py writes. Times are milliseconds of screen time.
(async () => {
  const [picture, headline, detail, previous, play, next, scrubber, clock, packed] =
    ["picture", "headline", "detail", "previous", "play", "next", "scrubber", "clock", "film"]
      .map((id) => document.getElementById(id));
  const bytes = Uint8Array.from(atob(packed.textContent), (character) => character.charCodeAt(0));
  const film = await new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate"))).json();
  const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");
  const beatEnds = [];
  for (const [end, beat] of film.moving) beatEnds[beat] = end;
  const length = beatEnds.at(-1);

  let time = 0;
  let stopAt = null; // null while paused
  let isStepping = false; // whether one beat is playing, after a step forward
  let speed = 1;
  let lastTick = 0;
  let request = 0;
  let shownBeat = -1;
  let shownItems = new Map();

  // One segment for each action of a scenario. A click goes to its start.
  const segments = film.acts.map(([title, start, duration, role]) => {
    const segment = document.createElement("button");
    segment.type = "button";
    segment.textContent = segment.title = title;
    segment.style.flexGrow = duration;
    segment.style.setProperty("--act", `var(--${role})`);
    segment.addEventListener("click", () => pauseAt(start + 1));
    return segment;
  });
  document.getElementById("acts").append(...segments);

  // Opacity multiplies into each mark; a group is not flattened first.
  function markup(number, outerOpacity) {
    const part = film.parts[number];
    if (typeof part === "string") return part;
    const [transform, ownOpacity, children] = part;
    const opacity = outerOpacity * ownOpacity;
    const placed = transform ? ` transform="${transform}"` : "";
    const faded = ownOpacity === 1 ? "" : ` fill-opacity="${opacity}" stroke-opacity="${opacity}"`;
    return `<g${placed}${faded}>${children.map((child) => markup(child, opacity)).join("")}</g>`;
  }

  function build(number) {
    const item = document.createElementNS(picture.namespaceURI, "g");
    item.innerHTML = markup(number, 1);
    return item;
  }

  // Items that the frame shares with the one before stay in the document.
  function draw(frame) {
    const items = new Map();
    const wanted = film.parts[frame][2].map((number) => {
      const item = (!items.has(number) && shownItems.get(number)) || build(number);
      items.set(number, item);
      return item;
    });
    const kept = new Set(wanted);
    for (const child of [...picture.children]) if (!kept.has(child)) child.remove();
    let cursor = picture.firstChild;
    for (const item of wanted) {
      if (item === cursor) cursor = cursor.nextSibling;
      else picture.insertBefore(item, cursor);
    }
    shownItems = items;
  }

  function minutes(milliseconds) {
    const seconds = Math.round(milliseconds / 1000);
    return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;
  }

  function show() {
    const [, beat, frame] = (reducedMotion.matches ? film.still : film.moving).find(([end]) => end >= time);
    draw(frame);
    if (beat !== shownBeat) {
      shownBeat = beat;
      [headline.textContent, detail.textContent] = film.beats[beat];
      scrubber.setAttribute("aria-valuetext", headline.textContent);
    }
    const act = film.acts.findLastIndex(([, start]) => start < time);
    segments.forEach((segment, number) => segment.setAttribute("aria-current", number === act));
    picture.setAttribute("aria-busy", stopAt !== null);
    scrubber.value = time;
    clock.textContent = `${minutes(time)} / ${minutes(length)}`;
    play.textContent = stopAt === null || isStepping ? play.dataset.play : play.dataset.pause;
  }

  function tick(now) {
    // A hidden tab gets no ticks; it resumes where it was.
    time = Math.min(time + speed * Math.min(Math.max(now - lastTick, 0), 250), stopAt);
    lastTick = now;
    if (time === stopAt) [stopAt, isStepping] = [null, false];
    else request = requestAnimationFrame(tick);
    show();
  }

  function pauseAt(position) {
    cancelAnimationFrame(request);
    [time, stopAt, isStepping] = [position, null, false];
    show();
  }

  function playTo(position, steppingSpeed) {
    cancelAnimationFrame(request);
    [isStepping, speed] = [steppingSpeed !== undefined, steppingSpeed ?? 1];
    [stopAt, lastTick] = [position, performance.now()];
    request = requestAnimationFrame(tick);
    show();
  }

  function toggle() {
    if (stopAt !== null && !isStepping) return pauseAt(time);
    if (time === length) time = 0;
    playTo(length);
  }

  // Plays the next beat and rests at its end. A second call finishes that beat at once.
  // What is left of the opening, or of a beat of the playing film, is skipped.
  function forward() {
    if (isStepping) return pauseAt(stopAt);
    if (stopAt !== null || time === 0) time = beatEnds.find((end) => end > time) ?? length;
    const beat = beatEnds.findIndex((end) => end > time);
    if (beat < 0 || beat === beatEnds.length - 1) pauseAt(length);
    else if (reducedMotion.matches) pauseAt(beatEnds[beat]);
    else playTo(beatEnds[beat], film.stepping[beat]);
  }

  function back() {
    pauseAt(beatEnds.findLast((end) => end < time) ?? 0);
  }

  const keys = {
    " ": toggle,
    ArrowRight: forward, ArrowDown: forward, PageDown: forward,
    ArrowLeft: back, ArrowUp: back, PageUp: back,
    Home: () => pauseAt(0), End: () => pauseAt(length),
  };
  document.addEventListener("keydown", (event) => {
    const pressesButton = event.key === " " && event.target instanceof HTMLButtonElement;
    if (!keys[event.key] || pressesButton || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    keys[event.key]();
  });
  play.addEventListener("click", toggle);
  next.addEventListener("click", forward);
  previous.addEventListener("click", back);
  scrubber.addEventListener("input", () => pauseAt(Number(scrubber.value)));
  reducedMotion.addEventListener("change", show);
  scrubber.max = length;
  show();
})();
