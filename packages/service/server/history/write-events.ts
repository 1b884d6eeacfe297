import { chunk, notify } from "@holdfast/sdk/internal";
import type { LockEventBody } from "../../protocol/index.ts";
import { databaseProblem } from "../instance/database-replies.ts";
import { mapPerService } from "../instance/service-state.ts";
import type { TenantContext } from "../instance/tenant-context.ts";
import { recordUsage } from "../inventory/lock-index.ts";
import { appendEvents } from "./append-to-redis-stream.ts";
import {
  clearLossMarkers,
  deduplicateLosses,
  isStart,
  type PendingEvent,
  withLossEntries,
} from "./lost-leases.ts";

/** The database assigns an event's ID. */
export type NewEvent = Omit<LockEventBody, "id">;

/** @param together - Whether the events can be batched with other requests' events and written after this resolves. */
export async function writeEvents(
  context: TenantContext,
  reportedEvents: readonly NewEvent[],
  { together = false }: { readonly together?: boolean } = {},
): Promise<void> {
  const events = await deduplicateLosses(context, reportedEvents);
  for (const event of events)
    notify(context.onEvent, { type: "lock", at: event.at, tenant: context.tenant, event });
  if (events.length === 0 || !context.service.options.hasHistory) return;
  await (together ? writeBatched : writeImmediately)(context, withLossEntries(events, reportedEvents));
}

async function writeImmediately(context: TenantContext, events: readonly PendingEvent[]): Promise<void> {
  const { tenant, onEvent } = context;
  const at = Date.now();
  try {
    const namesInUse = events.flatMap(({ event }) => (isStart(event) ? event.name : []));
    await Promise.all([
      appendEvents(context, events),
      recordUsage(context, namesInUse),
      clearLossMarkers(context, events),
    ]);
  } catch (error) {
    const reason = databaseProblem(error).logMessage;
    notify(onEvent, { type: "trouble", at, during: "recording", reason, tenant });
  }
}

interface WriteBuffer {
  events: PendingEvent[];
  /** When the current writer started its latest write, or 0 if there's no writer. */
  writingSince: number;
}

const BATCH_DELAY_MS = 50;
const MAX_BATCH_SIZE = 200;
/** Maximum events buffered while the database is unavailable. The oldest are dropped first. */
const MAX_BUFFERED_EVENTS = 10_000;
/** Maximum writes one request makes on behalf of others. Edge runtimes limit its subrequests and duration. */
const MAX_WRITES_PER_REQUEST = 20;
const MAX_WRITE_LOOP_MS = 5000;
/** A writer that takes longer is presumed terminated by its runtime. */
const WRITER_TIMEOUT_MS = 15_000;

const getWriteBuffers = /* @__PURE__ */ mapPerService<WriteBuffer>(1000);

/**
 * Writes the first event immediately and batches those that arrive meanwhile, so a busy service sends only a few writes
 * per second. Edge runtimes don't let requests share I/O, so one request writes everyone's events.
 */
async function writeBatched(context: TenantContext, events: readonly PendingEvent[]): Promise<void> {
  const { service, tenant = "" } = context;
  const bufferByTenant = getWriteBuffers(service);
  const buffer: WriteBuffer = bufferByTenant.get(tenant) ?? { events: [], writingSince: 0 };
  bufferByTenant.set(tenant, buffer);
  buffer.events.push(...events);
  if (buffer.events.length > MAX_BUFFERED_EVENTS)
    buffer.events.splice(0, buffer.events.length - MAX_BUFFERED_EVENTS);
  const startedAt = Date.now();
  if (startedAt - buffer.writingSince < WRITER_TIMEOUT_MS) return;

  for (
    let i = 0;
    i < MAX_WRITES_PER_REQUEST && buffer.events.length > 0 && Date.now() - startedAt < MAX_WRITE_LOOP_MS;
    i++
  ) {
    buffer.writingSince = Date.now();
    await writeImmediately(context, buffer.events.splice(0, MAX_BATCH_SIZE));
    if (buffer.events.length > 0 && buffer.events.length < MAX_BATCH_SIZE)
      await new Promise((resolve) => setTimeout(resolve, BATCH_DELAY_MS));
  }
  buffer.writingSince = 0;
  // Write all remaining events at once. Otherwise they'd wait for the next request, which may not come soon.
  await Promise.all(
    chunk(buffer.events.splice(0), MAX_BATCH_SIZE).map((batch) => writeImmediately(context, batch)),
  );
}
