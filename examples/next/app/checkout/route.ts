import { idempotent, idempotentRun } from "holdfast/idempotency";

// The Back button can restore the form with its old key. Hashing the order's fields makes a changed form a new order.
async function formKey(request: Request) {
  const form = await request.formData().catch(() => undefined);
  if (!form?.get("key")) return undefined;
  const fields = new TextEncoder().encode(JSON.stringify([form.get("key"), form.get("item")]));
  return new Uint8Array(await crypto.subtle.digest("SHA-256", fields)).join("-");
}

// Handles a plain HTML form. Its hidden `key` field gets a new value each time the form is rendered.
export const POST = idempotent(
  async (request: Request) => {
    const item = (await request.formData()).get("item");
    if (!item) {
      // Nothing was ordered, so the customer can submit this form again.
      idempotentRun(request)?.release();
      return new Response("Enter an item.", { status: 400 });
    }
    const body = JSON.stringify({ item });
    const order = await fetch(`${process.env.SHOP_URL}/orders`, { method: "POST", body });
    if (!order.ok) throw new Error(`the shop answered ${order.status}`);
    return Response.redirect(`${process.env.SHOP_URL}/thanks/${await order.text()}`, 303);
  },
  {
    key: formKey,
    // This shop has no accounts. If yours does, return the user's ID.
    scope: () => "guests",
    // The browser shows the second click's response, so make that request wait for the first.
    waitMs: 30_000,
    // A customer can resubmit the form from an old tab, long after the default 24 hours.
    keepForMs: 30 * 86_400_000,
  },
);
