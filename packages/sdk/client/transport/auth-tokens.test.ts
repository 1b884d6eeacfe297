import { expect, it, onTestFinished, vi } from "vitest";
import { systemClock } from "../../core/index.ts";
import { createClient } from "../create-client.ts";
import { type GetToken, tokenFromProvider } from "./auth-tokens.ts";

function wallAt(ms: number) {
  const at = { ms };
  return { at, clock: { ...systemClock, wall: () => at.ms, now: () => at.ms } };
}

const jwt = (expMs: number, id = "") =>
  `${btoa("{}")}.${btoa(JSON.stringify({ exp: expMs / 1000, id })).replaceAll("=", "")}.sig`;

it("concurrent requests share one getToken call, and the token is cached", async () => {
  const getToken = vi.fn(async () => "opaque");
  const tokens = tokenFromProvider(getToken, systemClock, 1000);
  expect(await Promise.all([tokens.get(), tokens.get()])).toEqual(["opaque", "opaque"]);
  await tokens.get();
  expect(getToken.mock.calls).toEqual([[{ refresh: false }]]);
});

it("a JWT is refreshed before it expires, and stays in use until expiry if the refresh fails", async () => {
  const { at, clock } = wallAt(1_000_000);
  const given = [jwt(1_300_000, "first")];
  const getToken = vi.fn(async ({ refresh }: { refresh: boolean }) => {
    if (at.ms === 1_299_000) await new Promise(() => {});
    if (refresh && given.length === 1) throw new Error("offline");
    return given.at(-1) as string;
  });
  const tokens = tokenFromProvider(getToken, clock, 1000);
  const first = await tokens.get();
  at.ms = 1_149_000;
  expect(await tokens.get()).toBe(first);
  expect(getToken).toHaveBeenCalledTimes(1);
  at.ms = 1_151_000;
  expect(await tokens.get()).toBe(first);
  expect(getToken).toHaveBeenLastCalledWith({ refresh: true });
  at.ms = 1_299_000;
  expect(await tokens.get(), "while the provider hangs").toBe(first);
  at.ms = 1_301_000;
  await expect(tokens.get()).rejects.toThrow("offline");
  given.push(jwt(2_000_000, "second"));
  expect(await tokens.get()).toBe(given[1]);
});

it.each([
  ["behind", 0],
  ["ahead", 9_000_000],
])("a JWT is refreshed halfway through its lifetime even if the local clock is %s", async (_, startMs) => {
  const { at, clock } = wallAt(startMs);
  const getToken = vi.fn(
    async () => `e30.${btoa(JSON.stringify({ iat: 5000, exp: 5060 })).replaceAll("=", "")}.sig`,
  );
  const tokens = tokenFromProvider(getToken, clock, 1000);
  await tokens.get();
  at.ms += 29_000;
  await tokens.get();
  expect(getToken).toHaveBeenCalledTimes(1);
  at.ms += 2000;
  await tokens.get();
  expect(getToken).toHaveBeenCalledTimes(2);
});

it("a new token that looks expired is used until the service rejects it, in case the clock is wrong", async () => {
  const { clock } = wallAt(5_000_000);
  const getToken = vi.fn(async () => jwt(1_000_000));
  const tokens = tokenFromProvider(getToken, clock, 1000);
  const token = await tokens.get();
  await tokens.get();
  expect(getToken).toHaveBeenCalledTimes(1);
  expect(tokens.invalidate(token)).toBe(true);
  await tokens.get();
  expect(getToken).toHaveBeenLastCalledWith({ refresh: true });
  // Rejecting a different token doesn't affect this one.
  tokens.invalidate("another");
  await tokens.get();
  expect(getToken).toHaveBeenCalledTimes(2);
});

function clientOf(getToken: GetToken) {
  const asked: string[] = [];
  const client = createClient({
    url: "https://locks.example/",
    getToken,
    timeoutMs: 100,
    retry: { retries: 1, minDelayMs: 1, maxDelayMs: 1 },
    fetch: async (_, init) => {
      const token = new Headers(init?.headers).get("authorization")?.replace("Bearer ", "") ?? "";
      asked.push(token);
      if (token !== "good") return Response.json({ code: "unauthorized" }, { status: 401 });
      return Response.json({ broken: true });
    },
  });
  return { client, asked };
}

it("the client refreshes the token and retries the request after a 401", async () => {
  const { client, asked } = clientOf(({ refresh }) => (refresh ? "good" : "stale"));
  expect(await client.forceRelease("x", { fence: 42 })).toBe(true);
  expect(asked).toEqual(["stale", "good"]);
  expect(await client.forceRelease("x", { fence: 42 })).toBe(true);
  expect(asked).toEqual(["stale", "good", "good"]);
});

it("a call rejects with unauthorized if the refreshed token also gets a 401", async () => {
  const { client, asked } = clientOf(() => "stale");
  await expect(client.forceRelease("x")).rejects.toMatchObject({ code: "unauthorized" });
  expect(asked).toEqual(["stale", "stale"]);
});

it.each([
  ["hangs", () => new Promise<string>(() => {}), "getToken returned no token within 100 ms"],
  ["throws", () => Promise.reject(new Error("secret")), "getToken failed"],
  ["returns an invalid token", () => "two words", "getToken failed, or did not return a token"],
])(
  "if getToken %s, the call rejects with an unavailable error that mentions getToken",
  async (_, getToken, text) => {
    vi.useFakeTimers().setTimerTickMode("nextTimerAsync");
    onTestFinished(() => void vi.useRealTimers());
    const { client, asked } = clientOf(getToken as GetToken);
    const error = await client.acquire("x", { waitMs: 1000 }).catch((error) => error);
    expect(error).toMatchObject({ code: "unavailable", message: expect.stringContaining(text) });
    expect(String(error)).not.toContain("secret");
    expect(asked).toEqual([]);
  },
);

it("the client calls getToken again if the first call hangs", async () => {
  let calls = 0;
  const { client } = clientOf(() => (++calls === 1 ? new Promise<string>(() => {}) : "good"));
  expect(await client.forceRelease("x")).toBe(true);
});
