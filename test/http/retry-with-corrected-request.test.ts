import { expect, it, vi } from "vitest";
import { restStore } from "../../packages/sdk/core/index.ts";
import { type IdempotentOptions, idempotent } from "../../packages/sdk/http/index.ts";
import { createOnce, type Once } from "../../packages/sdk/once/index.ts";
import { gate } from "../support/event-order.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { headersForAnn, summarizeError } from "./payment-app.ts";

onEveryEngine("idempotent() when a changed request reuses a key", (fixture) => {
  const newOnce = () => createOnce({ store: restStore({ url: fixture.gateway.url, token: TOKEN }) });

  /** A route that confirms any code except "wrong". All requests use the same key. */
  function route(answerWrong: () => Response) {
    const headers = headersForAnn();
    const runs: string[] = [];
    async function confirm(request: Request): Promise<Response> {
      const code = await request.text();
      runs.push(code);
      return code.startsWith("wrong") ? answerWrong() : new Response(`confirmed ${code}`);
    }
    const send = (body: string, options: IdempotentOptions<[Request]> = { once: newOnce }) =>
      idempotent(confirm, options)(new Request("http://app/confirm", { method: "POST", headers, body }));
    return { send, runs };
  }
  const withStatus = (status: number) => () => new Response(null, { status, headers: { location: "/new" } });

  it.each([400, 422, 307, 308])(
    "runs the corrected request after a %i, and still replays that status for the original request",
    async (status) => {
      const { send, runs } = route(withStatus(status));
      const statuses: number[] = [];
      for (const code of ["wrong", "wrong", "wrong too", "right", "wrong", "wrong too", "right"])
        statuses.push((await send(code)).status);
      expect(statuses).toEqual([status, status, status, 200, status, status, 200]);
      expect(await summarizeError(await send("another"))).toBe("422 key-reused");
      expect(runs).toEqual(["wrong", "wrong too", "right"]);
    },
  );

  it.each([200, 303, 402, 404, 500])(
    "returns 422 key-reused if the first response was a %i",
    async (status) => {
      const { send, runs } = route(withStatus(status));
      await send("wrong");
      expect([await summarizeError(await send("right")), runs]).toEqual(["422 key-reused", ["wrong"]]);
    },
  );

  it("returns 422 key-reused if the handler threw a Next.js 307 redirect, which is treated as completed work", async () => {
    const { send, runs } = route(() => {
      throw Object.assign(new Error("NEXT_REDIRECT"), { digest: "NEXT_REDIRECT;replace;/thanks;307;" });
    });
    await expect(send("wrong")).rejects.toThrow("NEXT_REDIRECT");
    expect([await summarizeError(await send("right")), runs]).toEqual(["422 key-reused", ["wrong"]]);
  });

  it("returns 422 key-reused if the first response was a 400 whose stream may still be doing work", async () => {
    const init = { status: 400, headers: { "content-type": "text/event-stream" } };
    const { send, runs } = route(() => new Response(new ReadableStream(), init));
    const { body } = await send("wrong");
    await vi.waitFor(
      async () => expect(await summarizeError(await send("wrong"))).toBe("409 answer-not-kept"),
      15_000,
    );
    expect([await summarizeError(await send("right")), runs]).toEqual(["422 key-reused", ["wrong"]]);
    void body?.cancel();
  });

  it("still replays a second 400 that was stored while a slower request was releasing the first", async () => {
    const { send, runs } = route(withStatus(400));
    await send("wrong");
    const slow = newOnce();
    const forget: Once["forget"] = slow.forget;
    vi.spyOn(slow, "forget").mockImplementationOnce(async (key, options) => {
      await send("wrong too");
      return forget(key, options);
    });
    expect((await send("wrong too", { once: () => slow })).status).toBe(400);
    expect(runs).toEqual(["wrong", "wrong too"]);
  });

  it("runs only one of six concurrent corrected requests", async () => {
    const { send, runs } = route(withStatus(400));
    await send("wrong");
    const answers = await Promise.all(Array.from({ length: 6 }, () => send("right")));
    expect(answers.filter(({ status }) => status !== 200 && status !== 409)).toEqual([]);
    expect(runs).toEqual(["wrong", "right"]);
  });

  it.each([
    ["right", 200],
    ["another", 422],
  ])(
    "doesn't release the key twice if a slower request with body %j also saw the original 400",
    async (code, status) => {
      const { send, runs } = route(withStatus(400));
      await send("wrong");
      const [hasSeen, door] = [gate(), gate()];
      const slow = newOnce();
      const forget: Once["forget"] = slow.forget;
      vi.spyOn(slow, "forget").mockImplementation(async (key, options) => {
        hasSeen.open();
        await door.opened;
        return forget(key, options);
      });
      const late = send(code, { once: () => slow });
      await hasSeen.opened;
      await send("right");
      door.open();
      expect([(await late).status, runs]).toEqual([status, ["wrong", "right"]]);
    },
  );
});
