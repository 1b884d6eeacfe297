import { DatabaseSync } from "node:sqlite";
import type { Context, Hono, MiddlewareHandler } from "hono";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { createOrderRoute } from "../../examples/recipes/src/idempotency/sqlite-orders.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { loadRecipe } from "./fault-injection/load-recipe.ts";

// Runs the guides' samples with real SQLite transactions, in virtual time. A retry may get a 201 only if the row exists.

const load = (id: string, edits: Record<string, string> = {}) =>
  loadRecipe(id, { runs: "once", call: undefined, edits });
const startBank = await load("examples/recipes/src/fenced-writes/sqlite-deposit.ts", {
  "length: 20": "length: 0",
});
const startHonoApp = await load("service-hono-timeout", {
  "lockRoute(": "transaction, lockRoute(",
  "return c.json": "await insertOrder(); return c.json",
});

function startFetchRoute() {
  const db = new DatabaseSync(":memory:");
  return { db, POST: createOrderRoute(db, async () => "ann") };
}
const newHeaders = () => ({ "content-type": "application/json", "idempotency-key": crypto.randomUUID() });

const GUIDE_TIMEOUT_MS = 10_000;
const sleep = (ms = 0) => ms > 0 && new Promise((resolve) => setTimeout(resolve, ms));
const countOrders = (db: DatabaseSync) => db.prepare("SELECT * FROM orders").all().length;

/** SQLite checks a deferred foreign key only at COMMIT. */
function makeCommitsFail(db: DatabaseSync, otherColumns = ""): void {
  db.exec(`DROP TABLE orders;
    CREATE TABLE items (name TEXT PRIMARY KEY);
    CREATE TABLE orders (${otherColumns} item TEXT REFERENCES items DEFERRABLE INITIALLY DEFERRED)`);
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
  const request = { method: "POST", headers: newHeaders(), body: '{"item":"book"}' };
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

  describe("the fetch handler", () => {
    function startShop() {
      const { POST, db } = startFetchRoute();
      const request = { method: "POST", headers: newHeaders(), body: "book".repeat(5000) };
      /** Returns the response's status or the error's message. */
      const send = (): Promise<number | string> =>
        POST(new Request("https://shop.test/orders", request)).then(
          ({ status }: Response) => status,
          ({ message }: Error) => message,
        );
      return { db, send };
    }

    it("saves one order if the request is repeated", async () => {
      const { db, send } = startShop();
      expect([await send(), await send(), countOrders(db)]).toEqual([201, 201, 1]);
    });

    it("saves the order on a retry if the first commit fails", async () => {
      const { db, send } = startShop();
      makeCommitsFail(db, "key TEXT UNIQUE,");
      expect([await send(), countOrders(db)]).toEqual(["FOREIGN KEY constraint failed", 0]);
      db.exec("PRAGMA foreign_keys = OFF");
      expect([await send(), countOrders(db)]).toEqual([201, 1]);
    });

    it("confirms the saved item if a released key comes back with another one", async () => {
      const { POST } = startFetchRoute();
      const init = { method: "POST", headers: newHeaders() };
      const order = (body: string) => POST(new Request("https://shop.test/orders", { ...init, body }));
      vi.spyOn(Response, "json").mockImplementationOnce(() => {
        throw new Error("failed after the commit");
      });
      await expect(order("book")).rejects.toThrow("failed after the commit");
      expect(await (await order("lamp")).json()).toEqual({ ordered: "book" });
    });

    it("throws SQLite's own error and allows a retry if the database is full", async () => {
      const { db, send } = startShop();
      db.exec("PRAGMA max_page_count = 1");
      expect([await send(), countOrders(db)]).toEqual(["database or disk is full", 0]);
      db.exec("PRAGMA max_page_count = 100");
      expect([await send(), countOrders(db)]).toEqual([201, 1]);
    });

    it("saves one order if the handler reruns because its response was never stored", async () => {
      const { db, send } = startShop();
      const startOutage = vi.fn(() => {
        fixture.gateway.faults.inject({ action: "drop-request", times: Number.POSITIVE_INFINITY });
        return null;
      });
      db.function("start_outage", startOutage);
      db.exec("CREATE TRIGGER outage BEFORE INSERT ON orders BEGIN SELECT start_outage(); END");
      expect(await send()).toBe(201);
      await sleep(120_000);
      fixture.gateway.faults.clear();
      startOutage.mockReturnValue(null);
      expect([await send(), countOrders(db)]).toEqual([201, 1]);
      expect(startOutage).toHaveBeenCalledTimes(2);
    });
  });

  it("the SQL transaction guide's deposit throws SQLite's own error if SQLite has already rolled back", async () => {
    const { db, deposit } = await startBank({ modules: {}, globals: {} });
    db.exec("CREATE TRIGGER fail BEFORE UPDATE ON accounts BEGIN SELECT RAISE(ROLLBACK, 'rejected'); END");
    await expect(deposit(1)).rejects.toThrow("rejected");
  });

  const slowMs = GUIDE_TIMEOUT_MS + 1000;
  describe.each<[string, Delays, { status: number; rows: number }]>([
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

    it("a retry gets a 201 only without a timeout when middleware always commits", async () => {
      expect(await orderAndRetry(delays, () => false)).toEqual({ status: outcome.status, rows: 1 });
    });

    it("a retry gets an error when the commit fails", async () => {
      expect(await orderAndRetry(delays, () => false, true)).toEqual({
        status: expect.toBeOneOf([409, 500]),
        rows: 0,
      });
    });
  });
});
