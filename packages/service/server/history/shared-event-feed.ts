import { NoStreamsError } from "@holdfast/sdk/internal";
import type { LockEventBody } from "../../protocol/index.ts";
import type { Service } from "../instance/service-state.ts";
import { memoizePerService } from "../instance/service-state.ts";
import { isIdAfter, readEventsAfter, readLatestEventId } from "./read-stream-entries.ts";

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
export class EventFeed {
  readonly #service: Service;
  readonly #streamKey: string;
  #bufferedEvents: BufferedEvent[] = [];
  /** The feed has every event after this ID, up to `lastId`. */
  #bufferedAfterId = "";
  lastId: string | undefined;
  #hasUnreadEvents = false;
  #lastReadAt = Date.now();
  /** Whether the database has no event streams, so nothing announces new events. */
  #usesPolling = false;
  /**
   * Each subscriber's last heartbeat. There can be more than one, because a subscriber whose heartbeat is late gets
   * replaced while it's still subscribed.
   */
  readonly #subscriberHeartbeats = new Map<AbortSignal, number>();
  #readStartedAt = 0;
  readonly followers: Set<() => void> = new Set();

  constructor(service: Service, key: string) {
    this.#service = service;
    this.#streamKey = key;
  }

  get hasListener(): boolean {
    return [...this.#subscriberHeartbeats.values()].some((at) => Date.now() - at < LIVENESS_TIMEOUT_MS);
  }

  /**
   * Subscribes on behalf of all followers. If the database closes the subscription, this calls `endStream`, which must
   * abort the `stopSignal` signal. If the database has no event streams, the followers poll, and this one still counts
   * as the subscriber so that the others don't try too.
   */
  async listen(wakeEventStream: () => void, stopSignal: AbortSignal, endStream: () => void): Promise<void> {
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
      this.#hasUnreadEvents = true;
      wakeEventStream();
    };
    const subscription = await this.#service.store
      .subscribe(this.#streamKey, onMessage, stopSignal)
      .catch((error) => {
        if (!(error instanceof NoStreamsError)) throw error;
      });
    this.#usesPolling = !subscription;
    void subscription?.closed.then(endStream);
    // Events may have been missed while there was no subscriber.
    if (this.lastId !== undefined) this.#hasUnreadEvents = true;
    else this.#bufferedAfterId = this.lastId = await readLatestEventId(this.#service, this.#streamKey);
  }

  /**
   * Whether this follower should read from the database for all followers. It should if it has caught up with the feed,
   * no read is in progress, and either the database has unread events or the last read is old.
   */
  isReadDue(followerLastId: string, keepAliveMs: number): boolean {
    const now = Date.now();
    const isReading = now - this.#readStartedAt < LIVENESS_TIMEOUT_MS;
    const maxAgeMs = this.#usesPolling ? POLL_INTERVAL_MS : keepAliveMs;
    return (
      !isReading &&
      !this.#hasEventsAfter(followerLastId) &&
      (this.#hasUnreadEvents || now - this.#lastReadAt >= maxAgeMs)
    );
  }

  async read(): Promise<void> {
    const startId = this.lastId ?? "0-0";
    this.#readStartedAt = Date.now();
    this.#hasUnreadEvents = false;
    try {
      const page = await readEventsAfter(this.#service, this.#streamKey, startId, READ_BATCH_SIZE);
      // This read was too slow, and another follower took over.
      if (this.lastId !== startId) return;
      this.lastId = page.lastId;
      this.#bufferedEvents.push(...page.events.map(toBufferedEvent));
      const evictedEvents = this.#bufferedEvents.splice(0, this.#bufferedEvents.length - MAX_BUFFERED_EVENTS);
      this.#bufferedAfterId = evictedEvents.at(-1)?.id ?? this.#bufferedAfterId;
      this.#hasUnreadEvents ||= page.full;
      this.#lastReadAt = Date.now();
      if (page.events.length > 0) for (const wakeEventStream of this.followers) wakeEventStream();
    } catch (error) {
      this.#hasUnreadEvents = true;
      throw error;
    } finally {
      this.#readStartedAt = 0;
    }
  }

  #hasEventsAfter(id: string): boolean {
    return this.lastId !== undefined && isIdAfter(this.lastId, id);
  }

  /** Whether the feed still has every event read since this ID. */
  covers(id: string): boolean {
    return this.lastId !== undefined && !isIdAfter(this.#bufferedAfterId, id);
  }

  async after(id: string): Promise<{ readonly entries: readonly BufferedEvent[]; readonly lastId: string }> {
    const { lastId: lastReadId = id } = this;
    if (this.covers(id)) {
      const lastSeenIndex = this.#bufferedEvents.findLastIndex((entry) => !isIdAfter(entry.id, id));
      return {
        entries: this.#bufferedEvents.slice(lastSeenIndex + 1),
        lastId: this.#hasEventsAfter(id) ? lastReadId : id,
      };
    }
    // The feed no longer has these events, so read the database. If the page isn't full, the follower has caught up to
    // at least `lastReadId`.
    const { events, lastId, full } = await readEventsAfter(
      this.#service,
      this.#streamKey,
      id,
      READ_BATCH_SIZE,
    );
    return {
      entries: events.map(toBufferedEvent),
      lastId: full || isIdAfter(lastId, lastReadId) ? lastId : lastReadId,
    };
  }
}

interface BufferedEvent {
  readonly id: string;
  readonly event: LockEventBody;
  readonly text: string;
}

function toBufferedEvent(event: LockEventBody): BufferedEvent {
  const { id } = event;
  return { id, event, text: `id: ${id}\nevent: lock\ndata: ${JSON.stringify(event)}\n\n` };
}

const getFeeds = /* @__PURE__ */ memoizePerService((): Map<string, EventFeed> => new Map());

/** Returns a history's feed, which exists as long as it has followers. */
export function joinFeed(
  service: Service,
  key: string,
  wakeEventStream: () => void,
  stopSignal: AbortSignal,
): EventFeed {
  const feedsByKey = getFeeds(service);
  const feed = feedsByKey.get(key) ?? new EventFeed(service, key);
  feedsByKey.set(key, feed);
  feed.followers.add(wakeEventStream);
  const cleanup = () => {
    feed.followers.delete(wakeEventStream);
    if (feed.followers.size === 0) feedsByKey.delete(key);
  };
  stopSignal.addEventListener("abort", cleanup, { once: true });
  return feed;
}
