import { idempotent, idempotentRun } from "holdfast/idempotency";

// For a plain HTML form, whose hidden field `key` is new each time the form is rendered.
export const POST = idempotent(
  async (request: Request) => {
    const body = JSON.stringify({ item: (await request.formData()).get("item") });
    idempotentRun(request)?.commit();
    const order = await fetch(`${process.env.SHOP_URL}/orders`, { method: "POST", body });
    if (!order.ok) throw new Error(`the shop answered ${order.status}`);
    return Response.redirect(`${process.env.SHOP_URL}/thanks/${await order.text()}`, 303);
  },
  {
    key: async (request) => (await request.formData()).get("key")?.toString(),
    // This shop has no accounts. With them, return the id of the user.
    scope: () => "guests",
    // The browser shows the response to the second click, so that one waits for the first.
    waitMs: 30_000,
  },
);
