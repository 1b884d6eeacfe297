import { join } from "node:path";
import { afterAll, afterEach, beforeAll, expect, it, vi } from "vitest";
import { startGateway } from "../../packages/dev/gateway/index.ts";
import { gate } from "../support/event-order.ts";
import { examplePath } from "./start-example-apps.ts";

// Runs the NestJS page's recipe in a real Nest app.

const TOKEN = "test-token";
const load = (path: string) => import(join(examplePath("node-servers"), path));
const { OrdersModule, Orders, SignedIn } = await load("src/nest-orders.ts");
const { NestFactory } = await load("node_modules/@nestjs/core/index.js");
const { ConflictException } = await load("node_modules/@nestjs/common/index.js");

const stack = new AsyncDisposableStack();
let url: string;
beforeAll(async () => {
  const gateway = await startGateway({ port: 0, tokens: TOKEN });
  stack.defer(() => gateway.close());
  vi.stubEnv("UPSTASH_REDIS_REST_URL", gateway.url);
  vi.stubEnv("UPSTASH_REDIS_REST_TOKEN", TOKEN);
  stack.defer(() => void vi.unstubAllEnvs());
  const app = await NestFactory.create(OrdersModule, { logger: false });
  stack.defer(() => app.close());
  await app.listen(0, "127.0.0.1");
  url = `${await app.getUrl()}/orders`;
});
afterAll(() => stack.disposeAsync());
afterEach(() => void vi.restoreAllMocks());

/** Sets up one customer order and the service that fulfills it. */
function newOrder() {
  const key = crypto.randomUUID();
  async function send({ user = "ann", item = "book" as unknown } = {}) {
    const headers = {
      authorization: `Bearer ${user}`,
      "idempotency-key": key,
      "content-type": "application/json",
    };
    const response = await fetch(url, { method: "POST", headers, body: JSON.stringify({ item }) });
    const isReplay = response.headers.has("idempotent-replayed");
    return { status: response.status, body: await response.text(), isReplay };
  }
  return { send, place: vi.spyOn(Orders.prototype, "place") };
}

it("the NestJS example places an order once, and replays the response only to the same customer", async () => {
  const { send, place } = newOrder();
  const first = await send();
  expect(first).toEqual({ status: 201, body: expect.stringContaining("book"), isReplay: false });
  expect(await send()).toEqual({ ...first, isReplay: true });
  expect(await send({ item: "pen" })).toMatchObject({ status: 422 });
  expect(place).toHaveBeenCalledOnce();
  expect(await send({ user: "bob" })).toMatchObject({ status: 201, isReplay: false });
});

it("the NestJS example returns 409 for a duplicate request while the controller is running", async () => {
  const { send, place } = newOrder();
  const [began, ended] = [gate(), gate()];
  place.mockImplementationOnce(() => {
    began.open();
    return ended.opened;
  });
  const first = send();
  await began.opened;
  const duplicate = await send().finally(ended.open);
  expect([duplicate.status, (await first).status]).toEqual([409, 201]);
  expect(place).toHaveBeenCalledOnce();
});

it("the NestJS example allows a retry after a guard's 403 or the controller's 409", async () => {
  const { send, place } = newOrder();
  vi.spyOn(SignedIn.prototype, "canActivate").mockReturnValueOnce(false);
  place.mockRejectedValueOnce(new ConflictException("sold out"));
  expect([await send(), await send(), await send()]).toMatchObject([
    { status: 403 },
    { status: 409, body: expect.stringContaining("sold out") },
    { status: 201, isReplay: false },
  ]);
});

it("the NestJS example replays a 500 after an error, since the order may have been placed", async () => {
  const { send, place } = newOrder();
  place.mockRejectedValueOnce(new Error("the mail was not sent"));
  const first = await send();
  expect(first).toMatchObject({ status: 500, body: expect.stringContaining("Internal server error") });
  expect(await send()).toEqual({ ...first, isReplay: true });
  expect(place).toHaveBeenCalledOnce();
});

it("the NestJS example accepts a corrected request with the same key after a 400", async () => {
  const { send } = newOrder();
  expect([await send({ item: 7 }), await send()]).toMatchObject([{ status: 400 }, { status: 201 }]);
});
