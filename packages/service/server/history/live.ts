import { notify } from "@holdfast/sdk/internal";
import { getRuntimeKey } from "hono/adapter";
import type { LockEventBody } from "../../protocol/index.ts";
import { msUntilExpiry } from "../accounts/rights.ts";
import { endOnDisconnect } from "../disconnect.ts";
import type { Handler } from "../instance/context.ts";
import { databaseProblem } from "../instance/database.ts";
import type { Service } from "../instance/service.ts";
import { tenantContext } from "../instance/tenant.ts";
import { unprocessable } from "../problem.ts";
import { pause } from "../timing.ts";
import { createFilter, isForgotten } from "./entries.ts";
import { joinFeed } from "./feed.ts";

/** A free Worker may send 50 requests, and would fail at the next. Its stream ends before, and the client resumes it. */
const MAX_WORKER_READS = 36;

export const events: Handler<"events"> = async (c, { query }) => {
  const after = c.req.header("last-event-id") || undefined;
  if (after !== undefined && !/^\d{1,19}-\d{1,19}$/.test(after))
    throw unprocessable([{ field: "Last-Event-ID", detail: "must be the id of an event." }]);
  const { service, keys, tenant, onEvent, db } = tenantContext(c);
  const maxReads = getRuntimeKey() === "workerd" ? MAX_WORKER_READS : undefined;
  db.reserve(maxReads ?? 0);
  const stream = await follow({
    service,
    key: keys.events,
    wanted: createFilter(c.get("principal"), query),
    after,
    maxReads,
    timing: { lifetimeMs: Math.min(TIMING.lifetimeMs, msUntilExpiry(c.get("principal"))) },
    request: c.req.raw,
    onTrouble: (error) =>
      notify(onEvent, {
        type: "trouble",
        at: Date.now(),
        during: "following",
        tenant,
        reason: databaseProblem(error).logMessage,
      }),
  });
  return c.body(stream, 200, {
    "content-type": "text/event-stream",
    // Otherwise nginx collects events until its buffer is full.
    "x-accel-buffering": "no",
  });
};

export interface Following {
  readonly service: Service;
  readonly key: string;
  readonly wanted: (event: LockEventBody) => boolean;
  /** The id of the last event that the client has. Without it, the stream contains new events only. */
  readonly after?: string | undefined;
  /** Its signal aborts when the client has disconnected. */
  readonly request?: Pick<Request, "signal"> | undefined;
  /** The stream ends after this many reads of the database. Default: no limit. */
  readonly maxReads?: number | undefined;
  readonly onTrouble?: ((error: unknown) => void) | undefined;
  readonly timing?: Partial<Timing>;
}

interface Timing {
  /** How often something is sent, so that proxies keep the connection open. */
  readonly keepAliveMs: number;
  /** The minimum time between two reads of the database. */
  readonly paceMs: number;
  /** How long the client may leave sent data unread. */
  readonly unreadMs: number;
  /** The maximum duration of the stream, so that revoked keys lose access. Clients continue with a new one. */
  readonly lifetimeMs: number;
}

const TIMING: Timing = { keepAliveMs: 15_000, paceMs: 250, unreadMs: 60_000, lifetimeMs: 600_000 };

const POLL_MS = 1000;
const SOON_MS = 25;

/**
 * Subscribes first and then reads, from the last id on, so that no event is missed or repeated. The history is also
 * read at regular intervals, since a notification can be lost.
 *
 * New events are read only after the client has taken the previous ones, so a slow client needs no memory. A client
 * that takes nothing for a long time is disconnected.
 */
export async function follow(following: Following): Promise<ReadableStream<Uint8Array>> {
  const { service, key, wanted, after, request, maxReads = Number.POSITIVE_INFINITY, onTrouble } = following;
  const { keepAliveMs, paceMs, unreadMs, lifetimeMs } = { ...TIMING, ...following.timing };
  const stream = new AbortController();
  if (request) endOnDisconnect(request, stream);
  const ending = stream.signal;
  const end = () => stream.abort();
  let wakeUp = new AbortController();
  const wake = () => wakeUp.abort();
  const feed = joinFeed(service, key, wake, ending);

  try {
    while ((feed.last === undefined || !feed.hasListener) && !ending.aborted)
      await (feed.hasListener ? pause(SOON_MS, ending) : feed.listen(wake, ending, end));
    const last = after ?? feed.last ?? "0-0";
    const gap = after !== undefined && !feed.covers(after) && (await isForgotten(service, key, after));
    const chunks = chunksAfter(last, `retry: 1000\n\n${gap ? "event: gap\ndata: {}\n\n" : ""}`);
    const encoder = new TextEncoder();
    let patience: ReturnType<typeof setTimeout> | undefined;
    return new ReadableStream({
      async pull(controller) {
        clearTimeout(patience);
        // After a failure of the database the stream ends normally, since clients reconnect.
        const { value } = await chunks.next().catch((error: unknown) => {
          onTrouble?.(error);
          return { value: undefined };
        });
        if (value !== undefined) {
          controller.enqueue(encoder.encode(value));
          patience = setTimeout(end, unreadMs);
        } else {
          end();
          controller.close();
        }
      },
      cancel() {
        clearTimeout(patience);
        end();
      },
    });
  } catch (error) {
    end();
    throw error;
  }

  async function* chunksAfter(id: string, preface: string): AsyncGenerator<string> {
    const endsAt = performance.now() + lifetimeMs;
    yield preface;
    let last = id;
    let saidAt = performance.now();
    let reads = 0;
    while (!ending.aborted && performance.now() < endsAt && reads < maxReads) {
      if (!feed.hasListener) await feed.listen(wake, ending, end);
      const checkedAt = performance.now();
      const isDue = feed.isDue(last, keepAliveMs);
      if (isDue) await feed.read();
      const isBehind = !feed.covers(last);
      reads += Number(isDue) + Number(isBehind);
      const found = await feed.after(last);
      const hasNew = found.last !== last;
      last = found.last;
      const text = found.entries.map((entry) => (wanted(entry.event) ? entry.text : "")).join("");
      if (text !== "" || performance.now() - saidAt >= keepAliveMs) {
        saidAt = performance.now();
        yield text || ":\n\n";
      }
      if (isBehind) continue;
      if (hasNew) await pause(Math.max(0, checkedAt + paceMs - performance.now()), ending);
      else {
        // A signal that was sent meanwhile ends the pause at once.
        await pause(Math.min(POLL_MS, keepAliveMs), AbortSignal.any([ending, wakeUp.signal]));
        wakeUp = new AbortController();
      }
    }
    // A client whose filter has matched nothing has no id, and would miss the events until it has connected again.
    if (!ending.aborted) yield `id: ${last}\n\n`;
  }
}
