import { hasCode } from "../../../packages/sdk/core/errors.ts";
import type { LeaseBody } from "../../../packages/service/protocol/index.ts";
import { sleep } from "../../support/virtual-time/sleep.ts";
import { type Caller, hold, type Workload, work } from "./workloads.ts";

const MAX_TRIES = 4;
const WAIT_MS = 3000;

const newId = ({ random }: Caller): string => `caller-id-${random.whole(0, 2 ** 30)}`;
const pause = ({ random }: Caller) => sleep(random.magnitude(10, 1000));
const probe: Workload["probe"] = ({ client }, name) => client.tryAcquire(name);

/** Like a workflow step, makes a new call with the same attempt ID after any failure. */
async function retryCall(caller: Caller, name: string): Promise<void> {
  const { checker, client, random, ttlMs } = caller;
  const options = { ttlMs, attemptId: newId(caller), waitMs: random.pick([0, WAIT_MS]) };
  for (let i = 0; i < MAX_TRIES; i++) {
    const controller = new AbortController();
    const { signal } = controller;
    const timer = setTimeout(() => controller.abort(), random.magnitude(50, 10_000));
    await using lease = await client.acquire(name, { ...options, signal }).catch((error) => {
      if (error !== signal.reason && !hasCode(error, "attempt-ended")) checker.checkError(error);
      return null;
    });
    clearTimeout(timer);
    if (lease) return await hold(caller, lease);
    await pause(caller);
  }
}

/** Like `curl --retry --max-time`, resends the same request and never withdraws it. */
async function retryRequest(caller: Caller, name: string): Promise<void> {
  const { checker, post, random, ttlMs } = caller;
  const [attemptId, owner] = [newId(caller), newId(caller)];
  const identity = random.pick([{}, { attemptId }, { owner }, { attemptId, owner }]);
  const body = { ...identity, ttlMs, waitMs: random.pick([0, WAIT_MS]) };
  for (let i = 0; i < MAX_TRIES; i++) {
    const sentAt = Date.now();
    const response = await post(`locks/${name}/acquire`, body, random.magnitude(200, 10_000)).catch(() => {});
    if (response?.ok) {
      // The service withholds the last byte if the connection breaks.
      const reply = await Promise.race([response.json(), sleep(1000)]);
      if (reply) return holdOverHttp(caller, name, (reply as { lease: LeaseBody }).lease, sentAt);
    } else if (response && ![409, 499, 503].includes(response.status))
      checker.fail(`no fault explains a response: ${await response.text()}`);
    await pause(caller);
  }
}

async function holdOverHttp(caller: Caller, name: string, lease: LeaseBody, sentAt: number): Promise<void> {
  const { checker, post, ttlMs } = caller;
  const { attemptId, fence, mode, owner } = lease;
  const remainingMs = () => sentAt + lease.remainingMs - Date.now();
  const send = (action: string, fields: object) =>
    post(`locks/${name}/${action}`, { attemptId, fence, owner, ...fields }, 5000).catch(() => {});
  if (remainingMs() > 0) {
    const { signal } = new AbortController();
    using _ = checker.hold({ name, names: [name], mode, fence, signal, remainingMs });
    await work(caller);
    const response = await send("extend", { ttlMs });
    if (response && response.status < 499 && !response.ok && remainingMs() > 0)
      checker.fail(`a live lease was deleted: ${name} (${fence})`);
  }
  await send("release", {});
}

export const RETRY_WORKLOADS: Readonly<Record<string, Workload>> = {
  "calls that reuse an attempt ID": { call: retryCall, probe },
  "plain HTTP retries": { call: retryRequest, probe, abandonedWaitMs: WAIT_MS },
};
