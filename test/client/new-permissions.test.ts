import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { type WatchedLock, watchLocks } from "../../packages/sdk/client/index.ts";
import { type RunningService, startService } from "./service.ts";
import { ISSUER, signToken } from "./tokens.ts";

// Tests a user creating or gaining access to a document that their page's token doesn't list.

let service: RunningService;
beforeAll(async () => {
  service = await startService({ jwt: [ISSUER], history: {} });
});
afterAll(() => service[Symbol.asyncDispose]());

/** Opens a page that locks its user's only document. Each new token lists the current `names`. */
async function openPage(fetch?: typeof globalThis.fetch) {
  const names = [service.name()];
  const getToken = vi.fn(() => signToken("ann", { names }));
  const { client } = service.client({ getToken, ...(fetch && { fetch }) });
  const lease = await client.acquire(names[0] as string);
  return { client, names, getToken, lease };
}

it("the lock of a new document can be taken at once", async () => {
  const { client, names, getToken } = await openPage();
  const created = service.name();
  names.push(created);
  await client.acquire(created);
  expect(getToken.mock.calls).toEqual([[{ refresh: false }], [{ refresh: true }]]);
});

it("a name that the next token lacks too is refused, and leaves nothing to clean up", async () => {
  const { client, getToken, lease } = await openPage();
  await expect(client.acquire(service.name())).rejects.toMatchObject({ code: "unauthorized" });
  expect(await lease.release()).toBe("released");
  await client.close();
  expect(getToken).toHaveBeenCalledTimes(2);
});

it("a refused name costs no lease while no new token can be had", async () => {
  const { client, getToken, lease } = await openPage();
  getToken.mockRejectedValue(new Error("the app is down"));
  await expect(client.acquire(service.name())).rejects.toMatchObject({ code: "unauthorized" });
  await lease.extend();
  expect(await lease.release()).toBe("released");
});

const withoutStreams: typeof fetch = async (url, init) =>
  String(url).endsWith("/v1/watch") ? new Response(null, { status: 502 }) : fetch(url, init);

it.each([
  ["a stream", undefined],
  ["polling", withoutStreams],
])("a watch by %s shows a new document, and fetches one token for a forbidden one", async (_, fetch) => {
  const { client, names, getToken, lease } = await openPage(fetch);
  const [created, forbidden] = [service.name(), service.name()];
  names.push(created);
  let states: readonly WatchedLock[] = [];
  const stop = watchLocks(client, [...names, forbidden], (locks) => {
    states = locks;
  });
  const shows = (...expected: string[]) =>
    vi.waitFor(() => expect(states.map((it) => it.error?.code ?? it.status)).toEqual(expected), 20_000);
  await shows("held", "free", "unauthorized");
  await lease.release();
  await shows("free", "free", "unauthorized");
  stop();
  expect(getToken).toHaveBeenCalledTimes(2);
});
