import { Hono } from "hono";
import { testClient } from "hono/testing";
import { validator } from "hono/validator";
import { expect, expectTypeOf, it } from "vitest";
import type { Lease } from "../../packages/sdk/core/index.ts";
import { type IdempotentRun, idempotency, lockRoute } from "../../packages/sdk/http/hono/index.ts";
import { memoryStore } from "../../packages/sdk/stores/memory/index.ts";

// The type check enforces the `expectTypeOf` calls.

type Env = { Bindings: { REGION: string }; Variables: { userId: string } };

it("lockRoute keeps the types of the context, the path, validated input, and the response", async () => {
  const store = memoryStore();
  const stores: Record<string, typeof store> = {};
  const validateCents = validator("json", (body) => ({ cents: Number(body.cents) }));
  const app = new Hono<Env>()
    .post(
      "/invoices/:id",
      validateCents,
      idempotency<Env>({ store, scope: () => "ann", required: false }),
      lockRoute(
        (c) => {
          expectTypeOf(c.var.userId).toEqualTypeOf<string>();
          return `invoice:${c.req.param("id")}`;
        },
        { store: (c) => stores[c.env.REGION] ?? store },
        async (c) => {
          expectTypeOf(c.env).toEqualTypeOf<{ REGION: string }>();
          expectTypeOf(c.var.userId).toEqualTypeOf<string>();
          expectTypeOf(c.var.lease).toEqualTypeOf<Lease>();
          expectTypeOf(c.var.idempotency).toEqualTypeOf<IdempotentRun | undefined>();
          return c.json({ id: c.req.param("id"), cents: c.req.valid("json").cents }, 201);
        },
      ),
    )
    .get(
      "/reports/:id",
      lockRoute("report", (c) => {
        expectTypeOf(c.var.userId).toEqualTypeOf<string>();
        expectTypeOf(c.var.lease).toEqualTypeOf<Lease>();
        return c.text("report");
      }),
    );
  const response = await testClient(app, { REGION: "eu" }).invoices[":id"].$post({
    param: { id: "7" },
    json: { cents: 5 },
  });
  const body = await response.json();
  expectTypeOf(body).toEqualTypeOf<{ id: string; cents: number }>();
  expect(body).toEqual({ id: "7", cents: 5 });
});
