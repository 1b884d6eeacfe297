import { randomBytes } from "node:crypto";
import { describe, expect, it, vi } from "vitest";
import type { OnceOptions } from "../../packages/sdk/cron/index.ts";
import { cronClient } from "../cron/client-helpers.ts";
import { onEveryEngine } from "../support/fixture.ts";

const DAY_MS = 86_400_000;

onEveryEngine("once() results", (f) => {
  /** Calls `once` twice with one key, from two clients. */
  async function twice<T>(work: () => T, options?: OnceOptions<T>) {
    const key = f.name();
    const fn = vi.fn(work);
    const call = () => cronClient(f).once<T>(key, fn, options);
    const [first] = await Promise.allSettled([call()]);
    const [again] = await Promise.allSettled([call()]);
    expect(fn).toHaveBeenCalledOnce();
    return [first, again].map((one) => (one.status === "fulfilled" ? one.value : { thrown: one.reason }));
  }

  it("are stored even if the function releases its own lease", async () => {
    const key = f.name();
    const call = () => cronClient(f).once(key, ({ lease }) => lease.release().then(() => "done"));
    expect(await call()).toMatchObject({ outcome: "ran", recorded: true });
    expect(await call()).toEqual({ outcome: "remembered", result: "done" });
  });

  it.each<[string, unknown]>([
    ["null", null],
    ["an empty string", ""],
    ["non-ASCII text, a newline, and a lone surrogate", ["ü", "😀", "\n", "\ud800"]],
    ["100 kB", "x".repeat(100_000)],
    ["a Date", new Date(0)],
    ["a row with a Date and a BigInt", { id: 2n ** 70n, at: [new Date(5)], note: undefined }],
    ["a Map of Sets", new Map([[new Date(1), new Set([1n, undefined])]])],
    ["bytes", { raw: Uint8Array.of(0, 255), buffer: Buffer.from("ü") }],
    ["an ArrayBuffer", Uint8Array.of(1, 2, 255).buffer],
    ["typed arrays", [Float32Array.of(0.5, -1), BigInt64Array.of(-2n), Uint8ClampedArray.of(7)]],
    [
      "views into a larger buffer",
      [new DataView(Uint8Array.of(1, 2, 3).buffer, 1, 1), Int16Array.of(1, 2, 3).subarray(1)],
    ],
    [
      "binary data mixed with other types",
      new Map([[new Date(0), { empty: new ArrayBuffer(0), none: undefined }]]),
    ],
    ["NaN and -Infinity", [Number.NaN, Number.NEGATIVE_INFINITY]],
    ["a URL", { at: new URL("https://example.com/a") }],
    ["text that looks like a Date", "1970-01-01T00:00:00.000Z"],
    ["a field called __proto__", Object.fromEntries([["__proto__", { at: new Date(0) }]])],
  ])("are equal for the first call and a duplicate call: %s", async (_, result) => {
    const results = (await twice(() => result)).map((outcome) => "result" in outcome && outcome.result);
    expect(results).toEqual([result, result]);
  });

  it("can contain 700 kB of binary data", async () => {
    const bytes = randomBytes(700_000);
    for (const outcome of await twice(() => bytes))
      expect("result" in outcome && Buffer.isBuffer(outcome.result) && bytes.equals(outcome.result)).toBe(
        true,
      );
  });

  it("keep a class instance's fields but not its methods, even for the first call", async () => {
    class Charge {
      readonly at = new Date(0);
      readonly amount = { toJSON: () => "4.20" };
      refund() {}
    }
    for (const outcome of await twice(() => new Charge()))
      expect("result" in outcome && outcome.result).toStrictEqual({ at: new Date(0), amount: "4.20" });
  });

  const cyclic: { self?: unknown } = {};
  cyclic.self = cyclic;
  it.each([
    ["too long", "x".repeat(99), /JSON has 101 characters, but the limit is 100/],
    ["cyclic", cyclic, /has a circular reference/],
    ["a function", () => 1, /not serializable/],
    ["a Response inside another value", [new Response("{}")], /a Response/],
    ["an Error inside another value", { error: new TypeError("declined") }, /a TypeError/],
  ])(
    "are reported as resultDropped, without failing any call, if the value is %s",
    async (_, result, why) => {
      expect(await twice(() => result, { maxResultLength: 100 })).toMatchObject([
        { outcome: "ran", result, recorded: true, resultDropped: expect.stringMatching(why) },
        { outcome: "remembered", resultDropped: expect.any(String) },
      ]);
    },
  );

  it.each<[string, NonNullable<OnceOptions<{ seconds: number }>["keepForMs"]>, number]>([
    ["a number", 5000, 5000],
    ["a function of the result", ({ seconds }) => seconds * 1000, 60_000],
    ["a function that returns less than the minimum", () => 5, 1000],
    ["a function that returns more than the maximum", () => Number.POSITIVE_INFINITY, 366 * DAY_MS],
  ])("expire according to keepForMs given as %s", async (_, keepForMs, expectedMs) => {
    const key = f.name();
    await cronClient(f).once(key, () => ({ seconds: 60 }), { keepForMs });
    const ttlMs = Number(await f.gateway.command("PTTL", `holdfast:{once:${key}}:task`));
    expect(ttlMs).toBeGreaterThan(expectedMs * 0.1);
    expect(ttlMs).toBeLessThanOrEqual(expectedMs);
  });

  describe("when the function throws", () => {
    const throwing = (thrown: unknown) => () => {
      throw thrown;
    };
    const nextError = (digest: string) => Object.assign(new Error(digest), { digest });

    it("a Next.js redirect is treated as success, and a duplicate call rethrows it", async () => {
      const digest = "NEXT_REDIRECT;push;/orders/1;307;";
      expect(await twice(throwing(nextError(digest)))).toMatchObject([
        { thrown: { digest } },
        { thrown: { digest } },
      ]);
    });

    it("a React Router redirect is treated as success, and a duplicate call gets Location but not Set-Cookie", async () => {
      const headers = { location: "/orders/1", "set-cookie": "session=secret" };
      const [, again] = await twice(throwing(new Response(null, { status: 302, headers })));
      const { thrown } = again as { thrown: Response };
      expect([thrown.status, [...thrown.headers]]).toEqual([302, [["location", "/orders/1"]]]);
    });

    it.each([
      ["redirectDocument()", "x-remix-reload-document"],
      ["replace()", "x-remix-replace"],
    ])("a duplicate call keeps the navigation header of React Router's %s", async (_, header) => {
      const headers = { location: "/orders/1", [header]: "true" };
      const [, again] = await twice(throwing(new Response(null, { status: 302, headers })));
      expect(Object.fromEntries((again as { thrown: Response }).thrown.headers)).toEqual(headers);
    });

    it("a SvelteKit redirect is treated as success, and the rethrow option recreates it for a duplicate call", async () => {
      class Redirect {
        readonly status: number;
        readonly location: string | undefined;
        constructor(status: number, location?: string) {
          this.status = status;
          this.location = location;
        }
      }
      const rethrow: OnceOptions["rethrow"] = ({ status, location }) =>
        throwing(new Redirect(status, location))();
      const thrown = new Redirect(303, "/orders/1");
      expect(await twice(throwing(thrown), { rethrow })).toStrictEqual([{ thrown }, { thrown }]);
    });

    it.each([
      ["Next.js's forbidden()", nextError("NEXT_HTTP_ERROR_FALLBACK;403")],
      ["Next.js's DYNAMIC_SERVER_USAGE error", nextError("DYNAMIC_SERVER_USAGE")],
      ["a 500 Response", new Response(null, { status: 500 })],
      [
        "a 404 Response from fetch()",
        Object.defineProperty(new Response(null, { status: 404 }), "url", { value: "/a" }),
      ],
      ["an error with a status", Object.assign(new Error("moved"), { status: 301, location: "/a" })],
    ])("%s is treated as a failure, so the next call runs again", async (_, thrown) => {
      const key = f.name();
      const { once } = cronClient(f);
      await expect(once(key, throwing(thrown))).rejects.toBe(thrown);
      expect(await once(key, () => 1)).toMatchObject({ outcome: "ran" });
    });
  });
});
