import { setImmediate as nextTurn, setTimeout as sleep } from "node:timers/promises";
import { createGzip } from "node:zlib";
import { type Context, Hono } from "hono";
import { describe, expect, it, vi } from "vitest";
import { createLocks, lockedResponse } from "../../../packages/sdk/core/index.ts";
import { idempotency, lockRoute } from "../../../packages/sdk/http/hono/index.ts";
import { idempotent } from "../../../packages/sdk/http/index.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { gate } from "../../support/event-order.ts";
import { serve } from "../../support/http-server.ts";
import { WAIT_OPTIONS } from "./send-and-compare-responses.ts";

// The other files compare what arrives. This one compares when it arrives, and how much is buffered on the way.

type Respond = () => Response | Promise<Response>;

const KB = 1024;
const store = memoryStore();
const locks = createLocks({ store });
const newName = () => crypto.randomUUID();
/** Takes several turns, like a real database. */
const slowStore: typeof store = { ...store, run: (...call) => sleep(5).then(() => store.run(...call)) };
const keyed = { store: slowStore, scope: () => "ann" };

type Route = (c: Context) => Response | Promise<Response>;

const WRAPPERS: Record<string, (route: Route) => Route> = {
  lockRoute: (route) => lockRoute(newName, { locks }, route),
  idempotency(route) {
    const app = new Hono().post("/", idempotency(keyed), route);
    return (c) => app.fetch(c.req.raw);
  },
  lockedResponse: (route) => (c) => lockedResponse(locks, newName(), () => route(c)),
  idempotent: (route) => (c) => idempotent(() => route(c), keyed)(c.req.raw),
};

/** @param form - Names of wrappers, outermost first. */
async function send(form: readonly string[], respond: Respond, key = newName()): Promise<Response> {
  const route = form.reduceRight<Route>((inner, name) => WRAPPERS[name]?.(inner) ?? inner, respond);
  return new Hono().post("/", route).request("/", { method: "POST", headers: { "idempotency-key": key } });
}

const SINGLE = Object.keys(WRAPPERS);
const readerOf = ({ body }: Response) => (body as ReadableStream<Uint8Array>).getReader();

/** Counts what an always-ready source produces ahead of a reader that takes one chunk per turn, as a socket might. */
async function measure(form: readonly string[], type: string, chunkBytes: number) {
  const total = Math.min(3000, (4096 * KB) / chunkBytes);
  let produced = 0;
  const body = new ReadableStream({
    pull(output) {
      output.enqueue(new Uint8Array(chunkBytes));
      if (++produced === total) output.close();
    },
  });
  const reader = readerOf(await send(form, () => new Response(body, { headers: { "content-type": type } })));
  await reader.read();
  // A server can't send the chunk until the event loop turns.
  await nextTurn();
  const chunksAtFirstByte = produced;
  let [received, peakChunks] = [1, 0];
  for (; !(await reader.read()).done; received++) {
    await nextTurn();
    peakChunks = Math.max(peakChunks, produced - received);
  }
  expect(received).toBe(total);
  return { chunksAtFirstByte, peakChunks };
}

describe.each(SINGLE)("a response stream that always has data ready, wrapped in %s", (name) => {
  const cases = ["application/x-ndjson", "text/csv"].flatMap((type) =>
    [100, 4 * KB, 64 * KB].map((chunkBytes) => [type, chunkBytes] as const),
  );
  it.each(cases)("isn't read far ahead of the client (%s, %i-byte chunks)", async (type, chunkBytes) => {
    const [plain, wrapped] = [await measure([], type, chunkBytes), await measure([name], type, chunkBytes)];
    const chunksIn = (bytes: number) => Math.ceil(bytes / chunkBytes);
    // Unless a response is marked as a stream, its start is collected first, to store it or to replace it with a 503.
    const collected = type === "text/csv" && name !== "lockedResponse" ? chunksIn(64 * KB) + 3 : 0;
    const batch = name.startsWith("lock") ? Math.min(128, chunksIn(64 * KB)) : 0;
    const readAhead = name.startsWith("lock") ? chunksIn(1024 * KB) + batch : collected;
    // `lockRoute` keeps reading while it waits to see whether an unmarked body ends right away.
    const beforeFirstByte = name === "lockRoute" && collected > 0 ? readAhead : collected + 3 * batch;
    expect(wrapped.chunksAtFirstByte - plain.chunksAtFirstByte).toBeLessThanOrEqual(beforeFirstByte);
    expect(wrapped.peakChunks - plain.peakChunks).toBeLessThanOrEqual(readAhead);
  });
});

const NESTED = [
  ["idempotency", "lockRoute"],
  ["lockRoute", "idempotency"],
  ["idempotency", "lockedResponse"],
  ["lockRoute", "lockedResponse"],
  ["lockRoute", "idempotent"],
];

describe.each(
  [...SINGLE.map((name) => [name]), ...NESTED].map((form) => [form.join(" and "), form] as const),
)("a gzip stream proxied from an origin server, wrapped in %s", (name, form) => {
  async function startOrigin() {
    const [mayEnd, requests] = [gate(), vi.fn()];
    const server = await serve((_request, response) => {
      requests();
      const gzip = createGzip();
      gzip.pipe(response.writeHead(200, { "content-type": "text/plain", "content-encoding": "gzip" }));
      gzip.write("first,");
      gzip.flush();
      void mayEnd.opened.then(() => gzip.end("last"));
    });
    return { ...server, requests, end: mayEnd.open, proxy: () => fetch(server.url) };
  }

  it("reaches the client before the origin has finished", WAIT_OPTIONS, async () => {
    await using origin = await startOrigin();
    const reader = readerOf(await send(form, origin.proxy));
    const next = async () => new TextDecoder().decode((await reader.read()).value);
    expect(await next()).toBe("first,");
    origin.end();
    expect([await next(), (await reader.read()).done]).toEqual(["last", true]);
  });

  if (name.includes("idempoten"))
    it("is replayed after it finishes, without a second request to the origin", async () => {
      await using origin = await startOrigin();
      const key = newName();
      const first = await send(form, origin.proxy, key);
      origin.end();
      expect(await first.text()).toBe("first,last");
      await expect
        .poll(async () => (await send(form, origin.proxy, key)).text(), WAIT_OPTIONS)
        .toBe("first,last");
      expect(origin.requests).toHaveBeenCalledOnce();
    });
});
