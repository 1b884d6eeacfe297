import { expect, it } from "vitest";
import { idempotent } from "../../../packages/sdk/http/index.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { serve } from "../../support/http-server.ts";
import { headersForAnn } from "../payment-app.ts";

it("idempotent() replays a chunked upstream response that the handler returns from fetch()", async () => {
  await using bank = await serve((_request, response) => response.write("pa", () => response.end("id")));
  const pay = idempotent(() => fetch(bank.url), { store: memoryStore(), scope: () => "ann", waitMs: 10_000 });
  const request = { method: "POST", headers: headersForAnn() };
  const first = await pay(new Request("http://app/orders", request));
  expect([first.headers.get("transfer-encoding"), await first.text()]).toEqual(["chunked", "paid"]);
  const again = await pay(new Request("http://app/orders", request));
  expect([again.headers.get("idempotent-replayed"), await again.text()]).toEqual(["true", "paid"]);
});
