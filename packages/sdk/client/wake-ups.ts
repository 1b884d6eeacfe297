import { abortedBy } from "../core/abort.ts";
import { backgroundTimer } from "../core/clock.ts";
import type { Clock } from "../core/index.ts";
import { readLines } from "../core/store/rest-protocol.ts";
import type { Subscribe } from "../core/store/store.ts";
import { subscribeBy } from "../core/store/subscribe.ts";
import type { Attempts } from "./attempts.ts";
import type { Session } from "./commands.ts";
import type { Transport } from "./transport.ts";

/** The service sends comments more often than this. A stream that is silent for longer is dead. */
const SILENCE_MS = 40_000;

export function subscribeOver(
  transport: Transport,
  attempts: Attempts,
  session: Session,
  clock: Clock,
  timeoutMs: number,
): Subscribe {
  return subscribeBy(clock, timeoutMs, async (channel, { ready, heard }, signal) => {
    const silent = new AbortController();
    const ended = abortedBy(signal, session.signal, silent.signal);
    let timer: unknown;
    const onBytes = () => {
      clock.clearTimeout(timer);
      timer = backgroundTimer(clock, () => silent.abort(), SILENCE_MS);
    };
    const onEvent = (type: string, data: string) => {
      if (type === "open") ready();
      if (type === "wake-up") heard(unlessReleased(attempts, data));
    };
    try {
      const { ok, body } = await transport.open({ path: "v1/wake-ups", body: { channel } }, ended.signal);
      if (ok && body) await readEvents(body, onEvent, onBytes, ended.signal);
      else await body?.cancel();
    } finally {
      clock.clearTimeout(timer);
      ended.stop();
    }
  });
}

/** If the page has released the grant meanwhile, the waiter is told to ask the service instead. */
function unlessReleased(attempts: Attempts, message: string): string {
  const [type, nonce = "", fence] = message.split(" ");
  return type !== "granted" || attempts.grantedByWakeUp(nonce, Number(fence)) ? message : "ask";
}

/** The longest partial line, far more than any wake-up has. */
const MAX_REST = 65_536;

/** Reads Server-Sent Events (HTML standard §9.2.6). `onBytes` is called for all data, comments included. */
function readEvents(
  body: ReadableStream<Uint8Array>,
  onEvent: (type: string, data: string) => void,
  onBytes: () => void,
  signal: AbortSignal,
): Promise<void> {
  let type = "";
  let data: string[] = [];
  const onLines = (lines: readonly string[]) => {
    onBytes();
    for (const line of lines) {
      const [, field, text = ""] = /^(\w+)(?:: ?(.*))?$/.exec(line) ?? [];
      if (field === "event") type = text;
      if (field === "data") data.push(text);
      if (line !== "") continue;
      if (type !== "" || data.length > 0) onEvent(type, data.join("\n"));
      type = "";
      data = [];
    }
  };
  return readLines(body, MAX_REST, onLines, signal);
}
