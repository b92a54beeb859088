// Keeps what a page shows of the node fresh: asked for each second, and at once when something has happened.

import { pause, refused } from "./frame.js";
import { Refusal, ask, credentials, isSignedIn, leave } from "./node.js";

const STREAM_SILENCE = 15000;
const SILENT_SECONDS = 3;

// Rung when something has happened; what happens while the node is being asked counts too, as the answer may not have it.
const bell = { rung: false, ring: () => {} };

function wake() {
  bell.rung = true;
  bell.ring();
}

const rung = () => new Promise((done) => {
  bell.ring = done;
  if (bell.rung) {
    done();
  }
});

// What every such page knows; `operation` is what a person asked for last.
export function newModel(more) {
  return { view: null, events: [], operation: null, copies: {}, staleSeconds: 0, ...more };
}

// `read` asks the node and fills the model; `pace` says after how many milliseconds to do so again.
export async function watchNode({ model, read, draw, pace = () => 1000 }) {
  let answeredAt = Date.now();
  for (;;) {
    bell.rung = false;
    if (isSignedIn()) {
      try {
        await read();
        answeredAt = Date.now();
      } catch (failed) {
        if (failed instanceof Refusal && failed.problem.code === "TOO_MANY_ATTEMPTS") {
          leave(refused(failed));
        }
      }
      const silent = Math.round((Date.now() - answeredAt) / 1000);
      model.staleSeconds = isSignedIn() && silent >= SILENT_SECONDS ? silent : 0;
      draw();
    } else {
      answeredAt = Date.now();
    }
    await Promise.race([pause(document.hidden ? 5000 : pace()), rung()]);
  }
}

// Keeps the newest `most` events that fit `filter`. They come as they happen; where no stream can be had (too many, a
// proxy that waits), by asking again and again.
export async function watchEvents({ model, filter = "", most, draw }) {
  const take = (fresh) => {
    if (fresh.length > 0) {
      model.events = [...model.events, ...fresh].slice(-most);
      draw();
      wake();
    }
  };
  for (;;) {
    if (isSignedIn()) {
      try {
        const last = model.events.at(-1)?.number;
        take(await ask(`events?${filter}&limit=${most}${last === undefined ? "" : `&after=${last}`}`));
        await readStream(`after=${model.events.at(-1)?.number ?? 0}&${filter}`, take);
      } catch (failed) {
        // What the page says of the node's state tells of it; here it only means: later again.
      }
    }
    await pause(2000);
  }
}

// Reads until the stream ends or is silent for longer than its comments allow.
async function readStream(query, take) {
  const silence = new AbortController();
  let timer = setTimeout(() => silence.abort(), STREAM_SILENCE);
  // A page in the back/forward cache would keep one of the browser's six connections.
  addEventListener("pagehide", () => silence.abort(), { signal: silence.signal });
  try {
    const answer = await fetch(`api/v1/events/stream?${query}`, { headers: credentials(), signal: silence.signal });
    if (!answer.ok) {
      return;
    }
    const reader = answer.body.pipeThrough(new TextDecoderStream()).getReader();
    let text = "";
    for (;;) {
      const { done, value } = await reader.read();
      if (done || !isSignedIn()) {
        silence.abort();
        return;
      }
      clearTimeout(timer);
      timer = setTimeout(() => silence.abort(), STREAM_SILENCE);
      const messages = (text + value).split("\n\n");
      text = messages.pop();
      take(messages.flatMap((message) => message.split("\n"))
        .filter((line) => line.startsWith("data:")).map((line) => JSON.parse(line.slice(5))));
    }
  } finally {
    clearTimeout(timer);
    silence.abort();
  }
}
