import { NoStreamsError } from "@holdfast/sdk/internal";
import type { LockEventBody } from "../../protocol/index.ts";
import type { Service } from "../instance/service.ts";
import { perService } from "../instance/service.ts";
import { eventsAfter, isAfter, latestId } from "./entries.ts";

const BATCH = 500;
const MAX_COUNT = 2000;
const BEAT_MS = 1000;
/** A subscriber is presumed dead after this long without a heartbeat. A read is presumed dead if it takes this long. */
const GONE_MS = 5000;
/** Without a subscription, a read is due this soon. Followers check once a second, so each check finds one due. */
const POLLED_READ_MS = 900;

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
  #from = "";
  last: string | undefined;
  #hasUnread = false;
  #readAt = Date.now();
  /** Whether the database has no event streams, so nothing announces new events. */
  #isPolled = false;
  /**
   * Each subscriber's last heartbeat. There can be more than one, because a subscriber whose heartbeat is late gets
   * replaced while it's still subscribed.
   */
  readonly #listeners = new Map<AbortSignal, number>();
  #readingSince = 0;
  readonly followers: Set<() => void> = new Set();

  constructor(service: Service, key: string) {
    this.#service = service;
    this.#key = key;
  }

  get hasListener(): boolean {
    return [...this.#listeners.values()].some((at) => Date.now() - at < GONE_MS);
  }

  /**
   * Subscribes on behalf of all followers. If the database closes the subscription, this calls `end`, which must abort
   * the `ending` signal. If the database has no event streams, the followers poll, and this one still counts as the
   * subscriber so that the others don't try too.
   */
  async listen(wake: () => void, ending: AbortSignal, end: () => void): Promise<void> {
    const isSubscribed = this.#listeners.has(ending);
    const beat = () => this.#listeners.set(ending, Date.now());
    beat();
    if (isSubscribed) return;
    const beating = setInterval(beat, BEAT_MS);
    const leave = () => {
      clearInterval(beating);
      this.#listeners.delete(ending);
    };
    ending.addEventListener("abort", leave, { once: true });
    const hear = () => {
      this.#hasUnread = true;
      wake();
    };
    const subscription = await this.#service.store.subscribe(this.#key, hear, ending).catch((error) => {
      if (!(error instanceof NoStreamsError)) throw error;
    });
    this.#isPolled = !subscription;
    void subscription?.closed.then(end);
    // Events may have been missed while there was no subscriber.
    if (this.last !== undefined) this.#hasUnread = true;
    else this.#from = this.last = await latestId(this.#service, this.#key);
  }

  /**
   * Whether this follower should read from the database for all followers. It should if it has caught up with the feed,
   * no read is in progress, and either the database has unread events or the last read is old.
   */
  isDue(last: string, keepAliveMs: number): boolean {
    const now = Date.now();
    const isRead = now - this.#readingSince < GONE_MS;
    const maxAgeMs = this.#isPolled ? POLLED_READ_MS : keepAliveMs;
    return !isRead && !this.#hasAfter(last) && (this.#hasUnread || now - this.#readAt >= maxAgeMs);
  }

  async read(): Promise<void> {
    const begin = this.last ?? "0-0";
    this.#readingSince = Date.now();
    this.#hasUnread = false;
    try {
      const found = await eventsAfter(this.#service, this.#key, begin, BATCH);
      // This read was too slow, and another follower took over.
      if (this.last !== begin) return;
      this.last = found.last;
      this.#entries.push(...found.events.map(toEntry));
      const surplus = this.#entries.splice(0, this.#entries.length - MAX_COUNT);
      this.#from = surplus.at(-1)?.id ?? this.#from;
      this.#hasUnread ||= found.full;
      this.#readAt = Date.now();
      if (found.events.length > 0) for (const wake of this.followers) wake();
    } catch (error) {
      this.#hasUnread = true;
      throw error;
    } finally {
      this.#readingSince = 0;
    }
  }

  #hasAfter(id: string): boolean {
    return this.last !== undefined && isAfter(this.last, id);
  }

  /** Whether the feed still has every event read since this ID. */
  covers(id: string): boolean {
    return this.last !== undefined && !isAfter(this.#from, id);
  }

  async after(id: string): Promise<{ readonly entries: readonly Entry[]; readonly last: string }> {
    const { last: reached = id } = this;
    if (this.covers(id)) {
      const older = this.#entries.findLastIndex((entry) => !isAfter(entry.id, id));
      return { entries: this.#entries.slice(older + 1), last: this.#hasAfter(id) ? reached : id };
    }
    // The feed no longer has these events, so read the database. If the page isn't full, the follower has caught up to
    // at least `reached`.
    const { events, last, full } = await eventsAfter(this.#service, this.#key, id, BATCH);
    return { entries: events.map(toEntry), last: full || isAfter(last, reached) ? last : reached };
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
export function joinFeed(service: Service, key: string, wake: () => void, ending: AbortSignal): Feed {
  const all = feeds(service);
  const feed = all.get(key) ?? new Feed(service, key);
  all.set(key, feed);
  feed.followers.add(wake);
  const leave = () => {
    feed.followers.delete(wake);
    if (feed.followers.size === 0) all.delete(key);
  };
  ending.addEventListener("abort", leave, { once: true });
  return feed;
}
