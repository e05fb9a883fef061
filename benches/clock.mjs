// A supplied clock for a page, so that it draws the same frames however slow or busy the machine is.

/** Runs in the page, before its scripts. Time then passes only in `passTime`. */
export function supplyClock() {
  const realFrame = requestAnimationFrame;
  const realTimeout = setTimeout;
  const frames = new Map();
  const timers = new Map();
  let nowMs = 0;
  let lastId = 0;
  const add = (calls, call) => {
    lastId += 1;
    calls.set(lastId, call);
    return lastId;
  };
  performance.now = () => nowMs;
  window.requestAnimationFrame = (call) => add(frames, call);
  window.cancelAnimationFrame = (id) => frames.delete(id);
  window.setTimeout = (call, ms = 0) => add(timers, { call, dueMs: nowMs + ms });
  window.clearTimeout = (id) => timers.delete(id);

  const drawFrame = () => {
    for (const [id, call] of [...frames]) {
      if (frames.delete(id)) call(nowMs);
    }
  };
  /**
   * Passes time on a screen of 60 Hz, and returns the number of frames that the page has requested. Each is a real
   * frame of the browser. With `isSkipped`, the screen has 10 Hz, and the browser need not show the frames.
   */
  window.passTime = async (seconds, isSkipped = false) => {
    const hertz = isSkipped ? 10 : 60;
    const wait = isSkipped ? realTimeout : realFrame;
    let count = 0;
    for (let tick = 0; tick < seconds * hertz; tick += 1) {
      nowMs += 1000 / hertz;
      for (const [id, { call, dueMs }] of [...timers]) {
        if (dueMs <= nowMs && timers.delete(id)) call();
      }
      if (frames.size > 0) {
        await new Promise((resolve) => wait(() => resolve(drawFrame())));
        count += 1;
      }
    }
    // The other processes are still at work on the last frame.
    await new Promise((resolve) => realFrame(() => realFrame(resolve)));
    return count;
  };
}
