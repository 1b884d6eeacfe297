import { expect, it } from "vitest";
import { possibleOnceKeys } from "../../packages/sdk/http/derive-once-key.ts";
import { idempotent, onceKeyOfRequest } from "../../packages/sdk/http/index.ts";
import { createOnce } from "../../packages/sdk/once/index.ts";
import { memoryStore } from "../../packages/sdk/stores/memory/index.ts";
import { byAuthorization } from "../support/authorization-scope.ts";

it.each([
  ["its headers", { scope: byAuthorization }, "Bearer ann", "order-7"],
  ["numeric scope and key options", { scope: () => 42, key: () => 7 }, 42, 7],
])(
  "onceKeyOfRequest returns the key that once.forget() needs for a request identified by %s",
  async (_, options, caller, key) => {
    const store = memoryStore();
    let runs = 0;
    const handler = idempotent((_request: Request) => Response.json(++runs), { store, ...options });
    const init = { method: "POST", headers: { authorization: "Bearer ann", "idempotency-key": '"order-7"' } };
    const send = async () => (await handler(new Request("https://shop.test/", init))).json();
    expect([await send(), await send()]).toEqual([1, 1]);
    await createOnce({ store }).forget(await onceKeyOfRequest(caller, key));
    expect(await send()).toBe(2);
  },
);

it.each(["", undefined, null, Number.NaN, {}])(
  "onceKeyOfRequest rejects with invalid-argument if the caller or key is %o",
  async (value) => {
    const refusal = { code: "invalid-argument" };
    await expect(onceKeyOfRequest(value as never, "key")).rejects.toMatchObject(refusal);
    await expect(onceKeyOfRequest("ann", value as never)).rejects.toMatchObject(refusal);
  },
);

it("a caller and key typed into the CLI match a numeric scope and nested wrappers, but no other caller", async () => {
  const stored = await onceKeyOfRequest(42, "order-7");
  expect(await possibleOnceKeys("42", '"order-7"')).toEqual(
    expect.arrayContaining([stored, `${stored}:inner:inner`]),
  );
  expect(await possibleOnceKeys("042", '"order-7"')).not.toContain(stored);
  expect(await possibleOnceKeys("ann", "a, b")).toContain(await onceKeyOfRequest("ann", "a, b"));
});
