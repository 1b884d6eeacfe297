import { setTimeout as sleep } from "node:timers/promises";
import { idempotent } from "holdfast/idempotency";
import { memoryStore } from "holdfast/memory";
import { createOnce } from "holdfast/once";

// Copies responses as middleware would, garbage-collects the originals, and prints the copies' bodies. Requires
// `--expose-gc`.

const pay = idempotent(async () => new Response("paid"), { store: memoryStore(), scope: () => "ann" });
const once = createOnce({ store: memoryStore() });
const copyOf = (original: Response) => new Response(original.body, original);

const headers = { "idempotency-key": "1" };
const copies = [
  await pay(new Request("http://app/pay", { method: "POST", headers })).then(copyOf),
  await once("mail", () => new Response("sent")).then(({ result }) => copyOf(result)),
];
// The wrapper's own timer keeps the original alive at first, and finalizers run some time after a collection.
for (let i = 0; i < 5; i++) await sleep(30).then(() => globalThis.gc?.());
for (const copy of copies) console.log(await copy.text());
