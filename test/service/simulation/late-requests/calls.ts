import type { Random } from "../../../../packages/dev/testing/simulation/index.ts";
import type { Locks } from "../../../../packages/sdk/core/index.ts";
import type { LeaseBody } from "../../../../packages/service/protocol/index.ts";
import { sleep } from "../../../core/fail-open/outage-and-outcome-helpers.ts";
import type { LeaseView } from "../checker.ts";
import type { Caller } from "../workloads.ts";

const MAX_HTTP_WAIT_MS = 20_000;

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
export async function callOverHttp(
  post: Caller["post"],
  { name, ttlMs, waitMs, random, use }: Call,
): Promise<void> {
  let expiresAt = 0;
  const loss = new AbortController();
  async function send(action: string, body: object): Promise<LeaseBody | undefined> {
    const response = await post(`locks/${name}/${action}`, body, 2 * MAX_HTTP_WAIT_MS).catch(() => {});
    const { lease, code } = ((await response?.json()) ?? {}) as { lease?: LeaseBody; code?: string };
    if (code === "lost") loss.abort();
    return lease;
  }
  async function obtain(action: "acquire" | "extend", body: object): Promise<LeaseBody | undefined> {
    const sentAt = Date.now();
    const lease = await send(action, { ...body, ttlMs });
    if (lease) expiresAt = sentAt + (lease.waitedMs ?? 0) + lease.remainingMs;
    return lease;
  }
  const remainingMs = () => expiresAt - Date.now();

  const identity = random.chance(0.3) && { owner: `caller-${random.whole(1000, 2 ** 30)}` };
  const body = { ...identity, waitMs: Math.min(waitMs, MAX_HTTP_WAIT_MS) };
  const lease = (await obtain("acquire", body)) ?? (await obtain("acquire", body));
  if (!lease || remainingMs() <= 0) return;
  const { owner, fence, mode } = lease;
  const work = use({ name, names: [name], mode, fence, signal: loss.signal, remainingMs }).then(() => true);
  while (!(await Promise.race([work, sleep(ttlMs / 2)]))) await obtain("extend", { owner, fence });
  await send("release", { owner, fence });
}
