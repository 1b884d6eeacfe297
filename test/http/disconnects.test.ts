import { describe, expect, it } from "vitest";
import { restStore } from "../../packages/sdk/core/index.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { sleep } from "../support/virtual-time/sleep.ts";
import { callerOf } from "./payment-app.ts";
import { LOCKED_WRAPPERS, WRAPPERS } from "./wrappers.ts";

/** Streams `0123`, unless `shouldStop` ends it early. Either way, the stream closes without an error. */
function streamRows(rowMs: number, shouldStop: (row: number) => boolean): Response {
  async function start(controller: ReadableStreamDefaultController): Promise<void> {
    for (let row = 0; row < 4; row++) {
      await sleep(rowMs);
      if (shouldStop(row)) break;
      controller.enqueue(new TextEncoder().encode(String(row)));
    }
    controller.close();
  }
  return new Response(new ReadableStream({ start }));
}

onEveryEngine("a retry after a disconnect", (fixture) => {
  describe.each([...WRAPPERS, ...LOCKED_WRAPPERS])("with %s", (_, wrap) => {
    /** The handler decides when the client leaves. */
    async function retryAfter(
      handler: (signal: AbortSignal, leave: () => void) => Response | Promise<Response>,
    ): Promise<string> {
      const client = new AbortController();
      let runs = 0;
      const route = wrap(
        ({ signal }) => {
          runs++;
          return handler(signal, () => client.abort());
        },
        { store: restStore({ url: fixture.gateway.url, token: TOKEN }), waitMs: 10_000 },
      );
      const send = callerOf(route);
      await send({ signal: client.signal });
      const summary = await send();
      expect(runs).toBe(1);
      return summary;
    }

    // `lockRoute` buffers a body that ends within 5 ms.
    describe.each([1, 20, 100])("and a stream that takes %i ms per row", (rowMs) => {
      it("gets 409 if the stream stopped because the client had left before the handler returned", async () => {
        const summary = await retryAfter((signal, leave) => {
          leave();
          return streamRows(rowMs, () => signal.aborted);
        });
        expect(summary).toBe("409 answer-not-kept");
      });

      it.each(["signal.aborted", "the abort event"])(
        "gets 409 if %s stopped the stream partway",
        async (cause) => {
          const summary = await retryAfter((signal, leave) => {
            let gotEvent = false;
            signal.addEventListener("abort", () => {
              gotEvent = true;
            });
            return streamRows(rowMs, (row) => {
              if (row === 1) leave();
              return row > 1 && (cause === "signal.aborted" ? signal.aborted : gotEvent);
            });
          });
          expect(summary).toBe("409 answer-not-kept");
        },
      );

      it("gets 409 if an abort listener stopped the stream before the handler returned", async () => {
        const summary = await retryAfter((signal, leave) => {
          let gotEvent = false;
          signal.addEventListener("abort", () => {
            gotEvent = true;
          });
          leave();
          return streamRows(rowMs, (row) => row > 0 && gotEvent);
        });
        expect(summary).toBe("409 answer-not-kept");
      });

      it("gets the whole body if the stream watched the signal, but the client stayed", async () => {
        expect(await retryAfter((signal) => streamRows(rowMs, () => signal.aborted))).toBe(
          "200 0123 (replayed)",
        );
      });
    });

    it.each<[string, (signal: AbortSignal) => Response, string]>([
      ["JSON", () => Response.json("paid", { status: 201 }), '201 "paid"'],
      ["JSON after reading signal.aborted", ({ aborted }) => Response.json(aborted), "200 true"],
      [
        "no body after reading signal.aborted",
        ({ aborted }) => new Response(null, { status: aborted ? 204 : 200 }),
        "204 ",
      ],
    ])(
      "gets the response if the client left and the handler then returned %s",
      async (_, respond, expected) => {
        const summary = await retryAfter((signal, leave) => {
          leave();
          return respond(signal);
        });
        expect(summary).toBe(`${expected} (replayed)`);
      },
    );
  });
});
