import { afterEach, beforeEach, describe, expect, it, type MockInstance, vi } from "vitest";
import { createBackgroundRunner } from "./background-work.ts";

// Each warning is logged once per process, so each test uses a different public function name.

let warn: MockInstance<typeof console.warn>;
beforeEach(() => {
  warn = vi.spyOn(console, "warn").mockImplementation(() => {});
});
afterEach(() => {
  vi.unstubAllGlobals();
  warn.mockRestore();
});

describe("background work in a Cloudflare Worker", () => {
  beforeEach(() => void vi.stubGlobal("WebSocketPair", class {}));

  it("warns only once about a missing waitUntil, even if each request creates a client", () => {
    for (let request = 0; request < 3; request++)
      createBackgroundRunner("createJobs", undefined)(Promise.resolve());
    expect(warn.mock.calls).toEqual([[expect.stringContaining("createJobs({ …, waitUntil })")]]);
  });

  it("tells Padlock users to pass waitUntil to createLocks, because Padlock has no such option", () => {
    createBackgroundRunner("Padlock", undefined)(Promise.resolve());
    expect(warn.mock.calls).toEqual([
      [expect.stringMatching(/Replace Padlock's Redis client.*createLocks\({ env, waitUntil/)],
    ]);
  });

  it("warns if waitUntil was passed without being bound to its context", () => {
    class ExecutionContext {
      readonly #works: unknown[] = [];
      waitUntil(work: unknown) {
        this.#works.push(work);
      }
    }
    createBackgroundRunner("createDetached", new ExecutionContext().waitUntil)(Promise.resolve());
    expect(warn.mock.calls).toEqual([[expect.stringContaining("(work) => ctx.waitUntil(work)")]]);
  });

  it("passes waitUntil a promise that resolves even if the work fails, and logs no warning", async () => {
    const waitUntil = vi.fn();
    createBackgroundRunner("createLocks", waitUntil)(Promise.reject(new Error("no answer")));
    await expect(waitUntil.mock.calls[0]?.[0]).resolves.toBeUndefined();
    expect(warn).not.toHaveBeenCalled();
  });
});

it("background work logs no waitUntil warning in a long-running process", () => {
  createBackgroundRunner("createLocks", undefined)(Promise.resolve());
  expect(warn).not.toHaveBeenCalled();
});

it.each(["@vercel/request-context", "@next/request-context"])(
  "background work uses the current request's waitUntil from %s",
  (name) => {
    const requests = [{ waitUntil: vi.fn() }, { waitUntil: vi.fn() }];
    const background = createBackgroundRunner("createLocks", undefined);
    for (const request of requests) {
      vi.stubGlobal(Symbol.for(name), { get: () => request });
      background(Promise.resolve());
    }
    expect(requests.map(({ waitUntil }) => waitUntil.mock.calls.length)).toEqual([1, 1]);
  },
);

it("background work uses EdgeRuntime.waitUntil on Supabase", () => {
  const EdgeRuntime = { waitUntil: vi.fn() };
  vi.stubGlobal("EdgeRuntime", EdgeRuntime);
  createBackgroundRunner("createLocks", undefined)(Promise.resolve());
  expect(EdgeRuntime.waitUntil.mock.contexts).toEqual([EdgeRuntime]);
});

describe("background work in Netlify Functions, which run on AWS Lambda", () => {
  beforeEach(() => void vi.stubEnv("AWS_LAMBDA_FUNCTION_NAME", "pay"));
  afterEach(() => void vi.unstubAllEnvs());

  it("uses the current request's waitUntil and logs no warning", () => {
    const requests = [{ waitUntil: vi.fn() }, { waitUntil: vi.fn() }];
    const background = createBackgroundRunner("createOnNetlify", undefined);
    for (const context of requests) {
      vi.stubGlobal("Netlify", { context });
      background(Promise.resolve());
    }
    expect(requests.map(({ waitUntil }) => waitUntil.mock.calls.length)).toEqual([1, 1]);
    expect(warn).not.toHaveBeenCalled();
  });

  it("warns that Lambda will freeze the work if a Lambda-style handler has no Netlify context", () => {
    vi.stubGlobal("Netlify", { context: null });
    createBackgroundRunner("createInOldForm", undefined)(Promise.resolve());
    expect(warn.mock.calls).toEqual([[expect.stringContaining("Lambda freezes that work")]]);
  });
});
