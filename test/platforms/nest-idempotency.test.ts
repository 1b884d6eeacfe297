import { once } from "node:events";
import { join } from "node:path";
import { afterAll, afterEach, beforeAll, expect, it, onTestFinished, vi } from "vitest";
import { startGateway } from "../../packages/dev/gateway/index.ts";
import { sourcesAt } from "../docs/fault-injection/code-samples.ts";
import type { RecipeExports } from "../docs/fault-injection/load-recipe.ts";
import { gate } from "../support/event-order.ts";
import { examplePath } from "./start-example-apps.ts";

// Runs the NestJS page's recipe in a real Nest app.

const TOKEN = "test-token";
const load = (path: string) => import(join(examplePath("node-servers"), path));
const { InvalidInput, OrdersModule, Orders, SignedIn } = await load("src/nest-orders.ts");
const { NestFactory } = await load("node_modules/@nestjs/core/index.js");
const { BadRequestException, HttpException, ValidationPipe } = await load(
  "node_modules/@nestjs/common/index.js",
);
const { finalize, map } = await load("node_modules/rxjs/dist/cjs/index.js");

const stack = new AsyncDisposableStack();
beforeAll(async () => {
  const gateway = await startGateway({ port: 0, tokens: TOKEN });
  stack.defer(() => gateway.close());
  vi.stubEnv("UPSTASH_REDIS_REST_URL", gateway.url);
  vi.stubEnv("UPSTASH_REDIS_REST_TOKEN", TOKEN);
  stack.defer(() => void vi.unstubAllEnvs());
});
afterAll(() => stack.disposeAsync());
afterEach(() => void vi.restoreAllMocks());

/** Starts the app, and sets up one customer order and the service that fulfills it. */
async function newOrder(configure: (app: RecipeExports) => void = () => {}) {
  const app = await NestFactory.create(OrdersModule, { logger: false, forceCloseConnections: true });
  onTestFinished(() => app.close());
  configure(app);
  await app.listen(0, "127.0.0.1");
  const url = `${await app.getUrl()}/orders`;
  const key = crypto.randomUUID();
  async function send({ user = "ann", item = "book" as unknown, signal = null as AbortSignal | null } = {}) {
    const headers = {
      authorization: `Bearer ${user}`,
      "idempotency-key": key,
      "content-type": "application/json",
    };
    const response = await fetch(url, { method: "POST", headers, body: JSON.stringify({ item }), signal });
    const isReplay = response.headers.has("idempotent-replayed");
    return { status: response.status, body: await response.text(), isReplay };
  }
  return { app, send, place: vi.spyOn(Orders.prototype, "place") };
}

/** Runs the page's sample with Nest's own pipe. Only class-validator and class-transformer are mocked. */
function usePagesValidationPipe(app: RecipeExports): void {
  class OrderPipe extends ValidationPipe {
    constructor(options: object) {
      super({
        ...options,
        expectedType: class Order {},
        transformerPackage: {
          plainToInstance: (Type: new () => object, body: object) => Object.assign(new Type(), body),
        },
        validatorPackage: {
          validate: ({ item }: { item: string }) => (item === "" ? [{ property: "item" }] : []),
        },
      });
    }
  }
  const code = sourcesAt("nestjs-validation-pipe")[0]?.code ?? "";
  new Function("app", "ValidationPipe", "InvalidInput", code)(app, OrderPipe, InvalidInput);
}

it("the NestJS example places an order once, and replays the response only to the same customer", async () => {
  const { send, place } = await newOrder();
  const first = await send();
  expect(first).toEqual({ status: 201, body: expect.stringContaining("book"), isReplay: false });
  expect(await send()).toEqual({ ...first, isReplay: true });
  expect(await send({ item: "pen" })).toMatchObject({ status: 422 });
  expect(place).toHaveBeenCalledOnce();
  expect(await send({ user: "bob" })).toMatchObject({ status: 201, isReplay: false });
});

it("the NestJS example returns 409 for a duplicate request while the controller is running", async () => {
  const { send, place } = await newOrder();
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

it("the NestJS example places the order on a retry if a guard rejected the first request", async () => {
  const { send } = await newOrder();
  vi.spyOn(SignedIn.prototype, "canActivate").mockImplementationOnce((context: RecipeExports) => {
    context.switchToHttp().getRequest().user = { id: "ann" };
    return false;
  });
  expect([await send(), await send()]).toMatchObject([{ status: 403 }, { status: 201, isReplay: false }]);
});

it("the NestJS example doesn't replay an order if a guard rejects the retry", async () => {
  const { send } = await newOrder();
  const first = await send();
  vi.spyOn(SignedIn.prototype, "canActivate").mockReturnValueOnce(false);
  expect(await send()).toMatchObject({ status: 403, isReplay: false });
  expect(await send()).toEqual({ ...first, isReplay: true });
});

it("the NestJS example replays an order if the user's token was refreshed before the retry", async () => {
  const { send, place } = await newOrder();
  const first = await send();
  vi.spyOn(SignedIn.prototype, "canActivate").mockImplementationOnce((context: RecipeExports) => {
    context.switchToHttp().getRequest().user = { id: "ann" };
    return true;
  });
  expect(await send({ user: "refreshed" })).toEqual({ ...first, isReplay: true });
  expect(place).toHaveBeenCalledOnce();
});

it("the NestJS example returns 401 if no guard identifies the user", async () => {
  const { send, place } = await newOrder();
  vi.spyOn(SignedIn.prototype, "canActivate").mockReturnValueOnce(true);
  expect([await send(), await send()]).toMatchObject([{ status: 401 }, { status: 201 }]);
  expect(place).toHaveBeenCalledOnce();
});

it.each([
  [429, new HttpException("The email provider is busy.", 429)],
  [503, new HttpException("The email provider is down.", 503)],
  [400, new BadRequestException("The email provider rejected the address.")],
])("the NestJS example doesn't charge again if a %i is thrown after the charge", async (status, error) => {
  const { send, place } = await newOrder();
  place.mockRejectedValueOnce(error);
  const first = await send();
  expect(first.status).toBe(status);
  expect(await send()).toEqual({ ...first, isReplay: true });
  expect(place).toHaveBeenCalledOnce();
});

it("the NestJS example replays a 500 after an error, since the order may have been placed", async () => {
  const { send, place } = await newOrder();
  place.mockRejectedValueOnce(new Error("the mail was not sent"));
  const first = await send();
  expect(first).toMatchObject({ status: 500, body: expect.stringContaining("Internal server error") });
  expect(await send()).toEqual({ ...first, isReplay: true });
  expect(place).toHaveBeenCalledOnce();
});

it("the NestJS example accepts a corrected request with the same key after the controller's InvalidInput", async () => {
  const { send } = await newOrder();
  expect([await send({ item: 7 }), await send()]).toMatchObject([{ status: 400 }, { status: 201 }]);
});

it("the NestJS example accepts a corrected request with the same key after a ValidationPipe failure", async () => {
  const { send, place } = await newOrder(usePagesValidationPipe);
  expect([await send({ item: "" }), await send()]).toMatchObject([
    { status: 400, body: expect.stringContaining("item is invalid") },
    { status: 201, isReplay: false },
  ]);
  expect(place).toHaveBeenCalledOnce();
});

it("the NestJS example replays the response as it was sent if a global interceptor changed it", async () => {
  const { send } = await newOrder((app) =>
    app.useGlobalInterceptors({
      intercept: (_: unknown, next: RecipeExports) => next.handle().pipe(map((data: unknown) => ({ data }))),
    }),
  );
  const first = await send();
  expect(JSON.parse(first.body)).toEqual({ data: { order: 1, item: "book" } });
  expect(await send()).toEqual({ ...first, isReplay: true });
});

it("the NestJS example replays an order that finished after its client disconnected", async () => {
  const { app, send, place } = await newOrder();
  const client = new AbortController();
  const received = once(app.getHttpServer(), "request");
  place.mockImplementationOnce(async () => {
    const [, response] = await received;
    client.abort();
    await once(response, "close");
    return { order: 7 };
  });
  await expect(send({ signal: client.signal })).rejects.toThrow("aborted");
  await expect.poll(send, { timeout: 10_000 }).toEqual({ status: 201, body: '{"order":7}', isReplay: true });
  expect(place).toHaveBeenCalledOnce();
});

it("the NestJS example leaves no other global interceptor open after a replay", async () => {
  let openCount = 0;
  function intercept(_context: unknown, next: RecipeExports) {
    openCount++;
    return next.handle().pipe(finalize(() => openCount--));
  }
  const { send } = await newOrder((app) => app.useGlobalInterceptors({ intercept }));
  await send();
  expect([(await send()).isReplay, openCount]).toEqual([true, 0]);
});
