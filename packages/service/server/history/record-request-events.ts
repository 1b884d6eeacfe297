import { toActor } from "../accounts/audit-log.ts";
import { inBackground } from "../background-tasks.ts";
import type { ServiceContext } from "../instance/handler-types.ts";
import { tenantContext } from "../instance/tenant-context.ts";
import { attemptHash } from "../tokens-and-hashes.ts";
import { type NewEvent, writeEvents } from "./write-events.ts";

export interface EventInput extends Omit<NewEvent, "at" | "actor" | "actorLabel" | "heldMs"> {
  /** The attempt ID. As with holders, only its hash is recorded. */
  readonly attempt?: string | undefined;
  /**
   * Default: now. A command that ends a lease can also grant the next one, so pass the time from before it was sent.
   */
  readonly at?: number | undefined;
}

/**
 * Assumed maximum skew between the service's and database's clocks. A grant that predates its request by more than this
 * is treated as the result of a retried acquire.
 */
const MAX_CLOCK_SKEW_MS = 1000;
/** A longer hold means the caller sent a made-up fencing token. */
const MAX_HOLD_DURATION_MS = 30 * 86_400_000;

/** Records events in the background and never throws. Skips retried acquires, which return their original lease. */
export function recordEvents(c: ServiceContext, eventInputs: EventInput | readonly EventInput[]): void {
  const { options, service } = c.var;
  if (options.onEvent === undefined && !service.options.hasHistory) return;
  const now = Date.now();
  const elapsedMs = performance.now() - c.get("arrivedAt");
  const events = [eventInputs].flat().filter((event) => !isRetriedAcquire(event, now, elapsedMs));
  if (events.length > 0) inBackground(c)(storeEvents(c, events, now));
}

/** The fencing token is approximately the time of the grant in microseconds, by the database's clock. */
function fenceToGrantTime(fence: number): number {
  return Math.floor(fence / 1000);
}

function isRetriedAcquire(
  { type, fence, waitedMs = 0 }: EventInput,
  now: number,
  elapsedMs: number,
): boolean {
  if (type !== "acquired" || fence === undefined || waitedMs > 0) return false;
  return now - fenceToGrantTime(fence) > elapsedMs + MAX_CLOCK_SKEW_MS;
}

async function storeEvents(
  c: ServiceContext,
  eventInputs: readonly EventInput[],
  now: number,
): Promise<void> {
  const context = tenantContext(c);
  const actor = toActor(c.get("principal"));
  const events = await Promise.all(eventInputs.map((event) => toNewEvent(event, actor, now)));
  await writeEvents(context, events, { together: true });
}

async function toNewEvent(
  { attempt, ...event }: EventInput,
  actor: ReturnType<typeof toActor>,
  now: number,
): Promise<NewEvent> {
  const { type, fence, expiresAt, holder } = event;
  // For a grant, take the time from the fencing token, because a grant that's delivered by a wake-up is recorded some
  // time after it happened. A lease's other events can't come before that time.
  const grantedAt = fence === undefined ? undefined : Math.min(now, fenceToGrantTime(fence));
  const at = type === "acquired" ? (grantedAt ?? now) : Math.max(event.at ?? now, grantedAt ?? 0);
  return {
    ...event,
    at,
    ...actor,
    holder: attempt === undefined ? holder : await attemptHash(attempt),
    heldMs:
      END_EVENT_TYPES.has(type) && fence !== undefined ? holdDurationMs(fence, expiresAt, at) : undefined,
  };
}

const END_EVENT_TYPES: ReadonlySet<EventInput["type"]> = new Set(["released", "expired", "lost", "broken"]);

function holdDurationMs(
  fence: number,
  expiresAt = Number.POSITIVE_INFINITY,
  endedAt: number,
): number | undefined {
  const heldMs = Math.max(0, Math.min(endedAt, expiresAt) - fenceToGrantTime(fence));
  return heldMs <= MAX_HOLD_DURATION_MS ? heldMs : undefined;
}
