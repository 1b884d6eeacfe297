import { expect, it, vi } from "vitest";
import { systemClock } from "../../core/index.ts";
import { createClient } from "../create-client.ts";
import { type GetToken, providedToken } from "./tokens.ts";

function wallAt(ms: number) {
  const at = { ms };
  return { at, clock: { ...systemClock, wall: () => at.ms, now: () => at.ms } };
}

const jwt = (expMs: number, id = "") =>
  `${btoa("{}")}.${btoa(JSON.stringify({ exp: expMs / 1000, id })).replaceAll("=", "")}.sig`;

it("fetches one token for concurrent requests, and keeps it", async () => {
  const getToken = vi.fn(async () => "opaque");
  const tokens = providedToken(getToken, systemClock, 1000);
  expect(await Promise.all([tokens.get(), tokens.get()])).toEqual(["opaque", "opaque"]);
  await tokens.get();
  expect(getToken.mock.calls).toEqual([[{ refresh: false }]]);
});

it("refreshes a JWT before it expires, and uses it up while no new one can be fetched", async () => {
  const { at, clock } = wallAt(1_000_000);
  const given = [jwt(1_300_000, "first")];
  const getToken = vi.fn(async ({ refresh }: { refresh: boolean }) => {
    if (at.ms === 1_299_000) await new Promise(() => {});
    if (refresh && given.length === 1) throw new Error("offline");
    return given.at(-1) as string;
  });
  const tokens = providedToken(getToken, clock, 1000);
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
])("refreshes a JWT by its lifetime if the local clock is %s", async (_, startMs) => {
  const { at, clock } = wallAt(startMs);
  const getToken = vi.fn(
    async () => `e30.${btoa(JSON.stringify({ iat: 5000, exp: 5060 })).replaceAll("=", "")}.sig`,
  );
  const tokens = providedToken(getToken, clock, 1000);
  await tokens.get();
  at.ms += 29_000;
  await tokens.get();
  expect(getToken).toHaveBeenCalledTimes(1);
  at.ms += 2000;
  await tokens.get();
  expect(getToken).toHaveBeenCalledTimes(2);
});

it("uses a new token that seems expired until the service refuses it, since the local clock may be wrong", async () => {
  const { clock } = wallAt(5_000_000);
  const getToken = vi.fn(async () => jwt(1_000_000));
  const tokens = providedToken(getToken, clock, 1000);
  const token = await tokens.get();
  await tokens.get();
  expect(getToken).toHaveBeenCalledTimes(1);
  expect(tokens.refuse(token)).toBe(true);
  await tokens.get();
  expect(getToken).toHaveBeenLastCalledWith({ refresh: true });
  // Rejecting a different token doesn't affect this one.
  tokens.refuse("another");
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

it("is refreshed once after a 401, within the same request", async () => {
  const { client, asked } = clientOf(({ refresh }) => (refresh ? "good" : "stale"));
  expect(await client.forceRelease("x")).toBe(true);
  expect(asked).toEqual(["stale", "good"]);
  expect(await client.forceRelease("x")).toBe(true);
  expect(asked).toEqual(["stale", "good", "good"]);
});

it("if the new token is refused, too, the call fails as unauthorized", async () => {
  const { client, asked } = clientOf(() => "stale");
  await expect(client.forceRelease("x")).rejects.toMatchObject({ code: "unauthorized" });
  expect(asked).toEqual(["stale", "stale"]);
});

it.each([
  ["hangs", () => new Promise<string>(() => {}), "getToken returned no token within 100 ms"],
  ["throws", () => Promise.reject(new Error("secret")), "getToken failed"],
  ["returns an invalid token", () => "two words", "getToken failed, or did not return a token"],
])("a provider that %s fails the call in time, and the error names getToken", async (_, getToken, text) => {
  const { client, asked } = clientOf(getToken as GetToken);
  const error = await client.acquire("x", { waitMs: 1000 }).catch((error) => error);
  expect(error).toMatchObject({ code: "unavailable", message: expect.stringContaining(text) });
  expect(String(error)).not.toContain("secret");
  expect(asked).toEqual([]);
});

it("a provider that hung once is called again", async () => {
  let calls = 0;
  const { client } = clientOf(() => (++calls === 1 ? new Promise<string>(() => {}) : "good"));
  expect(await client.forceRelease("x")).toBe(true);
});
