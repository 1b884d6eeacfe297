import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type Gateway, startGateway } from "../../packages/dev/gateway/index.ts";
import { gate } from "../support/event-order.ts";
import { TOKEN } from "../support/fixture.ts";
import { serve } from "../support/http-server.ts";
import { SERVERS } from "./servers.ts";

// `app.request()` bypasses the network, so it hides how a real server treats a timeout response.

describe.each(Object.entries(SERVERS))(
  "a handler that finishes after its request timed out with a 504, on %s",
  (_, start) => {
    const stack = new AsyncDisposableStack();
    let gateway: Gateway;
    let url: string;

    beforeAll(async () => {
      gateway = await startGateway({ port: 0, tokens: TOKEN });
      stack.defer(() => gateway.close());
      url = await start(stack, new URL("../http/slow-handler-app.ts", import.meta.url));
    });
    afterAll(() => stack.disposeAsync());

    /** Sends the first request and resumes its handler after reading the 504. */
    async function timeOut(path: string, ending: string) {
      const [timedOut, written, finish] = [gate(), gate(), gate()];
      const points = await serve((request, response) => {
        if (request.url === "/written") written.open();
        void (request.url === "/written" ? finish : timedOut).opened.then(() => response.end());
      });
      stack.use(points);
      const headers = {
        "idempotency-key": crypto.randomUUID(),
        "x-gateway": gateway.url,
        "x-token": TOKEN,
        "x-points": points.url,
      };
      async function send(more = {}): Promise<string> {
        const response = await fetch(url + path, {
          method: "POST",
          headers: { ...headers, ...more },
          redirect: "manual",
        });
        const text = await response.text();
        return `${response.status} ${response.headers.get("location") ?? text}`;
      }
      expect(await send({ "x-ending": ending })).toMatch(/^504/);
      timedOut.open();
      return { retry: () => send(), written: written.opened, finish: finish.open };
    }

    describe.each(
      ["", "/mounted"].flatMap((place) => ["timeoutMs", "timeout"].map((limit) => [place, limit])),
    )("with the path prefix %j and the time limit set by %s", (place, limit) => {
      it.each(["json", "redirect", "stream"])(
        'if the handler ends with "%s", a retry gets 409 answer-not-kept',
        async (ending) => {
          const { retry } = await timeOut(`${place}/key/${limit}`, ending);
          expect(await retry()).toMatch(/^409 .*answer-not-kept/);
        },
      );

      it.each(["stream", "streamText"])(
        "if the handler uses %s(), the lock is held until the stream ends",
        async (ending) => {
          const { retry, written, finish } = await timeOut(`${place}/lock/${limit}`, ending);
          await written;
          expect(await retry()).toMatch(/^409 .*held/);
          finish();
          await expect.poll(retry, { timeout: 10_000 }).toBe("200 ran");
        },
      );
    });
  },
);
