import { once } from "node:events";
import { createServer, type IncomingMessage, request, type Server } from "node:http";
import { duplexPair } from "node:stream";
import { text } from "node:stream/consumers";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { sourcesAt } from "./fault-injection/code-samples.ts";
import { writePageModules } from "./write-snippet-modules.ts";

// Runs the manual's idempotent routes verbatim under virtual time.

const headersForAnn = () => ({
  authorization: "Bearer ann",
  "content-type": "application/json",
  "idempotency-key": crypto.randomUUID(),
});

const { path, write } = writePageModules(["docs/start/platforms/express.md"]);

/** Sends an order and returns the response's status. */
type Post = (headers: Record<string, string>, body: string | undefined) => Promise<number>;

/** Uses an in-memory connection, because virtual time doesn't wait for sockets. */
const postTo =
  (server: Server): Post =>
  async (headers, body) => {
    const [near, far] = duplexPair();
    near.once("close", () => far.destroy());
    server.emit("connection", far);
    const sent = request({ method: "POST", path: "/orders", headers, createConnection: () => near });
    const [response] = await once(sent.end(body), "response");
    await text(response);
    return response.statusCode;
  };

const ROUTES: Record<string, () => Promise<Post>> = {
  async "Next.js"() {
    const { POST } = await import(write("orders-next.ts", sourcesAt("idempotency-ordering")[0]?.code ?? ""));
    return async (headers, body) =>
      (await POST(new Request("https://shop.test/orders", { method: "POST", headers, body: body ?? null })))
        .status;
  },
  Express: async () => postTo(createServer((await import(path("orders-express.ts"))).app)),
  async Fastify() {
    const { app } = await import(path("orders-fastify.ts"));
    // Fastify starts up between timers. Without small steps, virtual time would jump to its plugin timeout.
    const smallSteps = setInterval(() => {}, 100);
    await app.ready();
    clearInterval(smallSteps);
    return postTo(app.server);
  },
};

onEveryEngine("the idempotency guide", (f) => {
  beforeEach(() => {
    vi.stubEnv("UPSTASH_REDIS_REST_URL", f.gateway.url);
    vi.stubEnv("UPSTASH_REDIS_REST_TOKEN", TOKEN);
    vi.stubGlobal("userIdOf", ({ headers }: IncomingMessage) =>
      headers.authorization?.replace("Bearer ", ""),
    );
    vi.spyOn(console, "log").mockImplementation(() => {});
  });
  afterEach(() => {
    vi.unstubAllEnvs();
    vi.unstubAllGlobals();
    vi.restoreAllMocks();
  });

  it("the Next.js route replays the first order if a request is sent twice", async () => {
    const { POST } = await import(
      write("orders-replay.ts", sourcesAt("idempotency-ordering")[0]?.code ?? "")
    );
    const headers = { authorization: "Bearer ann", "idempotency-key": crypto.randomUUID() };
    const send = (): Promise<Response> =>
      POST(new Request("https://shop.test/orders", { method: "POST", headers, body: '{"item":"book"}' }));
    const [first, second] = [await send(), await send()];
    expect([second.status, second.headers.get("idempotent-replayed")]).toEqual([201, "true"]);
    expect(await second.json()).toEqual(await first.json());
  });

  describe.each(Object.entries(ROUTES))("%s", (_, load) => {
    it("returns 401 and then accepts the same key if the user wasn't signed in", async () => {
      const post = await load();
      const headers = { "content-type": "application/json", "idempotency-key": crypto.randomUUID() };
      const order = (credentials = {}) => post({ ...headers, ...credentials }, '{"item":"book"}');
      expect([await order(), await order({ authorization: "Bearer ann" })]).toEqual([401, 201]);
    });

    it("returns 422 if a key that placed an order comes back with another item", async () => {
      const post = await load();
      const headers = headersForAnn();
      const order = (item: string) => post(headers, JSON.stringify({ item }));
      expect([await order("book"), await order("lamp"), await order("book")]).toEqual([201, 422, 201]);
    });

    it.each([undefined, "null", "{}", "{"])(
      "returns 400 and then accepts the corrected request if the body is %s",
      async (body) => {
        const post = await load();
        const json = headersForAnn();
        const { "content-type": _type, ...headers } = json;
        expect([await post(body ? json : headers, body), await post(json, '{"item":"book"}')]).toEqual([
          400, 201,
        ]);
      },
    );
  });
});
