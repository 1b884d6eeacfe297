import { DatabaseSync } from "node:sqlite";
import type { Context, Hono, MiddlewareHandler } from "hono";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { headersForAnn } from "../http/payment-app.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { loadRecipe } from "./fault-injection/load-recipe.ts";

// Runs the guides' samples with real SQLite transactions, in virtual time. A retry may get a 201 only if the row exists.

const load = (id: string, edits: Record<string, string> = {}) =>
  loadRecipe(id, { runs: "once", call: undefined, edits });
const startFetchRoute = await load("idempotency-transaction");
const startHonoApp = await load("service-hono-timeout", {
  "// Other middleware goes here.": "transaction,",
  "return c.json": "await insertOrder(); return c.json",
});

const GUIDE_TIMEOUT_MS = 10_000;
const sleep = (ms = 0) => ms > 0 && new Promise((resolve) => setTimeout(resolve, ms));
const countOrders = (db: DatabaseSync) => db.prepare("SELECT * FROM orders").all().length;

/** SQLite checks a deferred foreign key only at COMMIT. */
function makeCommitsFail(db: DatabaseSync): void {
  db.exec(`DROP TABLE orders;
    CREATE TABLE items (name TEXT PRIMARY KEY);
    CREATE TABLE orders (item TEXT REFERENCES items DEFERRABLE INITIALLY DEFERRED)`);
}

/** How long each step takes, in milliseconds. `cleanup` comes between the handler and the decision to commit. */
type Delays = Partial<Record<"begin" | "handler" | "cleanup" | "commit" | "onError", number>>;

async function orderAndRetry(delays: Delays, shouldRollBack: (c: Context) => unknown, commitFails = false) {
  using db = new DatabaseSync(":memory:");
  db.exec("CREATE TABLE orders (item TEXT)");
  if (commitFails) makeCommitsFail(db);
  const transaction: MiddlewareHandler = async (c, next) => {
    await sleep(delays.begin);
    db.exec("BEGIN");
    try {
      await next();
      await sleep(delays.cleanup);
      if (shouldRollBack(c)) return;
      await sleep(delays.commit);
      db.exec("COMMIT");
    } finally {
      if (db.isTransaction) db.exec("ROLLBACK");
    }
  };
  const insertOrder = vi.fn(async () => {
    db.exec("INSERT INTO orders VALUES ('book')");
    await sleep(delays.handler);
  });
  const { app }: { app: Hono } = await startHonoApp({ modules: {}, globals: { transaction, insertOrder } });
  app.onError(async (error, c) => {
    await sleep(delays.onError);
    return "getResponse" in error ? error.getResponse() : c.text("failed", 500);
  });
  const request = { method: "POST", headers: headersForAnn() };
  await (await app.request("/orders", request)).text();
  await sleep(GUIDE_TIMEOUT_MS);
  const { status } = await app.request("/orders", request);
  expect(insertOrder).toHaveBeenCalledOnce();
  expect(db.isTransaction).toBe(false);
  return { status, rows: countOrders(db) };
}

onEveryEngine("transactions in the idempotency samples", (fixture) => {
  beforeEach(() => {
    vi.stubEnv("UPSTASH_REDIS_REST_URL", fixture.gateway.url);
    vi.stubEnv("UPSTASH_REDIS_REST_TOKEN", TOKEN);
    vi.spyOn(console, "log").mockImplementation(() => {});
  });
  afterEach(() => {
    vi.unstubAllEnvs();
    vi.restoreAllMocks();
  });

  it.each([
    [201, "succeeds", 201, 1],
    [409, "fails", "FOREIGN KEY constraint failed", 0],
  ])("a retry gets a %i if the fetch handler's commit %s", async (retry, commit, first, rows) => {
    const { POST, db } = await startFetchRoute({ modules: {}, globals: {} });
    if (commit === "fails") makeCommitsFail(db);
    const request = { method: "POST", headers: headersForAnn(), body: "book" };
    const send = () =>
      POST(new Request("https://shop.test/orders", request)).then(
        ({ status }: Response) => status,
        ({ message }: Error) => message,
      );
    expect([await send(), await send(), countOrders(db)]).toEqual([first, retry, rows]);
  });

  const slowMs = GUIDE_TIMEOUT_MS + 1000;
  describe.each<[string, Delays, object]>([
    ["nothing is slow", {}, { status: 201, rows: 1 }],
    ["BEGIN is slow", { begin: slowMs }, { status: 409, rows: 0 }],
    ["the handler is slow", { handler: slowMs }, { status: 409, rows: 0 }],
    ["cleanup is slow", { cleanup: slowMs }, { status: 409, rows: 0 }],
    ["cleanup ends just after the timeout", { cleanup: GUIDE_TIMEOUT_MS }, { status: 409, rows: 0 }],
    ["COMMIT is slow", { commit: slowMs }, { status: 409, rows: 1 }],
    ["the handler ends during onError", { handler: slowMs, onError: 2000 }, { status: 409, rows: 0 }],
  ])("in the Hono guide's setup, if %s", (_, delays, outcome) => {
    it("a retry gets a 201 only for a saved row when middleware rolls back on errors", async () => {
      expect(await orderAndRetry(delays, (c) => c.error)).toEqual(outcome);
    });

    it("a retry gets a 201 when middleware always commits", async () => {
      expect(await orderAndRetry(delays, () => false)).toEqual({ status: 201, rows: 1 });
    });

    it("a retry gets an error when the commit fails", async () => {
      expect(await orderAndRetry(delays, () => false, true)).toEqual({
        status: expect.toBeOneOf([409, 500]),
        rows: 0,
      });
    });
  });
});
