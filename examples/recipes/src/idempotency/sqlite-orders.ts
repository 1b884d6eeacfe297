// A route that commits its transaction before it responds.

import type { DatabaseSync } from "node:sqlite";
import { idempotent, idempotentRun } from "holdfast/idempotency";

/** @param userIdOf - Your authentication. */
export function createOrderRoute(
  db: DatabaseSync,
  userIdOf: (request: Request) => Promise<string | undefined>,
) {
  db.exec("CREATE TABLE IF NOT EXISTS orders (key TEXT UNIQUE, item TEXT)");

  return idempotent(
    async (request: Request) => {
      const key = idempotentRun(request)?.scopedKey ?? null;
      const item = await request.text();
      db.exec("BEGIN");
      try {
        db.prepare("INSERT INTO orders VALUES (?, ?) ON CONFLICT DO NOTHING").run(key, item);
        db.exec("COMMIT");
      } finally {
        if (db.isTransaction) db.exec("ROLLBACK");
      }
      const order = db.prepare("SELECT item FROM orders WHERE key = ?").get(key);
      return Response.json({ ordered: order?.item }, { status: 201 });
    },
    // The unique column makes the handler safe to rerun, so a client can retry after a rollback.
    { scope: userIdOf, remember: ({ ok }) => ok },
  );
}
