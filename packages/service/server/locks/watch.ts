import { notify } from "@holdfast/sdk/internal";
import { getRuntimeKey } from "hono/adapter";
import type { LockStatesBody } from "../../protocol/index.ts";
import { mayName, needScope } from "../accounts/permissions.ts";
import { announcedNames } from "../history/announcements.ts";
import type { Handler, ServiceContext } from "../instance/context.ts";
import { databaseProblem } from "../instance/database.ts";
import { tenantContext } from "../instance/tenant.ts";
import { pause } from "../timing.ts";
import { connect } from "./connection.ts";
import { createEventStream, type EventStream } from "./event-stream.ts";
import { readStates } from "./read-states.ts";

/**
 * Polling catches lease expirations and direct SDK calls, which aren't announced. Each read is billed as two commands.
 */
export const READ_EVERY_MS = 15_000;
/** Minimum time between reads, however often a lock changes. */
const PACE_MS = 200;
/** Streams end after this long so revoked keys lose access. Clients then reconnect. */
export const LIFETIME_MS = 600_000;
/**
 * On Workers, the stream ends when fewer than this many requests remain in its budget, because a free-plan Worker can
 * make only 50 outgoing requests.
 */
const REQUESTS_PER_READ = 10;

/** `POST /v1/watch/once` */
export const watchOnce: Handler<"watchOnce"> = async (c, { body: { names } }) =>
  c.json({ states: await readStates(c, allowedNames(c, names)) } satisfies LockStatesBody, 200);

/** `POST /v1/watch`. Subscribes before reading so no change is missed. */
export const watch: Handler<"watch"> = async (c, { body }) => {
  if (body.channel !== undefined) needScope(c, "locks:acquire");
  const stream = createEventStream(c);
  const watcher = new Watcher(c, allowedNames(c, body.names), stream);
  try {
    const [channel] = await Promise.all([forwardWakeUps(c, body.channel, stream), watcher.listen()]);
    await watcher.sendChanges();
    stream.send("open", channel ?? "");
  } catch (error) {
    stream.end();
    throw error;
  }
  return stream.respond(() => watcher.follow());
};

/** Drops forbidden names instead of failing the whole list. */
function allowedNames(c: ServiceContext, names: readonly string[]): string[] {
  return [...new Set(names)].filter((name) => mayName(c.var.principal, name));
}

/** Returns the channel if subscribed. Otherwise, waiters fall back to polling. */
async function forwardWakeUps(c: ServiceContext, channel: string | undefined, stream: EventStream) {
  const { subscribe } = connect(c);
  if (channel === undefined || !subscribe) return undefined;
  const forward = (message: string) => stream.send("wake-up", message);
  const subscription = await subscribe(channel, forward, stream.ending).catch(() => undefined);
  void subscription?.closed.then(stream.end);
  return subscription && channel;
}

class Watcher {
  readonly #c: ServiceContext;
  readonly #names: readonly string[];
  readonly #stream: EventStream;
  /** The last JSON sent, by lock name. */
  readonly #sent = new Map<string, string>();
  /** Locks announced since the last read. */
  #announced = new Set<string>();
  #announcement = new AbortController();

  constructor(c: ServiceContext, names: readonly string[], stream: EventStream) {
    this.#c = c;
    this.#names = names;
    this.#stream = stream;
  }

  /** If history is disabled or the database rejects the subscription, only polling detects changes. */
  async listen(): Promise<void> {
    const { service, keys } = tenantContext(this.#c);
    if (!service.options.hasHistory) return;
    const watched = new Set(this.#names);
    const hear = (message: string) => {
      for (const name of announcedNames(message) ?? watched) if (watched.has(name)) this.#announced.add(name);
      if (this.#announced.size > 0) this.#announcement.abort();
    };
    const { ending, end } = this.#stream;
    const subscription = await service.store.subscribe(keys.events, hear, ending).catch(() => undefined);
    void subscription?.closed.then(end);
  }

  async sendChanges(): Promise<void> {
    const announced = this.#announced;
    this.#announced = new Set();
    this.#announcement = new AbortController();
    for (const state of await readStates(this.#c, this.#names, announced)) {
      const text = JSON.stringify(state);
      if (this.#sent.get(state.name) !== text) this.#stream.send("state", text);
      this.#sent.set(state.name, text);
    }
  }

  /** Resolves even after a database failure, because clients reconnect. */
  async follow(): Promise<void> {
    const { db, onEvent, tenant } = tenantContext(this.#c);
    const { ending, end } = this.#stream;
    void pause(LIFETIME_MS, ending).then(end);
    try {
      while (getRuntimeKey() !== "workerd" || db.hasRequests(REQUESTS_PER_READ)) {
        await pause(PACE_MS, ending);
        await pause(READ_EVERY_MS - PACE_MS, AbortSignal.any([ending, this.#announcement.signal]));
        if (ending.aborted) return;
        await this.sendChanges();
      }
    } catch (error) {
      const reason = databaseProblem(error).logMessage;
      notify(onEvent, { type: "trouble", at: Date.now(), during: "following", tenant, reason });
    }
  }
}
