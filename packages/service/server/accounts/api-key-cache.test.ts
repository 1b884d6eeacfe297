import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { getService } from "../instance/service-state.ts";
import { type RecordingClient, recordingClient, testService } from "../test-service.ts";
import { lookUpKey } from "./api-key-cache.ts";

const service = testService();
beforeEach(() => void vi.useFakeTimers({ toFake: ["Date"] }));
afterEach(() => void vi.useRealTimers().restoreAllMocks());

const statusOf = async (instance: RecordingClient, token: string): Promise<number> =>
  (await instance.call("GET", "/v1/me", { token })).status;

/** The instances share a database. Their options differ, because they would otherwise also share a cache. */
function twoInstances(): [RecordingClient, RecordingClient] {
  const options = service.options();
  return [recordingClient(options), recordingClient({ ...options, allowedOrigins: ["https://b.example"] })];
}

test("a revoked API key stays rejected if a lookup that read it before the revocation finishes afterward", async () => {
  const instance = recordingClient(service.options());
  const { id, key } = await instance.newKey();
  const realFetch = fetch;
  vi.spyOn(globalThis, "fetch").mockImplementationOnce(async (...lookup) => {
    const staleReply = await realFetch(...lookup);
    await instance.call("DELETE", `/v1/keys/${id}`);
    return staleReply;
  });
  expect(await statusOf(instance, key)).toBe(200);
  expect(await statusOf(instance, key)).toBe(401);
});

test("another instance rejects a revoked API key after 30 seconds, even if the key is in constant use", async () => {
  const [here, elsewhere] = twoInstances();
  const { id, key } = await here.newKey();
  await statusOf(elsewhere, key);
  await here.call("DELETE", `/v1/keys/${id}`);
  vi.advanceTimersByTime(29_999);
  expect(await statusOf(elsewhere, key)).toBe(200);
  vi.advanceTimersByTime(1);
  expect([await statusOf(elsewhere, key), await statusOf(elsewhere, key)]).toEqual([401, 401]);
});

test("another instance rejects a revoked API key after 30 seconds, even if its clock is set back", async () => {
  const [here, elsewhere] = twoInstances();
  const { id, key } = await here.newKey();
  await statusOf(elsewhere, key);
  await here.call("DELETE", `/v1/keys/${id}`);
  vi.setSystemTime(Date.now() - 3_600_000);
  vi.advanceTimersByTime(30_000);
  expect(await statusOf(elsewhere, key)).toBe(401);
});

test("another instance rejects a revoked API key after 30 seconds, even if its lookup was slow", async () => {
  const [here, elsewhere] = twoInstances();
  const { id, key } = await here.newKey();
  const realFetch = fetch;
  vi.spyOn(globalThis, "fetch").mockImplementationOnce(async (...lookup) => {
    const staleReply = await realFetch(...lookup);
    await here.call("DELETE", `/v1/keys/${id}`);
    vi.advanceTimersByTime(4000);
    return staleReply;
  });
  expect(await statusOf(elsewhere, key)).toBe(200);
  vi.advanceTimersByTime(26_000);
  expect(await statusOf(elsewhere, key)).toBe(401);
});

test("a rate-limited API key works in a new window after the clock is set back", async () => {
  const instance = recordingClient(service.options());
  const { key } = await instance.newKey({ rateLimit: { requests: 1, windowMs: 60_000 } });
  expect([await statusOf(instance, key), await statusOf(instance, key)]).toEqual([200, 429]);
  vi.setSystemTime(Date.now() - 3_600_000);
  expect(await statusOf(instance, key)).toBe(200);
});

test("an instance accepts a valid API key after its clock is set back", async () => {
  const instance = recordingClient(service.options());
  const { key } = await instance.newKey();
  expect(await statusOf(instance, `hf_${"0".repeat(12)}_${"A".repeat(32)}`)).toBe(401);
  vi.setSystemTime(Date.now() - 3_600_000);
  expect(await statusOf(instance, key)).toBe(200);
});

test.each([
  ["the operator", 404],
  ["the key itself", 401],
])("an instance drops a revoked API key from its cache if %s revokes it again there", async (who, status) => {
  const [here, elsewhere] = twoInstances();
  const { id, key } = await here.newKey({ scopes: ["locks:admin"] });
  expect(await statusOf(elsewhere, key)).toBe(200);
  await here.call("DELETE", `/v1/keys/${id}`);
  const request = who === "the operator" ? {} : { token: key };
  expect((await elsewhere.call("DELETE", `/v1/keys/${id}`, request)).status).toBe(status);
  expect(await statusOf(elsewhere, key)).toBe(401);
});

test("a revoked admin key can't revoke another key, even on an instance that has it cached", async () => {
  const [here, elsewhere] = twoInstances();
  const newAdmin = () => here.newKey({ scopes: ["locks:admin"] });
  const admin = await newAdmin();
  const revoke = ({ id }: { id: string }) => elsewhere.call("DELETE", `/v1/keys/${id}`, { token: admin.key });
  const [first, second] = [await newAdmin(), await newAdmin()];
  await revoke(first);
  await here.call("DELETE", `/v1/keys/${admin.id}`);
  expect((await revoke(second)).status).toBe(401);
  expect([await statusOf(here, first.key), await statusOf(here, second.key)]).toEqual([401, 200]);
});

test("an API key gets 503 if its cache entry has expired and the database is down", async () => {
  const instance = recordingClient(service.options());
  const { key } = await instance.newKey();
  await statusOf(instance, key);
  vi.spyOn(globalThis, "fetch").mockRejectedValue(new TypeError("fetch failed"));
  expect(await statusOf(instance, key)).toBe(200);
  vi.advanceTimersByTime(30_000);
  expect(await statusOf(instance, key)).toBe(503);
});

test("a cached API key is rejected with a wrong secret, in another namespace, and once it expires", async () => {
  const instance = recordingClient(service.options());
  const { key } = await instance.newKey({ expiresAt: Date.now() + 1000 });
  expect(await statusOf(instance, key)).toBe(200);
  expect(await statusOf(instance, key.slice(0, 16) + "A".repeat(32))).toBe(401);
  expect(await statusOf(recordingClient(service.options()), key)).toBe(401);
  vi.advanceTimersByTime(999);
  expect(await statusOf(instance, key)).toBe(200);
  vi.advanceTimersByTime(1);
  expect(await statusOf(instance, key)).toBe(401);
});

test("an instance allows 50 failed lookups and then one every 100 ms, and doesn't count valid keys", async () => {
  const instance = recordingClient(service.options());
  const unknown = (n: number): Promise<number> =>
    statusOf(instance, `hf_${String(n).padStart(12, "0")}_${"A".repeat(32)}`);
  expect(await statusOf(instance, (await instance.newKey()).key)).toBe(200);
  for (let n = 1; n <= 50; n++) expect(await unknown(n)).toBe(401);
  expect(await unknown(51)).toBe(429);
  vi.advanceTimersByTime(100);
  expect([await unknown(51), await unknown(52)]).toEqual([401, 429]);
});

test("a cold instance accepts a burst with one valid key, and another key that arrives during it", async () => {
  const options = service.options();
  const instance = recordingClient(options);
  const [busy, quiet] = [await instance.newKey(), await instance.newKey()];
  const ids = [...Array<string>(100).fill(busy.id), quiet.id];
  const records = await Promise.all(ids.map((id) => lookUpKey(getService(options), id)));
  expect(records.map((record) => record?.id)).toEqual(ids);
});

test("a burst of unknown keys gets only 50 lookups, and later ones are rejected without waiting", async () => {
  const instance = getService(service.options());
  const lookUp = (n: number) => lookUpKey(instance, String(n).padStart(12, "0")).catch(({ code }) => code);
  const results = await Promise.all(Array.from({ length: 100 }, (_, n) => lookUp(n)));
  expect(results).toEqual([...Array(50).fill(undefined), ...Array(50).fill("rate-limited")]);
  const setTimer = vi.spyOn(globalThis, "setTimeout");
  expect(await lookUp(100)).toBe("rate-limited");
  expect(setTimer).not.toHaveBeenCalled();
});
