import type { Random } from "../../../../packages/dev/testing/simulation/index.ts";
import { sleep } from "../../../support/virtual-time/sleep.ts";
import type { HostLink } from "./host.ts";
import type { Rival } from "./rival.ts";

const PROBES_PER_OUTAGE = 10;

/** Cuts the callers off from one node until its vote expires, so a lease needs all its other votes. */
export class NodeOutage {
  readonly #links: HostLink[] = [];
  readonly #node: number | undefined;
  readonly #startsAfterMs: number;
  readonly #durationMs: number;
  readonly #rival: Rival;

  constructor(random: Random, nodeCount: number, ttlMs: number, rival: Rival) {
    // The last node has its own outage, at the start of the round.
    this.#node = nodeCount > 0 ? random.whole(1, nodeCount - 1) : undefined;
    this.#startsAfterMs = random.between(0, ttlMs);
    this.#durationMs = ttlMs + 1000;
    this.#rival = rival;
  }

  /** Registers a link to the database with this index, and returns it. */
  add(index: number, link: HostLink): HostLink {
    if (index === this.#node) this.#links.push(link);
    return link;
  }

  /** Call this when a lease starts. The rival can still reach the node, and keeps trying the lock. */
  async run(): Promise<void> {
    await sleep(this.#startsAfterMs);
    for (const link of this.#links) link.disconnect(this.#durationMs);
    for (let i = 0; i < PROBES_PER_OUTAGE; i++) {
      await sleep(this.#durationMs / PROBES_PER_OUTAGE);
      void this.#rival.probe();
    }
  }
}
