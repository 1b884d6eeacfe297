import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { RestStoreOptions } from "../../packages/sdk/core/index.ts";
import { calls, createTestClient, TOKEN } from "./client-call-fixtures.ts";
import { anything, SECRET } from "./fast-check-generators.ts";
import { recordingClock } from "./invalid-delay-detecting-clock.ts";
import { expectDocumentedError, settleWithClock, streamOf } from "./outcome-helpers.ts";

const PAGE = `<!doctype html><html><body><h1>502 Bad Gateway</h1>${SECRET}</body></html>`;
/** A valid grant, which must not be accepted unless the status is 200. */
const GRANT = '{"result":["granted",5,1000,"owner",1000]}';
/** Invalid response bodies. Only `GRANT` is JSON with a result. */
const bodies = fc.oneof(
  fc.constantFrom(
    "",
    " ",
    "null",
    "OK",
    PAGE,
    "[]",
    "{}",
    '"granted"',
    "{",
    '{"result":',
    `data: ${SECRET}\n\n`,
    "\ufeff",
    GRANT,
  ),
  fc.string({ maxLength: 200 }),
  fc.uint8Array({ maxLength: 100 }).map((bytes) => Buffer.from(bytes).toString("latin1")),
  fc.json().filter((text) => !/"(result|error)"/.test(text)),
);
const types = fc.constantFrom(
  "application/json",
  "text/html",
  "text/plain",
  "application/octet-stream",
  "text/event-stream",
  "",
);
/** A Response cannot have a status of 1xx, and 204, 205 and 304 have no body. */
const statuses = fc.oneof(
  fc.constantFrom(200, 201, 202, 302, 400, 401, 403, 404, 413, 429, 500, 502, 503, 504, 522, 599),
  fc.integer({ min: 206, max: 599 }).filter((status) => status !== 304),
);

/** The expected error code for a response that is not from a Redis REST server. */
function codeFor(status: number): string {
  if (status === 401 || status === 403) return "unauthorized";
  return status === 200 || status === 429 || status >= 500 ? "unavailable" : "refused";
}

const someCall = fc.constantFrom(...Object.keys(calls));

/** Returns the error that a call throws with this `fetch`. */
async function errorOf(call: string, fetch: NonNullable<RestStoreOptions["fetch"]>) {
  const clock = recordingClock();
  const outcome = await settleWithClock(
    clock,
    calls[call]?.(createTestClient({ fetch, clock })) ?? Promise.resolve(),
  );
  expect(clock.badDelays).toEqual([]);
  if ("value" in outcome) throw new Error(`gave ${String(outcome.value)}`);
  return expectDocumentedError(outcome.error);
}

describe("P4, P10 invalid responses from the Redis REST endpoint", () => {
  it.each(Object.keys(calls))(
    '%s rejects with "unavailable" if the result is one its Lua script cannot return',
    async (call) => {
      for (const result of [null, -1, 0.5, 2 ** 53, {}, [null], ["held", -1]])
        expect((await errorOf(call, async () => Response.json({ result }))).code).toBe("unavailable");
    },
  );

  it("the HTTP status determines the error code for any content type and any invalid body without an error field", async () => {
    await fc.assert(
      fc.property(someCall, statuses, types, bodies, async (call, status, type, body) => {
        fc.pre(status !== 200 || body !== GRANT);
        const { code } = await errorOf(
          call,
          async () => new Response(body, { status, statusText: SECRET, headers: { "content-type": type } }),
        );
        expect(code).toBe(codeFor(status));
      }),
      { numRuns: 400 },
    );
  });

  it("an error field in the body makes the call reject without exposing secrets, for any status", async () => {
    const words = fc.constantFrom(
      "ERR",
      "OOM",
      "NOAUTH",
      "WRONGTYPE",
      "NOSCRIPT",
      "BUSY",
      "LOADING",
      "MOVED",
      SECRET,
      "",
    );
    const grant = ["granted", 5, 1000, "owner", 1000];
    const result = fc.constantFrom(undefined, grant, null, 1, "OK");
    await fc.assert(
      fc.property(
        someCall,
        statuses,
        words,
        fc.string(),
        result,
        async (call, status, word, rest, result) => {
          const body = JSON.stringify({ error: `${word} ${rest} ${TOKEN}`, result });
          const { code } = await errorOf(call, async () => new Response(body, { status }));
          expect(["refused", "unavailable", "unauthorized", "kind-mismatch"]).toContain(code);
        },
      ),
      { numRuns: 400 },
    );
  });

  it('a 429 or 503 with any Retry-After value ends in "unavailable" and sets no invalid timer', async () => {
    const header = fc.oneof(
      fc.stringMatching(/^\d{1,30}$/),
      fc.stringMatching(/^[ -~]{1,30}$/),
      fc.date({ noInvalidDate: true }).map((date) => date.toUTCString()),
      fc.constantFrom("-1", "0", "1e9", "Infinity", "NaN", "0x10", `${"9".repeat(400)}`),
    );
    await fc.assert(
      fc.property(someCall, fc.constantFrom(429, 503), header, async (call, status, after) => {
        const { code } = await errorOf(
          call,
          async () => new Response("", { status, headers: { "retry-after": after } }),
        );
        expect(code).toBe("unavailable");
      }),
      { numRuns: 300 },
    );
  });

  it('calls reject with "unavailable" and expose no secrets if fetch throws or returns a non-Response', async () => {
    const reason = fc.oneof(
      anything,
      fc.constantFrom(
        new TypeError(TOKEN),
        new Error("x", { cause: { code: TOKEN } }),
        new Error("x", { cause: TOKEN }),
      ),
      anything.map((cause) => Object.assign(new Error(TOKEN), { cause })),
    );
    const how = fc.constantFrom("throws", "rejects", "answers");
    await fc.assert(
      fc.property(someCall, reason, how, async (call, reason, how) => {
        const fetch = () => {
          if (how === "throws") throw reason;
          return how === "rejects" ? Promise.reject(reason) : Promise.resolve(reason as Response);
        };
        expect((await errorOf(call, fetch)).code).toBe("unavailable");
      }),
      { numRuns: 300 },
    );
  });

  it('calls reject with "unavailable" if the response body is interrupted', async () => {
    const chunks = fc.array(fc.uint8Array({ maxLength: 20 }), { maxLength: 5 });
    await fc.assert(
      fc.property(someCall, chunks, async (call, chunks) => {
        const fetch = async () => new Response(streamOf(chunks, "breaks"));
        expect((await errorOf(call, fetch)).code).toBe("unavailable");
      }),
      { numRuns: 200 },
    );
  });
});
