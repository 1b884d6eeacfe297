import { afterEach, describe, expect, it, vi } from "vitest";
import { restStore } from "../../packages/sdk/core/index.ts";
import { isFirst } from "../../packages/sdk/first/index.ts";
import { type CreateOnceOptions, createOnce } from "../../packages/sdk/once/index.ts";
import { memoryStore } from "../../packages/sdk/stores/memory/index.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";

type Options = Pick<CreateOnceOptions, "store" | "env" | "namespace">;

const REJECTION = { code: "invalid-argument", message: expect.stringContaining("HOLDFAST_NAMESPACE") };

afterEach(() => void vi.unstubAllEnvs());

onEveryEngine("on a Vercel preview", (f) => {
  const database = () => ({ UPSTASH_REDIS_REST_URL: f.gateway.url, UPSTASH_REDIS_REST_TOKEN: TOKEN });
  function deploy(variables: Record<string, string> = {}): void {
    for (const [name, value] of Object.entries({ ...database(), VERCEL_ENV: "preview", ...variables }))
      vi.stubEnv(name, value);
  }

  describe.each<[string, (options: Options) => () => Promise<unknown>]>([
    ["once", (options) => createOnce(options).bind(null, f.name(), vi.fn(), undefined as never)],
    ["once.peek", (options) => createOnce(options).peek.bind(null, f.name())],
    ["once.forget", (options) => createOnce(options).forget.bind(null, f.name())],
    ["isFirst", (options) => () => isFirst(f.name(), { ...options, forMs: 1000 })],
  ])("%s", (_, prepare) => {
    it("rejects without a namespace when it's called, but not when its client is created", async () => {
      deploy();
      await expect(prepare({})()).rejects.toMatchObject(REJECTION);
      await expect(
        prepare({ store: restStore({ url: f.gateway.url, token: TOKEN }) })(),
      ).rejects.toMatchObject(REJECTION);
      deploy({ VERCEL_ENV: "" });
      await expect(prepare({ env: { ...database(), VERCEL_ENV: "preview" } })()).rejects.toMatchObject(
        REJECTION,
      );
    });

    it.each<[string, Record<string, string>, () => Options]>([
      ["the deployment is production", { VERCEL_ENV: "production" }, () => ({})],
      ["the variable is set", { HOLDFAST_NAMESPACE: "preview" }, () => ({})],
      ["the variable shares production's keys on purpose", { HOLDFAST_NAMESPACE: "holdfast" }, () => ({})],
      ["the option is set", {}, () => ({ namespace: "holdfast" })],
      [
        "the store's env has the variable",
        {},
        () => ({ store: restStore({ env: { ...database(), HOLDFAST_NAMESPACE: "a" } }) }),
      ],
      ["the store is in memory", {}, () => ({ store: memoryStore() })],
    ])("works if %s", async (_, variables, options) => {
      deploy(variables);
      await expect(prepare(options())()).resolves.toBeDefined();
    });
  });
});
