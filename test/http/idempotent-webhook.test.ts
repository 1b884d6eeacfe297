import { expect, it, vi } from "vitest";
import { type IdempotentOptions, idempotent } from "../../packages/sdk/http/index.ts";
import { memoryStore } from "../../packages/sdk/stores/memory/index.ts";
import { summarizeError } from "./payment-app.ts";

// With the options a webhook needs, the key is the only check before the handler runs.

function webhook(key: IdempotentOptions<[Request]>["key"] & {}, result: unknown = new Response()) {
  const fulfil = vi.fn((_: Request) => result as Response);
  const handle = idempotent(fulfil, {
    store: memoryStore(),
    key,
    scope: () => "sender",
    compareBody: false,
    remember: ({ ok }) => ok,
  });
  const deliver = (init?: RequestInit) =>
    handle(new Request("http://app/", { method: "POST", body: "{}", ...init }));
  return { fulfil, deliver };
}

it.each(["stripe:undefined", "order:null", "null", "event:[object Object]"])(
  "an idempotent webhook returns 400 for the key %s, which looks built from a missing field",
  async (key) => {
    const { fulfil, deliver } = webhook(() => key);
    expect(await summarizeError(await deliver())).toBe("400 key-missing");
    expect(fulfil).not.toHaveBeenCalled();
  },
);

it('an idempotent webhook accepts a key that contains "null" only inside a longer word', async () => {
  expect((await webhook(() => "order.annulled:7").deliver()).status).toBe(200);
});

it("an idempotent webhook requires a key for an OPTIONS request with a body but no Content-Length", async () => {
  const { fulfil, deliver } = webhook(() => undefined);
  expect(await summarizeError(await deliver({ method: "OPTIONS" }))).toBe("400 key-missing");
  expect(fulfil).not.toHaveBeenCalled();
  // Some servers give a preflight an empty body.
  expect((await deliver({ method: "OPTIONS", body: "" })).status).toBe(200);
});

it.each([
  ["an object", { received: true }, '200 {"received":true}'],
  ["null", null, "200 null"],
  ["data()", { type: "DataWithResponseInit", data: 1, init: { status: 202 } }, "202 1"],
])(
  "idempotent() replays the result of a React Router action that returns %s",
  async (_, result, replayed) => {
    const { fulfil, deliver } = webhook(() => "event-1", result);
    expect(await deliver()).toBe(result);
    const again = await deliver();
    expect(fulfil).toHaveBeenCalledOnce();
    expect(`${again.status} ${await again.text()}`).toBe(replayed);
  },
);
