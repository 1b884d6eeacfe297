import { createHash } from "node:crypto";
import { createOnce } from "holdfast/once";
import { redirect } from "next/navigation";
import { connection } from "next/server";
import { Suspense } from "react";

const once = createOnce();

async function buy(form: FormData) {
  "use server";
  const key = form.get("key");
  if (typeof key !== "string" || !key) throw new Error("The form has no key.");
  const item = form.get("item");
  if (typeof item !== "string" || !item) throw new Error("The form has no item.");
  const body = JSON.stringify({ item });
  // The Back button can restore the form with its old key. The hash makes a changed form a new order.
  const hash = createHash("sha256").update(body).digest("hex");
  // React sends the second click after the first finishes, so a lock wouldn't stop it. `once` stores the result.
  const { result } = await once(`buy:${key}:${hash}`, async () => {
    const order = await fetch(`${process.env.SHOP_URL}/orders`, { method: "POST", body });
    if (!order.ok) throw new Error(`the shop answered ${order.status}`);
    return order.text();
  });
  redirect(`/buy?order=${result}`);
}

interface Props {
  readonly searchParams: Promise<{ readonly item?: string; readonly order?: string }>;
}

export default function Page(props: Props) {
  return (
    <Suspense>
      <Form {...props} />
    </Suspense>
  );
}

async function Form({ searchParams }: Props) {
  // Each visitor needs a different key, so this must not be rendered at build time.
  await connection();
  const { item = "book", order } = await searchParams;
  if (order) return <p>Thank you for order {order}.</p>;
  return (
    <form action={buy}>
      <input type="hidden" name="key" value={crypto.randomUUID()} />
      <input name="item" aria-label="Item" defaultValue={item} required />
      <button type="submit">Buy</button>
    </form>
  );
}
