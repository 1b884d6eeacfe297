import { idempotent, idempotentRun } from "holdfast/idempotency";

/** A placeholder for your authentication, which would verify the token. */
function userIdOf(request: Request): string | undefined {
  return ["ann", "bob"].find((user) => request.headers.get("authorization") === `Bearer ${user}`);
}

// Callers send an Idempotency-Key.
export const POST = idempotent(
  async (request: Request) => {
    const order = await fetch(`${process.env.SHOP_URL}/orders`, {
      method: "POST",
      headers: { "idempotency-key": idempotentRun(request)?.scopedKey ?? "" },
      body: await request.text(),
    });
    const headers = { "content-type": order.headers.get("content-type") ?? "application/json" };
    return new Response(order.body, { status: order.status, headers });
  },
  {
    scope: userIdOf,
    // After an error, a retry runs the handler again, so the shop must deduplicate. If yours can't, remove this.
    remember: ({ ok }) => ok,
  },
);
