import { expect, it, vi } from "vitest";
import { delayed, inBothRequestModes } from "./request-mode-helpers.ts";

inBothRequestModes("once() with a function that returns a Response", (connect, f) => {
  async function twice(create: () => Response | Promise<Response>, maxResultLength = 10_000) {
    const [key, fn] = [f.name(), vi.fn(create)];
    const call = () => connect()(key, fn, { maxResultLength });
    const outcomes = [await call(), await call()] as const;
    expect(fn).toHaveBeenCalledOnce();
    return outcomes;
  }

  it("gives every call a readable response, but gives Set-Cookie only to the first", async () => {
    const headers = { location: "/orders/7", "set-cookie": "session=secret" };
    const [first, again] = await twice(() => Response.json({ id: 7 }, { status: 201, headers }));
    for (const { result } of [first, again])
      expect([result.status, result.headers.get("location"), await result.json()]).toEqual([
        201,
        "/orders/7",
        { id: 7 },
      ]);
    expect([first, again].map(({ result }) => result.headers.get("set-cookie"))).toEqual([
      "session=secret",
      null,
    ]);
  });

  it.each([204, 304, 399])("stores a response with status %i and no body", async (status) => {
    const [, again] = await twice(() => new Response(null, { status }));
    expect([again.result.status, again.result.body]).toEqual([status, null]);
  });

  it("stores a fetched response's decoded bytes without its Content-Encoding and Content-Length", async () => {
    const fetched = new Response(Uint8Array.of(0, 255), {
      headers: { "content-encoding": "gzip", "content-length": "22" },
    });
    const [, again] = await twice(() =>
      Object.defineProperty(fetched, "url", { value: "https://origin.test" }),
    );
    expect([...again.result.headers]).toEqual([]);
    expect(new Uint8Array(await again.result.arrayBuffer())).toEqual(Uint8Array.of(0, 255));
  });

  it("stops buffering an endless body at maxResultLength, and gives it to the first caller from the start", async () => {
    let parts = 0;
    const endless = new ReadableStream({ pull: (body) => body.enqueue(new Uint8Array(1000).fill(++parts)) });
    const [first, again] = await twice(() => new Response(endless));
    expect(parts).toBeLessThan(20);
    expect((await first.result.body?.getReader().read())?.value?.[0]).toBe(1);
    expect(again).toMatchObject({ outcome: "remembered", resultDropped: expect.any(String) });
  });

  it.each<[string, () => Response | Promise<Response>, RegExp]>([
    [
      "is an event stream",
      () => new Response(new ReadableStream(), { headers: { "content-type": "text/event-stream" } }),
      /event stream/,
    ],
    [
      "fails midway",
      () => new Response(new ReadableStream({ pull: (body) => body.error(new Error("reset")) })),
      /reset/,
    ],
    [
      "has already been read",
      async () => {
        const response = new Response("text");
        await response.text();
        return response;
      },
      /has been read/,
    ],
  ])("reports resultDropped and doesn't run again if the body %s", async (_, create, why) => {
    const [first] = await twice(create);
    expect(first).toMatchObject({ recorded: true, resultDropped: expect.stringMatching(why) });
  });

  it.each([401, 429, 500, 503])(
    "returns a %i response without storing it, so the next call runs again",
    async (status) => {
      const key = f.name();
      const failed = await connect()(key, () => new Response("try later", { status }));
      expect([failed.outcome, failed.result.status, await failed.result.text()]).toEqual([
        "ran",
        status,
        "try later",
      ]);
      expect(await connect()(key, ({ attempt }) => attempt)).toMatchObject({ outcome: "ran", result: 2 });
    },
  );

  it.each([
    [false, 3],
    [true, 1],
  ])(
    "with shareFailure: %s, gives three concurrent calls a 503 from %i run(s)",
    async (shareFailure, runs) => {
      const [key, fn] = [f.name(), vi.fn(delayed(() => new Response("down", { status: 503 })))];
      const outcomes = await Promise.all([1, 2, 3].map(() => connect()(key, fn, { shareFailure })));
      for (const { result } of outcomes) expect([result.status, await result.text()]).toEqual([503, "down"]);
      expect(fn).toHaveBeenCalledTimes(runs);
    },
  );
});
