import { notify } from "@holdfast/sdk/internal";
import type { LockEventBody } from "../../protocol/index.ts";
import { databaseProblem } from "../instance/database.ts";
import { mapPerService } from "../instance/service.ts";
import type { TenantContext } from "../instance/tenant.ts";
import { noteUsage } from "../inventory/lock-index.ts";
import { inParts } from "../lists.ts";
import { appendEvents } from "./append.ts";

/** An event before it is written. The database assigns its id. */
export type NewEvent = Omit<LockEventBody, "id">;

/** How long repeated reports of the same loss are ignored. */
const LOSS_KNOWN_MS = 86_400_000;

/** @param together - Whether they can be combined with events of other requests, and be written after this resolves. */
export async function writeEvents(
  context: TenantContext,
  happened: readonly NewEvent[],
  { together = false }: { readonly together?: boolean } = {},
): Promise<void> {
  const events = await withoutKnownLosses(context, happened);
  for (const event of events)
    notify(context.onEvent, { type: "lock", at: event.at, tenant: context.tenant, event });
  if (events.length === 0 || !context.service.options.hasHistory) return;
  await (together ? writeTogether : write)(context, events);
}

async function write(context: TenantContext, events: readonly NewEvent[]): Promise<void> {
  const { tenant, onEvent } = context;
  const at = Date.now();
  try {
    const inUse = events
      .filter(({ type }) => type === "acquired" || type === "queued")
      .map(({ name }) => name);
    await Promise.all([appendEvents(context, events), noteUsage(context, inUse)]);
  } catch (error) {
    const reason = databaseProblem(error).logMessage;
    notify(onEvent, { type: "trouble", at, during: "recording", reason, tenant });
  }
}

/** An expiry can be reported twice: by a check of the history, and by its holder, if that was only frozen. */
async function withoutKnownLosses(
  context: TenantContext,
  events: readonly NewEvent[],
): Promise<readonly NewEvent[]> {
  const { service } = context;
  const losses = events.filter(
    ({ type, holder }) => holder !== undefined && (type === "expired" || type === "lost"),
  );
  if (losses.length === 0 || !service.options.hasHistory) return events;
  const { losses: prefix } = context.keys;
  const pipeline = context.db.redis.pipeline();
  for (const { holder, name } of losses)
    pipeline.set(`${prefix}:${holder}:${name}`, "1", { nx: true, px: LOSS_KNOWN_MS });
  // If the database does not answer, `onEvent` still gets the event.
  const answers = await pipeline.exec<(string | null)[]>().catch(() => losses.map(() => "OK"));
  const known = new Set(losses.filter((_, i) => answers[i] === null));
  return events.filter((event) => !known.has(event));
}

interface Unwritten {
  events: NewEvent[];
  /** When the current writer began its latest write; 0 without a writer. */
  writingSince: number;
}

const PAUSE_MS = 50;
const MAX_AT_ONCE = 200;
/** The most events to keep while the database is unavailable. The oldest are dropped first. */
const MAX_KEPT = 10_000;
/** How many times one request writes for the others. Edge runtimes limit its requests and its time. */
const WRITES_PER_TURN = 20;
const TURN_MS = 5000;
/** A writer that takes longer was ended by its runtime. */
const MAX_WRITE_MS = 15_000;

const unwrittenEvents = /* @__PURE__ */ mapPerService<Unwritten>(1000);

/**
 * The first event is written at once; those that arrive meanwhile follow in the next write. So a busy service sends
 * some writes per second. Requests share only the events, not the I/O, which edge runtimes do not allow: one writes for all.
 */
async function writeTogether(context: TenantContext, events: readonly NewEvent[]): Promise<void> {
  const { service, tenant = "" } = context;
  const all = unwrittenEvents(service);
  const unwritten: Unwritten = all.get(tenant) ?? { events: [], writingSince: 0 };
  all.set(tenant, unwritten);
  unwritten.events.push(...events);
  if (unwritten.events.length > MAX_KEPT) unwritten.events.splice(0, unwritten.events.length - MAX_KEPT);
  const began = Date.now();
  if (began - unwritten.writingSince < MAX_WRITE_MS) return;

  for (let i = 0; i < WRITES_PER_TURN && unwritten.events.length > 0 && Date.now() - began < TURN_MS; i++) {
    unwritten.writingSince = Date.now();
    await write(context, unwritten.events.splice(0, MAX_AT_ONCE));
    if (unwritten.events.length > 0 && unwritten.events.length < MAX_AT_ONCE)
      await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
  }
  unwritten.writingSince = 0;
  // Otherwise these events would wait for the next request, which may be a long time away.
  await Promise.all(inParts(unwritten.events.splice(0), MAX_AT_ONCE).map((rest) => write(context, rest)));
}
