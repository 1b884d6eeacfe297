import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { type WatchedLock, watchLocks } from "../../packages/sdk/client/index.ts";
import { ISSUER, signToken } from "./sign-jwt.ts";
import { type RunningService, startService } from "./start-lock-service.ts";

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

it("the client refreshes its token to acquire a lock that the user just gained access to", async () => {
  const { client, names, getToken } = await openPage();
  const created = service.name();
  names.push(created);
  await client.acquire(created);
  expect(getToken.mock.calls).toEqual([[{ refresh: false }], [{ refresh: true }]]);
});

it("acquire rejects with unauthorized after one token refresh if the new token lacks access too", async () => {
  const { client, getToken, lease } = await openPage();
  await expect(client.acquire(service.name())).rejects.toMatchObject({ code: "unauthorized" });
  expect(await lease.release()).toBe("released");
  await client.close();
  expect(getToken).toHaveBeenCalledTimes(2);
});

it("existing leases keep working if an acquire is unauthorized and the token refresh fails", async () => {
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
])(
  "watchLocks over %s refreshes the token once, then shows newly allowed locks but not forbidden ones",
  async (_, fetch) => {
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
  },
);
