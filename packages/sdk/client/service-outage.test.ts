import { expect, onTestFinished, test, vi } from "vitest";
import { createClient } from "./index.ts";

const options = { url: "https://locks.example", token: "a-token-of-this-test" };

test("the client stops retrying after a call exhausts its retries, and resumes once the service responds", async () => {
  let away = true;
  let tries = 0;
  const fetch = async (url: RequestInfo | URL) => {
    if (!String(url).endsWith("/v1/locks/a")) return new Response(null, { status: 204 });
    tries++;
    if (away) throw new TypeError("fetch failed");
    return Response.json({ code: "held" }, { status: 409 });
  };
  const client = createClient({ ...options, fetch, retry: { minDelayMs: 0 } });
  const triesOfOne = async () => {
    tries = 0;
    await client.inspect("a").catch(() => {});
    return tries;
  };
  expect([await triesOfOne(), await triesOfOne(), await triesOfOne()]).toEqual([4, 1, 1]);
  away = false;
  await triesOfOne();
  away = true;
  expect(await triesOfOne()).toBe(4);
});

test.each([
  ["checks for a CORS rejection if a request fails immediately", true],
  ["doesn't check for a CORS rejection if a request times out", false],
])("a client in a browser %s", async (_, failsAtOnce) => {
  vi.stubGlobal("location", { origin: "https://app.example", href: "https://app.example/" });
  onTestFinished(() => void vi.unstubAllGlobals());
  let checks = 0;
  const fetch = async (url: RequestInfo | URL, init?: RequestInit) => {
    if (String(url).endsWith("/healthz")) {
      checks++;
      return { type: "opaque" } as Response;
    }
    if (failsAtOnce) throw new TypeError("Failed to fetch");
    return new Promise<Response>((_, reject) => {
      init?.signal?.addEventListener("abort", () => reject(init.signal?.reason));
    });
  };
  const client = createClient({ ...options, fetch, timeoutMs: 20, retry: { retries: 0 } });
  const why = failsAtOnce ? "does not allow requests from https://app.example" : "didn't respond";
  await expect(client.inspect("a")).rejects.toThrow(why);
  expect(checks).toBe(failsAtOnce ? 1 : 0);
});

test("a client in a browser blames CORS or a proxy only if getToken succeeds", async () => {
  vi.stubGlobal("location", { origin: "https://app.example", href: "https://app.example/" });
  onTestFinished(() => void vi.unstubAllGlobals());
  const fetch = async (url: RequestInfo | URL) => {
    if (String(url).endsWith("/healthz")) return { type: "opaque" } as Response;
    throw new TypeError("Failed to fetch");
  };
  const tokenError = new Error("the session abc123 has expired");
  const getToken = vi.fn(async () => options.token).mockRejectedValueOnce(tokenError);
  const client = createClient({ url: options.url, getToken, fetch, retry: { retries: 0 } });

  const error = await client.acquire("a").catch((error) => error);
  expect(error).toMatchObject({ code: "unavailable", message: expect.stringContaining("getToken failed") });
  expect(error.message).not.toMatch(/abc123|allowedOrigins/);
  expect(error.cause).toBe(tokenError);
  await expect(client.inspect("a")).rejects.toThrow(/allowedOrigins.*a proxy may have answered instead/);
});
