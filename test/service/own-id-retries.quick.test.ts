import { describe, expect, it } from "vitest";
import { createLocks, type Locks } from "../../packages/sdk/core/index.ts";
import { OPERATOR_KEY } from "../../packages/service/server/test-service.ts";
import { withAttemptId } from "../support/multi-lock-attempt-id.ts";
import { sleep } from "../support/virtual-time/sleep.ts";
import {
  clientOf,
  createApiKey,
  dropRequest,
  healthyLink,
  type Instance,
  useVirtualService,
} from "./virtual-service.ts";

const { startInstance, connect } = useVirtualService();
const ATTEMPT_ID = "order-42";
const SHORT_TTL_MS = 5000;
const startQuorum = () => startInstance("a quorum");

/** Lets an instance's votes reach these nodes without a reply. Returns a function that delivers its cleanup. */
function cutOff(instance: Instance, votingNodes: readonly number[]): () => Promise<void> {
  const lateRequests: (() => Promise<Response>)[] = [];
  instance.link = async ({ node, body, deliver }) => {
    if (node === 3) return deliver();
    if (body.includes('"final"')) lateRequests.push(deliver);
    else if (body.includes(" exclusive ") && votingNodes.includes(node)) await deliver();
    return dropRequest();
  };
  return async () => {
    expect(lateRequests).not.toEqual([]);
    for (const deliver of lateRequests.splice(0)) await deliver();
  };
}

function missNode(instance: Instance, missedNode: number): void {
  instance.link = ({ node, deliver }) => (node === missedNode ? dropRequest() : deliver());
}

/** Acquires the locks with `ATTEMPT_ID`, and returns a function that extends the lease. */
type Caller = (instance: Instance, names: string[], token: string) => Promise<() => Promise<unknown>>;

const viaLocks =
  (connectTo: (instance: Instance) => Locks): Caller =>
  async (instance, names) => {
    const options = withAttemptId(ATTEMPT_ID, { ttlMs: SHORT_TTL_MS, waitMs: 0 });
    const lease = await connectTo(instance).acquireAll(names, options);
    return () => lease.extend(30_000);
  };

const overHttp =
  ({ waitMs = 0, usesHeader = false, sendsMinFence = false }): Caller =>
  async (instance, names, token) => {
    async function post(path: string, body: object, headers: object = {}) {
      const response = await instance.fetch(
        new Request(`https://service.virtual/v1/leases/${path}`, {
          method: "POST",
          headers: { authorization: `Bearer ${token}`, "content-type": "application/json", ...headers },
          body: JSON.stringify(body),
        }),
      );
      if (!response.ok) throw new Error(`status ${response.status}`);
      return response.json() as Promise<{ lease: { owner: string; attemptId: string; fence: number } }>;
    }
    const body = { names, waitMs, ttlMs: SHORT_TTL_MS, ...(!usesHeader && { attemptId: ATTEMPT_ID }) };
    const { lease } = await post("acquire", body, usesHeader ? { "idempotency-key": ATTEMPT_ID } : {});
    const { owner, attemptId, fence } = lease;
    const extension = { owner, attemptId, ttlMs: 30_000, ...(sendsMinFence && { minFence: fence }) };
    return () => post("extend", { leases: names.map((name) => ({ name, ...extension })) });
  };

const CALLERS: readonly [route: string, key: "operator" | "API key", caller: Caller][] = [
  ["the SDK", "operator", viaLocks(({ store }) => createLocks({ store }))],
  [
    "a wrapper that forwards only run",
    "operator",
    viaLocks(({ store }) => createLocks({ store: { run: store.run } })),
  ],
  ["plain HTTP", "operator", overHttp({})],
  ["plain HTTP", "API key", overHttp({})],
  ["a waiting HTTP request", "API key", overHttp({ waitMs: 300 })],
  ["Idempotency-Key", "API key", overHttp({ usesHeader: true })],
  ["an extension with minFence", "operator", overHttp({ sendsMinFence: true })],
];

describe.each(CALLERS)("a retry with the same ID, through %s (%s)", (_, key, call) => {
  async function failFirstCall(names: string[], votingNodes: number[]) {
    const [faulty, healthy] = [await startQuorum(), await startQuorum()];
    const token = key === "operator" ? OPERATOR_KEY : await createApiKey(healthy);
    const deliverCancel = cutOff(faulty, votingNodes);
    await expect(call(faulty, names, token)).rejects.toThrow();
    return { healthy, deliverCancel, retry: () => call(healthy, names, token) };
  }

  it.each([{ names: ["a"] }, { names: ["a", "b"] }])(
    "P1 keeps a vote for $names that it missed but then extended",
    async ({ names }) => {
      const { healthy, deliverCancel, retry } = await failFirstCall(names, [0, 1, 2]);
      missNode(healthy, 2);
      const extend = await retry();
      await sleep(500);
      missNode(healthy, 0);
      await extend();

      await sleep(SHORT_TTL_MS + 1000);
      await deliverCancel();
      for (const name of names) expect(await connect().locks.tryAcquire(name)).toBeNull();
    },
  );
});

it("P1 keeps a regained vote once an extension has counted it", async () => {
  const [faulty, healthy] = [await startQuorum(), await startQuorum()];
  const deliverCancel = cutOff(faulty, [0, 1]);
  const body = { attemptId: ATTEMPT_ID, ttlMs: SHORT_TTL_MS };
  expect(await faulty.post("locks/a/acquire", body)).toMatchObject({ status: 503 });
  const { owner } = (await healthy.post("locks/a/acquire", body)).json.lease;
  await healthy.post("locks/a/extend", { ...body, owner });
  await sleep(500);
  missNode(healthy, 0);
  expect(await healthy.post("locks/a/extend", { ...body, owner, ttlMs: 30_000 })).toMatchObject({
    status: 200,
  });

  await sleep(SHORT_TTL_MS + 1000);
  await deliverCancel();
  expect(await connect().locks.tryAcquire("a")).toBeNull();
});

it("P1 keeps a vote that the client's retry extended, despite the failed call's late withdrawal", async () => {
  const service = await startQuorum();
  const withdrawals: Request[] = [];
  const faultyClient = clientOf({
    async fetch(request) {
      if (request.url.endsWith("/withdraw")) withdrawals.push(request);
      else if (service.link === healthyLink) await service.fetch(request).then(() => missNode(service, 2));
      return dropRequest();
    },
  });
  const options = { attemptId: ATTEMPT_ID, ttlMs: SHORT_TTL_MS };
  await expect(faultyClient.tryAcquire("a", options)).rejects.toMatchObject({ code: "unavailable" });
  const lease = await clientOf(service).acquire("a", options);
  missNode(service, 0);
  await lease.extend(30_000);

  await sleep(SHORT_TTL_MS + 1000);
  service.link = healthyLink;
  expect(withdrawals).not.toEqual([]);
  for (const request of withdrawals.splice(0)) await service.fetch(request);
  expect(await connect().locks.tryAcquire("a")).toBeNull();
});

it.each([
  ["ends a lease whose acquire was resent", false],
  ["leaves an extended lease to release", true],
])("withdraw %s on a quorum", async (_, isExtended) => {
  const service = await startQuorum();
  const claim = { attemptId: ATTEMPT_ID, owner: "owner-of-mine" };
  await service.post("locks/a/acquire", claim);
  const { owner } = (await service.post("locks/a/acquire", claim)).json.lease;
  if (isExtended) await service.post("locks/a/extend", { ...claim, owner });
  await service.post("locks/a/withdraw", claim);
  expect((await connect().locks.inspect("a")).held).toBe(isExtended);
  await service.post("locks/a/release", { ...claim, owner });
  expect((await connect().locks.inspect("a")).held).toBe(false);
});
