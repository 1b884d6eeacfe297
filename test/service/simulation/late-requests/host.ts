import type { Random } from "../../../../packages/dev/testing/simulation/index.ts";
import { type Clock, systemClock } from "../../../../packages/sdk/core/index.ts";
import { sleep } from "../../../support/virtual-time/sleep.ts";
import type { Link } from "../databases.ts";
import { FaultyLink } from "../faulty-link.ts";

const MAX_DELAY_MS = 600_000;
const GRANT_PATTERN = /"granted"|"lease"/;

export interface FaultListener {
  /** Called when a reply is lost, and when a delayed request has been executed. */
  onUnansweredRequest(): void;
  onDelay(arrivesAt: number): void;
  onOutage(forMs: number): void;
}

export interface FaultOdds {
  /** The chance that a grant or another reply starts an outage. Each host picks one pair. */
  readonly outageChances: readonly { readonly grant: number; readonly other: number }[];
  /** How many outages lose their first replies, for each outage that delays them. */
  readonly lostPerSlowReply: number;
  /** An outage delays this many requests and drops the rest, most of which are identical retries. */
  readonly maxDelayedRequests: number;
}

export interface HostLink extends Link {
  disconnect(forMs: number): void;
}

interface Outage {
  /** Until this time, requests arrive, and only their replies are affected. */
  readonly blocksAt: number;
  readonly endsAt: number;
  /** How late those replies are. If undefined, they're lost. */
  readonly replyDelayMs: number | undefined;
  readonly sparedLink: number | undefined;
  /** When all the delayed requests arrive. If undefined, each has its own delay. */
  readonly flushesAt: number | undefined;
  delayedCount: number;
}

/**
 * A caller's or service instance's machine. Replies trigger its outages, and grants most often, because an outage at
 * a random time would seldom interrupt anything.
 */
export class Host {
  /** Its timers don't fire during a pause. */
  readonly clock: Clock = {
    ...systemClock,
    setTimeout: (callback, ms) => {
      const timer = { handle: undefined as unknown };
      const fire = () => {
        if (Date.now() >= this.#resumesAt) callback();
        else timer.handle = systemClock.setTimeout(fire, this.#resumesAt - Date.now());
      };
      timer.handle = systemClock.setTimeout(fire, ms);
      return timer;
    },
    clearTimeout: (timer) => systemClock.clearTimeout((timer as { handle: unknown } | undefined)?.handle),
  };
  readonly #random: Random;
  readonly #listener: FaultListener;
  readonly #ttlMs: number;
  readonly #odds: FaultOdds;
  readonly #outageChance: FaultOdds["outageChances"][number];
  #outagesLeft: number;
  #outage: Outage | undefined;
  #resumesAt = 0;

  constructor(random: Random, listener: FaultListener, outageCount: number, ttlMs: number, odds: FaultOdds) {
    this.#random = random;
    this.#listener = listener;
    this.#outagesLeft = outageCount;
    this.#ttlMs = ttlMs;
    this.#odds = odds;
    this.#outageChance = random.pick(odds.outageChances);
  }

  /** @param downForMs - The link starts out disconnected for this long. */
  createLink(index: number, downForMs = 0): HostLink {
    const link = new FaultyLink(this.#random);
    link.startOutage("reset", downForMs);
    return {
      send: (init, handle) => link.send(init, (signal) => this.#deliver(index, () => handle(signal))),
      disconnect: (forMs) => link.startOutage("reset", forMs),
    };
  }

  async #deliver(linkIndex: number, handle: () => Promise<Response>): Promise<Response> {
    const earlierOutage = this.#outageOn(linkIndex);
    if (earlierOutage && Date.now() >= earlierOutage.blocksAt) {
      if (earlierOutage.delayedCount++ < this.#odds.maxDelayedRequests)
        void this.#deliverLate(earlierOutage, handle);
      throw new TypeError("fetch failed");
    }
    const response = await handle();
    if (response.headers.get("content-type")?.startsWith("text/event-stream")) return response;
    const text = await response.text();
    if (this.#random.chance(this.#outageChance[GRANT_PATTERN.test(text) ? "grant" : "other"]))
      this.#startOutage();
    const outage = this.#outageOn(linkIndex);
    if (outage && outage.replyDelayMs === undefined) {
      this.#listener.onUnansweredRequest();
      throw new TypeError("fetch failed");
    }
    const delayMs = Math.max(outage?.replyDelayMs ?? 0, this.#resumesAt - Date.now());
    if (delayMs > 0) await sleep(delayMs);
    return new Response(text || null, response);
  }

  async #deliverLate({ flushesAt }: Outage, handle: () => Promise<Response>): Promise<void> {
    const arrivesAt = flushesAt ?? Date.now() + this.#random.magnitude(1000, MAX_DELAY_MS);
    this.#listener.onDelay(arrivesAt);
    await sleep(arrivesAt - Date.now());
    await handle();
    this.#listener.onUnansweredRequest();
  }

  #outageOn(linkIndex: number): Outage | undefined {
    const outage = this.#outage;
    return outage && Date.now() < outage.endsAt && outage.sparedLink !== linkIndex ? outage : undefined;
  }

  #startOutage(): void {
    const [random, now] = [this.#random, Date.now()];
    if (now < (this.#outage?.endsAt ?? 0) || this.#outagesLeft-- <= 0) return;
    const forMs = random.pick([random.magnitude(1000, 20_000), this.#ttlMs + random.between(2000, 80_000)]);
    const lostReplies = Array.from({ length: this.#odds.lostPerSlowReply }, () => undefined);
    this.#outage = {
      blocksAt: now + random.magnitude(50, 1000),
      endsAt: now + forMs,
      // A grant that's this slow is extended before the caller gets it.
      replyDelayMs: random.pick([...lostReplies, 1000 + this.#ttlMs * random.between(0.06, 0.12)]),
      sparedLink: random.chance(0.3) ? random.whole(1, 3) : undefined,
      flushesAt: random.chance(0.7) ? now + random.magnitude(forMs, MAX_DELAY_MS) : undefined,
      delayedCount: 0,
    };
    const pause = () => {
      this.#resumesAt = Date.now() + random.magnitude(5000, 200_000);
    };
    if (random.chance(0.2)) setTimeout(pause, random.magnitude(1, 5000));
    this.#listener.onOutage(forMs);
  }
}
