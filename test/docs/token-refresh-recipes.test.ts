import { hash } from "node:crypto";
import { afterEach, describe, expect, it, vi } from "vitest";
import { refreshSession } from "../../examples/recipes/src/tokens/cookie-session.ts";
import { createTokens } from "../../examples/recipes/src/tokens/rotation.ts";
import { createLocks } from "../../packages/sdk/core/index.ts";
import { createOnce } from "../../packages/sdk/once/index.ts";
import { throwing } from "../cron/client-helpers.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { compileSample, passTime, useEmptyDatabase } from "./recipe-helpers.ts";

const HOUR_MS = 3_600_000;
const REFRESH_KEY = "crm:holdfast:refresh-token:ann";
const startBasic = await compileSample("token-refresh-call-api");
const startRotation = (env = {}) => createTokens({ env: { ...process.env, ...env } });

/** A provider whose refresh tokens, such as `ann/0`, work only once. Its access tokens name the account. */
function rotatingProvider() {
  const spent = new Set<string>();
  return async (sent: string) => {
    if (spent.has(sent)) throw new Error("invalid_grant");
    spent.add(sent);
    const [account = "", count] = sent.split("/");
    return { access_token: account, refresh_token: `${account}/${Number(count) + 1}`, expires_in: 3600 };
  };
}

/** Hashing takes real time, which virtual time doesn't wait for. */
const hashSynchronously = () =>
  vi
    .spyOn(crypto.subtle, "digest")
    .mockImplementation(
      async (_, data) => Uint8Array.from(hash("sha256", data as Uint8Array, "buffer")).buffer,
    );

type Refresh = Parameters<ReturnType<typeof createTokens>["accessToken"]>[1];
/** Each starts a process, and returns how it gets a token. */
const SAMPLES = {
  async basic() {
    const [{ accessToken }, once] = [await startBasic(), createOnce()];
    return (refresh: Refresh, user = "ann"): Promise<string> => accessToken(once, user, refresh);
  },
  async rotation() {
    const { accessToken, signIn } = startRotation();
    await signIn("ann", "first");
    return (refresh: Refresh) => accessToken("ann", refresh);
  },
  async cookie() {
    hashSynchronously();
    const once = createOnce();
    return (refresh: Refresh) => refreshSession(once, "first", refresh);
  },
};

onEveryEngine("the token refresh samples", (f) => {
  useEmptyDatabase(f);
  afterEach(() => f.gateway.faults.clear());

  for (const name of ["basic", "rotation"] as const)
    it.each([
      [10, 5],
      [60, 30],
      [120, 60],
      [3600, 3540],
      [5_184_000, 5_183_940],
    ])(`the ${name} sample reuses a token that lasts %i seconds for %i`, async (expires_in, keptSeconds) => {
      let count = 0;
      const getToken = await SAMPLES[name]();
      const tokens: string[] = [];
      for (const delayMs of [0, keptSeconds * 1000 - 500, 1000]) {
        await passTime(delayMs);
        tokens.push(await getToken(async () => ({ access_token: `token-${++count}`, expires_in })));
      }
      expect(tokens).toEqual(["token-1", "token-1", "token-2"]);
    });

  it.each([
    ["basic", 60_000],
    ["rotation", 600_000],
    ["cookie", 600_000],
  ] as const)(
    "the %s sample refreshes again %i ms after a refresh hangs, and no sooner",
    async (name, limitMs) => {
      const getToken = await SAMPLES[name]();
      getToken(() => new Promise(() => {})).catch(() => {});
      const exchange = vi.fn(async () => ({ access_token: "access", expires_in: 3600 }));
      await passTime(limitMs - 15_000);
      await expect(getToken(exchange)).rejects.toMatchObject({ code: "timeout" });
      await passTime(5000);
      await getToken(exchange);
      expect(exchange).toHaveBeenCalledOnce();
    },
  );

  describe("the basic sample", () => {
    it("fetches a token once for all callers, and refreshes it a minute before it expires", async () => {
      const processes = [await SAMPLES.basic(), await SAMPLES.basic()];
      let fetched = 0;
      const refresh = () =>
        passTime(500).then(() => ({ access_token: `token-${++fetched}`, expires_in: 3600 }));
      const ask = () => Promise.all([...processes, ...processes].map((getToken) => getToken(refresh)));
      expect(await ask()).toEqual(Array(4).fill("token-1"));
      await passTime(HOUR_MS - 90_000);
      expect(await ask()).toEqual(Array(4).fill("token-1"));
      await passTime(60_000);
      expect(await ask()).toEqual(Array(4).fill("token-2"));
    });

    it("gives each user their own token", async () => {
      const getToken = await SAMPLES.basic();
      for (const user of ["ann", "bob"])
        expect(await getToken(async () => ({ access_token: user, expires_in: 3600 }), user)).toBe(user);
    });

    it("refreshes a revoked token only once, even if callers get their 401s at different times", async () => {
      let [fetched, refused] = [0, 0];
      const refresh = async () => ({ access_token: `token-${++fetched}`, expires_in: 3600 });
      const { callApi } = await startBasic({
        async fetch(_url: string, init: RequestInit) {
          if (new Headers(init.headers).get("authorization") !== "Bearer token-1") return new Response("ok");
          await passTime(++refused * 1000);
          return new Response(null, { status: 401 });
        },
      });
      const clients = [createOnce(), createOnce()];
      const calls = [0, 1, 0, 1, 0, 1].map((i) => callApi(clients[i], "ann", refresh, "https://crm.test"));
      expect((await Promise.all(calls)).map(({ status }) => status)).toEqual(Array(6).fill(200));
      expect({ refused, fetched }).toEqual({ refused: 6, fetched: 2 });
    });

    it("still saves the access and refresh tokens if the server shuts down during a refresh", async () => {
      const [{ accessToken }, once, locks] = [await startBasic(), createOnce(), createLocks()];
      const refresh = vi.fn(async () => {
        await passTime(2000);
        await locks.update(REFRESH_KEY, () => "new refresh token");
        return { access_token: "new access token", expires_in: 3600 };
      });
      const refreshing = accessToken(once, "ann", refresh);
      await vi.waitFor(() => expect(refresh).toHaveBeenCalled());
      for (const client of [once, locks]) await client.close();
      expect(await f.gateway.command("GET", REFRESH_KEY)).toBe("new refresh token");
      expect([await accessToken(createOnce(), "ann", refresh), await refreshing]).toEqual(
        Array(2).fill("new access token"),
      );
      expect(refresh).toHaveBeenCalledOnce();
    });
  });

  describe("the rotation example", () => {
    it("gives production its own token if staging signs in the same user", async () => {
      const [production, staging] = [startRotation(), startRotation({ HOLDFAST_NAMESPACE: "staging" })];
      const exchange = rotatingProvider();
      await production.signIn("ann", "real/0");
      await staging.signIn("ann", "sandbox/0");
      expect(await production.accessToken("ann", exchange)).toBe("real");
      expect(await staging.accessToken("ann", exchange)).toBe("sandbox");
    });

    it.each([{}, { refresh_token: null }, { refresh_token: "" }])(
      "reuses the stored refresh token if the provider returns %j",
      async (fields) => {
        const getToken = await SAMPLES.rotation();
        for (const _ of [1, 2]) {
          expect(await getToken(async (sent) => ({ access_token: sent, expires_in: 60, ...fields }))).toBe(
            "first",
          );
          await passTime(60_000);
        }
        expect(await f.gateway.command("GET", REFRESH_KEY)).toBe("first");
      },
    );

    it("saves the rotated token if the server shuts down during a slow refresh", async () => {
      const [stopping, successor, rotate] = [startRotation(), startRotation(), rotatingProvider()];
      await stopping.signIn("ann", "ann/0");
      const exchange = vi.fn((sent: string) => passTime(8000).then(() => rotate(sent)));
      const refreshing = stopping.accessToken("ann", exchange).catch(() => {});
      await vi.waitFor(() => expect(exchange).toHaveBeenCalled());
      const next = successor.accessToken("ann", exchange);
      await stopping.stop();
      expect(await f.gateway.command("GET", REFRESH_KEY)).toBe("ann/1");
      expect([await refreshing, await next, exchange.mock.calls.flat()]).toEqual(["ann", "ann", ["ann/0"]]);
    });

    it("uses a refresh token that the database failed to save, even after another user's refresh", async () => {
      const [{ accessToken, signIn }, exchange] = [startRotation(), rotatingProvider()];
      for (const user of ["ann", "bob"]) await signIn(user, `${user}/0`);
      const refused = accessToken("ann", (sent) => {
        const error = "ERR max requests limit exceeded";
        f.gateway.faults.inject({ action: "status", status: 400, error, times: Number.POSITIVE_INFINITY });
        return exchange(sent);
      });
      await expect(refused).rejects.toMatchObject({ code: "refused" });
      f.gateway.faults.clear();
      await passTime(60_000);
      expect([await accessToken("bob", exchange), await accessToken("ann", exchange)]).toEqual([
        "bob",
        "ann",
      ]);
      expect(await f.gateway.command("GET", REFRESH_KEY)).toBe("ann/2");
    });

    it("returns the new account's token after a user signs in again", async () => {
      const [{ accessToken, signIn }, exchange] = [startRotation(), rotatingProvider()];
      for (const account of ["old", "new"]) {
        await signIn("ann", `${account}/0`);
        expect(await accessToken("ann", exchange)).toBe(account);
      }
    });

    it("returns the new account's token if a user signs in before a refresh has stored its result", async () => {
      const { accessToken, signIn } = startRotation();
      // This is a refresh that has already exchanged the token and released the refresh token's lock.
      const refreshing = createOnce()("token:crm:ann", () =>
        passTime(2000).then(() => ({ access_token: "old" })),
      );
      await passTime(1000);
      await signIn("ann", "new/0");
      expect((await refreshing).result.access_token).toBe("old");
      expect(await accessToken("ann", rotatingProvider())).toBe("new");
    });

    it("returns the new account's token if a user signs in during a 25-second refresh", async () => {
      const [{ accessToken, signIn }, exchange] = [startRotation(), rotatingProvider()];
      await signIn("ann", "old/0");
      const refreshing = accessToken("ann", (sent) => passTime(25_000).then(() => exchange(sent)));
      await passTime(1000);
      await Promise.all([refreshing, signIn("ann", "new/0")]);
      expect(await accessToken("ann", exchange)).toBe("new");
    });

    it("completes a sign-in if the previous account's refresh fails meanwhile", async () => {
      const { accessToken, signIn } = startRotation();
      const failing = createOnce()("token:crm:ann", () => passTime(15_000).then(throwing("invalid_grant")));
      await passTime(1000);
      await Promise.all([expect(failing).rejects.toThrow("invalid_grant"), signIn("ann", "new/0")]);
      expect(await accessToken("ann", rotatingProvider())).toBe("new");
    });

    it("keeps the stored refresh token if a sign-in provides none", async () => {
      const { signIn } = startRotation();
      await signIn("ann", "first");
      await expect(signIn("ann", null as never)).rejects.toThrow("are required");
      expect(await f.gateway.command("GET", REFRESH_KEY)).toBe("first");
    });
  });

  it("the cookie example refreshes each device separately, and gives an old cookie the new one", async () => {
    hashSynchronously();
    const clients = [createOnce(), createOnce()];
    const [laptop, phone] = [f.name(), f.name()];
    const valid = new Set([laptop, phone]);
    async function exchange(token: string) {
      await passTime(500);
      if (!valid.delete(token)) throw new Error("invalid_grant");
      return `${token}+`;
    }
    const visit = (cookie?: string) =>
      Promise.all(clients.map((once) => refreshSession(once, cookie, exchange)));
    expect(await Promise.all([visit(laptop), visit(phone)])).toEqual([
      [`${laptop}+`, `${laptop}+`],
      [`${phone}+`, `${phone}+`],
    ]);
    await passTime(10_000);
    expect(await visit(phone)).toEqual([`${phone}+`, `${phone}+`]);
    expect(await f.gateway.command("KEYS", `*${phone}*`)).toEqual([]);
    await passTime(30_000);
    await expect(visit(phone)).rejects.toThrow("invalid_grant");
    await expect(visit(undefined)).rejects.toThrow("no session");
  });
});
