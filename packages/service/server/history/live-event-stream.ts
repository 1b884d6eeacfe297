import { notify } from "@holdfast/sdk/internal";
import { getRuntimeKey } from "hono/adapter";
import type { LockEventBody } from "../../protocol/index.ts";
import { sleepUnlessAborted } from "../abortable-sleep.ts";
import { msUntilExpiry } from "../accounts/permissions.ts";
import { endOnDisconnect } from "../client-disconnect.ts";
import { databaseProblem } from "../instance/database-replies.ts";
import type { Handler } from "../instance/handler-types.ts";
import type { Service } from "../instance/service-state.ts";
import { tenantContext } from "../instance/tenant-context.ts";
import { validationProblem } from "../problem-response.ts";
import { createEventFilter, mayBeTrimmedAfter } from "./read-stream-entries.ts";
import { joinFeed } from "./shared-event-feed.ts";

/** Free-plan Workers can send only 50 subrequests. The stream ends before that, and the client resumes it. */
const MAX_READS_ON_WORKERS = 36;

export const streamEvents: Handler<"events"> = async (c, { query }) => {
  const after = c.req.header("last-event-id") || undefined;
  if (after !== undefined && !/^\d{1,19}-\d{1,19}$/.test(after))
    throw validationProblem([{ field: "Last-Event-ID", detail: "must be an event ID." }]);
  const { service, keys, tenant, onEvent, db } = tenantContext(c);
  const maxReads = getRuntimeKey() === "workerd" ? MAX_READS_ON_WORKERS : undefined;
  db.reserveRequests(maxReads ?? 0);
  const stream = await followHistory({
    service,
    key: keys.events,
    wanted: createEventFilter(c.get("principal"), query),
    after,
    maxReads,
    timing: { lifetimeMs: Math.min(DEFAULT_TIMING.lifetimeMs, msUntilExpiry(c.get("principal"))) },
    request: c.req.raw,
    onDatabaseError: (error) =>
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

export interface FollowHistoryOptions {
  readonly service: Service;
  readonly key: string;
  readonly wanted: (event: LockEventBody) => boolean;
  /** The last event ID the client received. If omitted, only new events are sent. */
  readonly after?: string | undefined;
  /** The request's signal aborts when the client disconnects. */
  readonly request?: Pick<Request, "signal"> | undefined;
  /** The stream ends after this many database reads. Default: unlimited. */
  readonly maxReads?: number | undefined;
  readonly onDatabaseError?: ((error: unknown) => void) | undefined;
  readonly timing?: Partial<StreamTiming>;
}

interface StreamTiming {
  /** Interval between keep-alives, which stop proxies from closing the connection. */
  readonly keepAliveMs: number;
  /** Minimum time between database reads. */
  readonly minReadIntervalMs: number;
  /** How long the client may leave sent data unread. */
  readonly unreadMs: number;
  /** Maximum stream duration, so that revoked keys lose access. Clients then reconnect. */
  readonly lifetimeMs: number;
}

const DEFAULT_TIMING: StreamTiming = {
  keepAliveMs: 15_000,
  minReadIntervalMs: 250,
  unreadMs: 60_000,
  lifetimeMs: 600_000,
};

const POLL_INTERVAL_MS = 1000;
const SUBSCRIBE_POLL_MS = 25;

/**
 * Streams history events. Subscribes before reading from the last ID, so no event is missed or duplicated. Also polls
 * the history, because notifications can be lost.
 *
 * New events are only read once the client has consumed the previous ones, so slow clients don't use extra memory. A
 * client that stops reading is eventually disconnected.
 */
export async function followHistory(options: FollowHistoryOptions): Promise<ReadableStream<Uint8Array>> {
  const {
    service,
    key,
    wanted: matchesFilter,
    after,
    request,
    maxReads = Number.POSITIVE_INFINITY,
    onDatabaseError,
  } = options;
  const { keepAliveMs, minReadIntervalMs, unreadMs, lifetimeMs } = { ...DEFAULT_TIMING, ...options.timing };
  const streamController = new AbortController();
  if (request) endOnDisconnect(request, streamController);
  const stopSignal = streamController.signal;
  const endStream = () => streamController.abort();
  let wakeController = new AbortController();
  const wake = () => wakeController.abort();
  const feed = joinFeed(service, key, wake, stopSignal);

  try {
    while ((feed.lastId === undefined || !feed.hasListener) && !stopSignal.aborted)
      await (feed.hasListener
        ? sleepUnlessAborted(SUBSCRIBE_POLL_MS, stopSignal)
        : feed.listen(wake, stopSignal, endStream));
    const startId = after ?? feed.lastId ?? "0-0";
    const mayHaveMissedEvents =
      after !== undefined && !feed.covers(after) && (await mayBeTrimmedAfter(service, key, after));
    const chunks = chunksAfter(
      startId,
      `retry: 1000\n\n${mayHaveMissedEvents ? "event: gap\ndata: {}\n\n" : ""}`,
    );
    const encoder = new TextEncoder();
    let stalledClientTimer: ReturnType<typeof setTimeout> | undefined;
    return new ReadableStream({
      async pull(controller) {
        clearTimeout(stalledClientTimer);
        // Close the stream normally on a database failure, since clients reconnect.
        const { value } = await chunks.next().catch((error: unknown) => {
          onDatabaseError?.(error);
          return { value: undefined };
        });
        if (value !== undefined) {
          controller.enqueue(encoder.encode(value));
          stalledClientTimer = setTimeout(endStream, unreadMs);
        } else {
          endStream();
          controller.close();
        }
      },
      cancel() {
        clearTimeout(stalledClientTimer);
        endStream();
      },
    });
  } catch (error) {
    endStream();
    throw error;
  }

  async function* chunksAfter(id: string, firstChunk: string): AsyncGenerator<string> {
    const endsAt = performance.now() + lifetimeMs;
    yield firstChunk;
    let lastId = id;
    let lastSentAt = performance.now();
    let readCount = 0;
    while (!stopSignal.aborted && performance.now() < endsAt && readCount < maxReads) {
      if (!feed.hasListener) await feed.listen(wake, stopSignal, endStream);
      const checkedAt = performance.now();
      const isReadDue = feed.isReadDue(lastId, keepAliveMs);
      if (isReadDue) await feed.read();
      const isBehindFeed = !feed.covers(lastId);
      readCount += Number(isReadDue) + Number(isBehindFeed);
      const page = await feed.after(lastId);
      const hasNewEvents = page.lastId !== lastId;
      lastId = page.lastId;
      const text = page.entries.map((entry) => (matchesFilter(entry.event) ? entry.text : "")).join("");
      if (text !== "" || performance.now() - lastSentAt >= keepAliveMs) {
        lastSentAt = performance.now();
        yield text || ":\n\n";
      }
      if (isBehindFeed) continue;
      if (hasNewEvents)
        await sleepUnlessAborted(Math.max(0, checkedAt + minReadIntervalMs - performance.now()), stopSignal);
      else {
        // A wake-up that already arrived ends the pause immediately.
        await sleepUnlessAborted(
          Math.min(POLL_INTERVAL_MS, keepAliveMs),
          AbortSignal.any([stopSignal, wakeController.signal]),
        );
        wakeController = new AbortController();
      }
    }
    // Send the last ID before closing. A client whose filter matched nothing would otherwise have no ID to resume from,
    // and would miss events while reconnecting.
    if (!stopSignal.aborted) yield `id: ${lastId}\n\n`;
  }
}
