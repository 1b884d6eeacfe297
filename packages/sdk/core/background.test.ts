import { afterEach, beforeEach, describe, expect, it, type MockInstance, vi } from "vitest";
import { createBackground } from "./background.ts";

// Each warning is logged once per process, so each test uses a different public function name.

let warn: MockInstance<typeof console.warn>;
beforeEach(() => {
  warn = vi.spyOn(console, "warn").mockImplementation(() => {});
});
afterEach(() => {
  vi.unstubAllGlobals();
  warn.mockRestore();
});

describe("in a Worker", () => {
  beforeEach(() => void vi.stubGlobal("WebSocketPair", class {}));

  it("warns once of a missing waitUntil, however many clients the requests create", () => {
    for (let request = 0; request < 3; request++)
      createBackground("createJobs", undefined)(Promise.resolve());
    expect(warn.mock.calls).toEqual([[expect.stringContaining("createJobs({ …, waitUntil })")]]);
  });

  it("tells the user of a class without that option where it goes", () => {
    createBackground("Padlock", undefined)(Promise.resolve());
    expect(warn.mock.calls).toEqual([
      [expect.stringMatching(/Replace Padlock's Redis client.*createLocks\({ env, waitUntil/)],
    ]);
  });

  it("warns of a waitUntil that was taken from its object", () => {
    class ExecutionContext {
      readonly #works: unknown[] = [];
      waitUntil(work: unknown) {
        this.#works.push(work);
      }
    }
    createBackground("createDetached", new ExecutionContext().waitUntil)(Promise.resolve());
    expect(warn.mock.calls).toEqual([[expect.stringContaining("(work) => ctx.waitUntil(work)")]]);
  });

  it("gives waitUntil work that never rejects, and says nothing", async () => {
    const waitUntil = vi.fn();
    createBackground("createLocks", waitUntil)(Promise.reject(new Error("no answer")));
    await expect(waitUntil.mock.calls[0]?.[0]).resolves.toBeUndefined();
    expect(warn).not.toHaveBeenCalled();
  });
});

it("says nothing in a process that goes on", () => {
  createBackground("createLocks", undefined)(Promise.resolve());
  expect(warn).not.toHaveBeenCalled();
});

it.each(["@vercel/request-context", "@next/request-context"])(
  "finds each request's waitUntil in %s",
  (name) => {
    const requests = [{ waitUntil: vi.fn() }, { waitUntil: vi.fn() }];
    const background = createBackground("createLocks", undefined);
    for (const request of requests) {
      vi.stubGlobal(Symbol.for(name), { get: () => request });
      background(Promise.resolve());
    }
    expect(requests.map(({ waitUntil }) => waitUntil.mock.calls.length)).toEqual([1, 1]);
  },
);

it("finds the waitUntil of Supabase", () => {
  const EdgeRuntime = { waitUntil: vi.fn() };
  vi.stubGlobal("EdgeRuntime", EdgeRuntime);
  createBackground("createLocks", undefined)(Promise.resolve());
  expect(EdgeRuntime.waitUntil.mock.contexts).toEqual([EdgeRuntime]);
});

describe("on Netlify, whose functions run on Lambda", () => {
  beforeEach(() => void vi.stubEnv("AWS_LAMBDA_FUNCTION_NAME", "pay"));
  afterEach(() => void vi.unstubAllEnvs());

  it("finds each request's waitUntil, and does not warn of a freeze", () => {
    const requests = [{ waitUntil: vi.fn() }, { waitUntil: vi.fn() }];
    const background = createBackground("createOnNetlify", undefined);
    for (const context of requests) {
      vi.stubGlobal("Netlify", { context });
      background(Promise.resolve());
    }
    expect(requests.map(({ waitUntil }) => waitUntil.mock.calls.length)).toEqual([1, 1]);
    expect(warn).not.toHaveBeenCalled();
  });

  it("warns in a handler of Lambda's form, which has no context", () => {
    vi.stubGlobal("Netlify", { context: null });
    createBackground("createInOldForm", undefined)(Promise.resolve());
    expect(warn.mock.calls).toEqual([[expect.stringContaining("Lambda freezes that work")]]);
  });
});
