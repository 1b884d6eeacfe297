import type { Locks } from "../../../../packages/sdk/core/index.ts";
import { sleep } from "../../../support/virtual-time/sleep.ts";
import type { Checker } from "../checker.ts";

/** One more than a lock's record remembers. */
const FORGETTING_LEASE_COUNT = 17;
const SHORT_TTL_MS = 50;
/** Lets the cleanup that a request started reach the databases. */
const PROBE_DELAY_MS = 200;

/** A caller with a healthy network. A missing lease only shows if someone else asks for the lock. */
export class Rival {
  readonly #locks: Locks;
  readonly #checker: Checker;
  readonly #name: string;
  #isProbePending = false;

  constructor(locks: Locks, checker: Checker, name: string) {
    this.#locks = locks;
    this.#checker = checker;
    this.#name = name;
  }

  /** Takes the lock if it's free, and lets the lease expire. */
  async take(ttlMs: number): Promise<boolean> {
    const lease = await this.#locks
      .tryAcquire(this.#name, { ttlMs })
      .catch((error) => this.#checker.checkError(error));
    if (lease) this.#checker.hold(lease);
    return Boolean(lease);
  }

  async probe(): Promise<void> {
    if (this.#isProbePending) return;
    this.#isProbePending = true;
    await sleep(PROBE_DELAY_MS);
    this.#isProbePending = false;
    await this.take(SHORT_TTL_MS);
  }

  /** Makes a free lock forget its ended attempts. */
  async expireManyLeases(): Promise<void> {
    for (let i = 0; i < FORGETTING_LEASE_COUNT && (await this.take(SHORT_TTL_MS)); i++)
      await sleep(SHORT_TTL_MS);
  }
}
