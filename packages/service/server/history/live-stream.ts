import { notify } from "@holdfast/sdk/internal";
import { getRuntimeKey } from "hono/adapter";
import type { LockEventBody } from "../../protocol/index.ts";
import { msUntilExpiry } from "../accounts/permissions.ts";
import { endOnDisconnect } from "../disconnect.ts";
import type { Handler } from "../instance/context.ts";
import { databaseProblem } from "../instance/database.ts";
import type { Service } from "../instance/service.ts";
import { tenantContext } from "../instance/tenant.ts";
import { unprocessable } from "../problem.ts";
import { sleepUnlessAborted } from "../timing.ts";
import { createFilter, mayBeTrimmedAfter } from "./entries.ts";
import { joinFeed } from "./feed.ts";

/** Free-plan Workers can send only 50 subrequests. The stream ends before that, and the client resumes it. */
const MAX_WORKER_READS = 36;

export const events: Handler<"events"> = async (c, { query }) => {
  const after = c.req.header("last-event-id") || undefined;
  if (after !== undefined && !/^\d{1,19}-\d{1,19}$/.test(after))
    throw unprocessable([{ field: "Last-Event-ID", detail: "must be an event ID." }]);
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
    // Otherwise nginx holds events until its buffer is full.
    "x-accel-buffering": "no",
  });
};

export interface FollowOptions {
  readonly service: Service;
  readonly key: string;
  readonly wanted: (event: LockEventBody) => boolean;
  /** The last event ID the client received. If omitted, only new events are sent. */
  readonly after?: string | undefined;
  /** The request's signal aborts when the client disconnects. */
  readonly request?: Pick<Request, "signal"> | undefined;
  /** The stream ends after this many database reads. Default: unlimited. */
  readonly maxReads?: number | undefined;
  readonly onTrouble?: ((error: unknown) => void) | undefined;
  readonly timing?: Partial<Timing>;
}

interface Timing {
  /** Interval between keep-alives, which stop proxies from closing the connection. */
  readonly keepAliveMs: number;
  /** Minimum time between database reads. */
  readonly minReadIntervalMs: number;
  /** How long the client may leave sent data unread. */
  readonly unreadMs: number;
  /** Maximum stream duration, so that revoked keys lose access. Clients then reconnect. */
  readonly lifetimeMs: number;
}

const TIMING: Timing = { keepAliveMs: 15_000, minReadIntervalMs: 250, unreadMs: 60_000, lifetimeMs: 600_000 };

const POLL_MS = 1000;
const SUBSCRIBE_POLL_MS = 25;

/**
 * Streams history events. Subscribes before reading from the last ID, so no event is missed or duplicated. Also polls
 * the history, because notifications can be lost.
 *
 * New events are only read once the client has consumed the previous ones, so slow clients don't use extra memory. A
 * client that stops reading is eventually disconnected.
 */
export async function follow(options: FollowOptions): Promise<ReadableStream<Uint8Array>> {
  const { service, key, wanted, after, request, maxReads = Number.POSITIVE_INFINITY, onTrouble } = options;
  const { keepAliveMs, minReadIntervalMs, unreadMs, lifetimeMs } = { ...TIMING, ...options.timing };
  const streamController = new AbortController();
  if (request) endOnDisconnect(request, streamController);
  const stopSignal = streamController.signal;
  const end = () => streamController.abort();
  let wakeUp = new AbortController();
  const wake = () => wakeUp.abort();
  const feed = joinFeed(service, key, wake, stopSignal);

  try {
    while ((feed.last === undefined || !feed.hasListener) && !stopSignal.aborted)
      await (feed.hasListener
        ? sleepUnlessAborted(SUBSCRIBE_POLL_MS, stopSignal)
        : feed.listen(wake, stopSignal, end));
    const last = after ?? feed.last ?? "0-0";
    const hasGap =
      after !== undefined && !feed.covers(after) && (await mayBeTrimmedAfter(service, key, after));
    const chunks = chunksAfter(last, `retry: 1000\n\n${hasGap ? "event: gap\ndata: {}\n\n" : ""}`);
    const encoder = new TextEncoder();
    let unreadTimer: ReturnType<typeof setTimeout> | undefined;
    return new ReadableStream({
      async pull(controller) {
        clearTimeout(unreadTimer);
        // Close the stream normally on a database failure, since clients reconnect.
        const { value } = await chunks.next().catch((error: unknown) => {
          onTrouble?.(error);
          return { value: undefined };
        });
        if (value !== undefined) {
          controller.enqueue(encoder.encode(value));
          unreadTimer = setTimeout(end, unreadMs);
        } else {
          end();
          controller.close();
        }
      },
      cancel() {
        clearTimeout(unreadTimer);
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
    let lastSentAt = performance.now();
    let reads = 0;
    while (!stopSignal.aborted && performance.now() < endsAt && reads < maxReads) {
      if (!feed.hasListener) await feed.listen(wake, stopSignal, end);
      const checkedAt = performance.now();
      const isDue = feed.isReadDue(last, keepAliveMs);
      if (isDue) await feed.read();
      const isBehind = !feed.covers(last);
      reads += Number(isDue) + Number(isBehind);
      const page = await feed.after(last);
      const hasNew = page.last !== last;
      last = page.last;
      const text = page.entries.map((entry) => (wanted(entry.event) ? entry.text : "")).join("");
      if (text !== "" || performance.now() - lastSentAt >= keepAliveMs) {
        lastSentAt = performance.now();
        yield text || ":\n\n";
      }
      if (isBehind) continue;
      if (hasNew)
        await sleepUnlessAborted(Math.max(0, checkedAt + minReadIntervalMs - performance.now()), stopSignal);
      else {
        // A wake-up that already arrived ends the pause immediately.
        await sleepUnlessAborted(
          Math.min(POLL_MS, keepAliveMs),
          AbortSignal.any([stopSignal, wakeUp.signal]),
        );
        wakeUp = new AbortController();
      }
    }
    // Send the last ID before closing. A client whose filter matched nothing would otherwise have no ID to resume from,
    // and would miss events while reconnecting.
    if (!stopSignal.aborted) yield `id: ${last}\n\n`;
  }
}
