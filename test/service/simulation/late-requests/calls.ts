import type { Random } from "../../../../packages/dev/testing/simulation/index.ts";
import type { Locks } from "../../../../packages/sdk/core/index.ts";
import type { LeaseBody } from "../../../../packages/service/protocol/index.ts";
import { sleep } from "../../../support/virtual-time/sleep.ts";
import type { LeaseView } from "../checker.ts";
import type { Caller } from "../workloads.ts";

export const MAX_HTTP_WAIT_MS = 20_000;

export interface Call {
  readonly name: string;
  readonly ttlMs: number;
  readonly waitMs: number;
  readonly random: Random;
  /** Works under the lease. */
  use(lease: LeaseView): Promise<void>;
}

export async function callSdk(locks: Locks, { name, ttlMs, waitMs, random, use }: Call): Promise<void> {
  const method = random.pick(["request", "acquire", "acquireAll"] as const);
  if (method === "request") return locks.request(name, { ttlMs, waitMs }, use);
  const options = { ttlMs, waitMs, renew: true };
  await using lease = await (method === "acquire"
    ? locks.acquire(name, options)
    : locks.acquireAll([name, `${name}-other`], options));
  await use(lease);
}

/** Lets the service wait, and retries a failure once. It sends no attempt ID. */
export async function callOverHttp(post: Caller["post"], call: Call): Promise<void> {
  const { ttlMs, waitMs, random, use } = call;
  const httpLease = new HttpLease(post, call);
  const identity = random.chance(0.3) && { owner: `caller-${random.whole(1000, 2 ** 30)}` };
  const body = { ...identity, waitMs: Math.min(waitMs, MAX_HTTP_WAIT_MS) };
  const lease = (await httpLease.obtain("acquire", body)) ?? (await httpLease.obtain("acquire", body));
  if (!lease || httpLease.remainingMs() <= 0) return;
  const { owner, fence } = lease;
  const work = use(httpLease.view(lease)).then(() => true);
  while (!(await Promise.race([work, sleep(ttlMs / 2)]))) await httpLease.obtain("extend", { owner, fence });
  await httpLease.send("release", { owner, fence });
}

/** What a plain HTTP caller knows about its lease. */
export class HttpLease {
  readonly loss: AbortController = new AbortController();
  lastErrorCode: string | undefined;
  readonly #post: Caller["post"];
  readonly #call: Call;
  #expiresAt = 0;

  constructor(post: Caller["post"], call: Call) {
    this.#post = post;
    this.#call = call;
  }

  async send(action: string, body: object): Promise<LeaseBody | undefined> {
    const path = `locks/${this.#call.name}/${action}`;
    const response = await this.#post(path, body, 2 * MAX_HTTP_WAIT_MS).catch(() => {});
    const { lease, code } = ((await response?.json()) ?? {}) as { lease?: LeaseBody; code?: string };
    this.lastErrorCode = code;
    if (code === "lost") this.loss.abort();
    return lease;
  }

  async obtain(action: "acquire" | "extend", body: object): Promise<LeaseBody | undefined> {
    const sentAt = Date.now();
    const lease = await this.send(action, { ...body, ttlMs: this.#call.ttlMs });
    if (lease) this.#expiresAt = sentAt + (lease.waitedMs ?? 0) + lease.remainingMs;
    return lease;
  }

  remainingMs(): number {
    return this.#expiresAt - Date.now();
  }

  view({ mode, fence }: LeaseBody): LeaseView {
    const { name } = this.#call;
    return {
      name,
      names: [name],
      mode,
      fence,
      signal: this.loss.signal,
      remainingMs: () => this.remainingMs(),
    };
  }
}
