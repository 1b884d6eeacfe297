import { setTimeout as sleep } from "node:timers/promises";
import { idempotent } from "holdfast/idempotency";
import { memoryStore } from "holdfast/memory";

// Prints the body of a response that middleware has copied, after the original was collected. Needs `--expose-gc`.

const pay = idempotent(async () => new Response("paid"), { store: memoryStore(), scope: () => "ann" });

async function copyResponse(): Promise<Response> {
  const headers = { "idempotency-key": "1" };
  const original = await pay(new Request("http://app/pay", { method: "POST", headers }));
  return new Response(original.body, original);
}

const copy = await copyResponse();
// The wrapper's own timer keeps the original alive at first, and finalizers run some time after a collection.
for (let i = 0; i < 5; i++) await sleep(30).then(() => globalThis.gc?.());
console.log(await copy.text());
