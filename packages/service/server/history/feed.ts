import { NoStreamsError } from "@holdfast/sdk/internal";
import type { LockEventBody } from "../../protocol/index.ts";
import type { Service } from "../instance/service.ts";
import { perService } from "../instance/service.ts";
import { eventsAfter, isAfter, latestId } from "./entries.ts";

const READ_BATCH_SIZE = 500;
const MAX_BUFFERED_EVENTS = 2000;
const HEARTBEAT_INTERVAL_MS = 1000;
/** A subscriber is presumed dead after this long without a heartbeat. A read is presumed dead if it takes this long. */
const LIVENESS_TIMEOUT_MS = 5000;
/** Without a subscription, a read is due this soon. Followers check once a second, so each check finds one due. */
const POLL_INTERVAL_MS = 900;

/**
 * Buffers recent history events for all followers (open event streams) in this instance. At any time, one follower
 * subscribes to the database and one reads from it, on behalf of the rest. Edge runtimes don't let requests share I/O,
 * so followers share only the buffered data, and each one also polls on its own timer.
 */
export class Feed {
  readonly #service: Service;
  readonly #key: string;
  #entries: Entry[] = [];
  /** The feed has every event after this ID, up to `last`. */
  #startId = "";
  last: string | undefined;
  #hasUnread = false;
  #readAt = Date.now();
  /** Whether the database has no event streams, so nothing announces new events. */
  #isPolled = false;
  /**
   * Each subscriber's last heartbeat. There can be more than one, because a subscriber whose heartbeat is late gets
   * replaced while it's still subscribed.
   */
  readonly #subscriberHeartbeats = new Map<AbortSignal, number>();
  #readingSince = 0;
  readonly followers: Set<() => void> = new Set();

  constructor(service: Service, key: string) {
    this.#service = service;
    this.#key = key;
  }

  get hasListener(): boolean {
    return [...this.#subscriberHeartbeats.values()].some((at) => Date.now() - at < LIVENESS_TIMEOUT_MS);
  }

  /**
   * Subscribes on behalf of all followers. If the database closes the subscription, this calls `end`, which must abort
   * the `stopSignal` signal. If the database has no event streams, the followers poll, and this one still counts as the
   * subscriber so that the others don't try too.
   */
  async listen(wake: () => void, stopSignal: AbortSignal, end: () => void): Promise<void> {
    const isSubscribed = this.#subscriberHeartbeats.has(stopSignal);
    const sendHeartbeat = () => this.#subscriberHeartbeats.set(stopSignal, Date.now());
    sendHeartbeat();
    if (isSubscribed) return;
    const heartbeatTimer = setInterval(sendHeartbeat, HEARTBEAT_INTERVAL_MS);
    const cleanup = () => {
      clearInterval(heartbeatTimer);
      this.#subscriberHeartbeats.delete(stopSignal);
    };
    stopSignal.addEventListener("abort", cleanup, { once: true });
    const onMessage = () => {
      this.#hasUnread = true;
      wake();
    };
    const subscription = await this.#service.store
      .subscribe(this.#key, onMessage, stopSignal)
      .catch((error) => {
        if (!(error instanceof NoStreamsError)) throw error;
      });
    this.#isPolled = !subscription;
    void subscription?.closed.then(end);
    // Events may have been missed while there was no subscriber.
    if (this.last !== undefined) this.#hasUnread = true;
    else this.#startId = this.last = await latestId(this.#service, this.#key);
  }

  /**
   * Whether this follower should read from the database for all followers. It should if it has caught up with the feed,
   * no read is in progress, and either the database has unread events or the last read is old.
   */
  isReadDue(last: string, keepAliveMs: number): boolean {
    const now = Date.now();
    const isReading = now - this.#readingSince < LIVENESS_TIMEOUT_MS;
    const maxAgeMs = this.#isPolled ? POLL_INTERVAL_MS : keepAliveMs;
    return !isReading && !this.#hasEventsAfter(last) && (this.#hasUnread || now - this.#readAt >= maxAgeMs);
  }

  async read(): Promise<void> {
    const startId = this.last ?? "0-0";
    this.#readingSince = Date.now();
    this.#hasUnread = false;
    try {
      const page = await eventsAfter(this.#service, this.#key, startId, READ_BATCH_SIZE);
      // This read was too slow, and another follower took over.
      if (this.last !== startId) return;
      this.last = page.last;
      this.#entries.push(...page.events.map(toEntry));
      const evicted = this.#entries.splice(0, this.#entries.length - MAX_BUFFERED_EVENTS);
      this.#startId = evicted.at(-1)?.id ?? this.#startId;
      this.#hasUnread ||= page.full;
      this.#readAt = Date.now();
      if (page.events.length > 0) for (const wake of this.followers) wake();
    } catch (error) {
      this.#hasUnread = true;
      throw error;
    } finally {
      this.#readingSince = 0;
    }
  }

  #hasEventsAfter(id: string): boolean {
    return this.last !== undefined && isAfter(this.last, id);
  }

  /** Whether the feed still has every event read since this ID. */
  covers(id: string): boolean {
    return this.last !== undefined && !isAfter(this.#startId, id);
  }

  async after(id: string): Promise<{ readonly entries: readonly Entry[]; readonly last: string }> {
    const { last: lastReadId = id } = this;
    if (this.covers(id)) {
      const lastSeenIndex = this.#entries.findLastIndex((entry) => !isAfter(entry.id, id));
      return {
        entries: this.#entries.slice(lastSeenIndex + 1),
        last: this.#hasEventsAfter(id) ? lastReadId : id,
      };
    }
    // The feed no longer has these events, so read the database. If the page isn't full, the follower has caught up to
    // at least `lastReadId`.
    const { events, last, full } = await eventsAfter(this.#service, this.#key, id, READ_BATCH_SIZE);
    return { entries: events.map(toEntry), last: full || isAfter(last, lastReadId) ? last : lastReadId };
  }
}

interface Entry {
  readonly id: string;
  readonly event: LockEventBody;
  readonly text: string;
}

function toEntry(event: LockEventBody): Entry {
  const { id } = event;
  return { id, event, text: `id: ${id}\nevent: lock\ndata: ${JSON.stringify(event)}\n\n` };
}

const feeds = /* @__PURE__ */ perService((): Map<string, Feed> => new Map());

/** Returns a history's feed, which exists as long as it has followers. */
export function joinFeed(service: Service, key: string, wake: () => void, stopSignal: AbortSignal): Feed {
  const feedsByKey = feeds(service);
  const feed = feedsByKey.get(key) ?? new Feed(service, key);
  feedsByKey.set(key, feed);
  feed.followers.add(wake);
  const cleanup = () => {
    feed.followers.delete(wake);
    if (feed.followers.size === 0) feedsByKey.delete(key);
  };
  stopSignal.addEventListener("abort", cleanup, { once: true });
  return feed;
}
