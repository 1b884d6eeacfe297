import { createHash } from "node:crypto";
import { describe, expect, it } from "vitest";
import { restStore } from "../../packages/sdk/core/index.ts";
import { idempotency } from "../../packages/sdk/http/hono/index.ts";
import { idempotent } from "../../packages/sdk/http/index.ts";
import { createOnce } from "../../packages/sdk/once/index.ts";
import type { OnceCall } from "../../packages/sdk/once/options.ts";
import { memoryStore } from "../../packages/sdk/stores/memory/index.ts";
import { byAuthorization } from "../support/authorization-scope.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { callerOf, summarize } from "./payment-app.ts";
import { WRAPPERS, type WrapperOptions } from "./wrappers.ts";

describe.each<[string, (options: never) => unknown]>([
  ["idempotent", (options) => idempotent(() => new Response(), options)],
  ["idempotency", (options) => idempotency(options)],
])("%s", (name, create) => {
  it.each([undefined, {}, { scope: undefined }])(
    "throws with two example scopes if its options are %o",
    (options) => {
      expect(() => create(options as never)).toThrow(
        expect.objectContaining({
          code: "invalid-argument",
          message: expect.stringMatching(
            new RegExp(`${name} needs the "scope" option.*tenantId.*userId.*scope: \\(\\) => "everybody"`),
          ),
        }),
      );
      expect(() => create({ ...options, scope: () => "everybody" } as never)).not.toThrow();
    },
  );
});

it.each(WRAPPERS)("%s replays the response if the caller's token has been refreshed", async (_, wrap) => {
  const send = callerOf(wrap(() => new Response("paid"), { store: memoryStore() }));
  expect([await send(), await send({ headers: { authorization: "Bearer new" } })]).toEqual([
    "200 paid",
    "200 paid (replayed)",
  ]);
});

it("a scope that returns the Authorization header finds a response that ad821b55 stored without a scope", async () => {
  const store = memoryStore();
  await createOnce({ store })(
    "http:8882cb2661e6fec05a03f852f0959113e490d573b2935368eb16f1e55ef75e72",
    () => ({ status: 201, headers: [], text: "paid" }),
    { fingerprint: "87b83ff69a64ce5003d39d0a948d37504b6e431631c53f5c7511fb926c9bc1d8" },
  );
  const route = idempotent(() => new Response("paid again"), { store, scope: byAuthorization });
  const headers = { authorization: "Bearer ann", "idempotency-key": "k1" };
  const response = await route(new Request("http://app/orders", { method: "POST", headers, body: "{}" }));
  expect(await summarize(response)).toBe("201 paid (replayed)");
});

onEveryEngine("scopedKey", (fixture) => {
  const store = () => restStore({ url: fixture.gateway.url, token: TOKEN });
  const env = (variables = {}) => ({
    UPSTASH_REDIS_REST_URL: fixture.gateway.url,
    UPSTASH_REDIS_REST_TOKEN: TOKEN,
    ...variables,
  });
  /** Doesn't reveal its namespace, like the lock service's client. */
  function opaqueOnce(): OnceCall {
    const once = createOnce({ store: store() });
    return (key, fn, options) => once(key, fn, options);
  }
  // Providers store these keys, so a new format would repeat payments across an upgrade.
  const hashOf = (...parts: string[]) => createHash("sha256").update(JSON.stringify(parts)).digest("hex");

  describe.each(WRAPPERS)("with %s", (_, wrap) => {
    async function scopedKeyWith(options: WrapperOptions, key: string): Promise<string> {
      const route = wrap((_, run) => new Response(run.scopedKey), options);
      return (
        await route(new Request("http://app/pay", { method: "POST", headers: { "idempotency-key": key } }))
      ).text();
    }

    it.each<[string, () => WrapperOptions]>([
      ["no namespace is set", () => ({ store: store() })],
      ["the option names the default namespace", () => ({ store: store(), namespace: "holdfast" })],
      ["the variable names the default namespace", () => ({ env: env({ HOLDFAST_NAMESPACE: "holdfast" }) })],
      ["the once client's namespace is unknown", () => ({ once: opaqueOnce })],
    ])("depends only on the caller and the key if %s", async (_, createOptions) => {
      const key = fixture.name();
      expect(await scopedKeyWith(createOptions(), key)).toBe(hashOf("ann", key).slice(0, 32));
    });

    it.each<[string, (namespace: string) => WrapperOptions]>([
      ["the option", (namespace) => ({ store: store(), namespace })],
      ["HOLDFAST_NAMESPACE", (namespace) => ({ env: env({ HOLDFAST_NAMESPACE: namespace }) })],
      ["the once client", (namespace) => ({ once: () => createOnce({ store: store(), namespace }) })],
      ["the option, if the once client's is unknown", (namespace) => ({ once: opaqueOnce, namespace })],
    ])("includes the namespace from %s", async (_, createOptions) => {
      for (const namespace of ["shop", "courses"]) {
        const key = fixture.name();
        expect(await scopedKeyWith(createOptions(namespace), key)).toBe(
          hashOf(namespace, hashOf("ann", key)).slice(0, 32),
        );
      }
    });
  });
});
