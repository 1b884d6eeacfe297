import { afterEach, describe, expect, it, vi } from "vitest";
import { restStore } from "../../packages/sdk/core/index.ts";
import { createCron } from "../../packages/sdk/cron/index.ts";
import { withQStash } from "../../packages/sdk/cron/platforms/index.ts";
import { isFirst } from "../../packages/sdk/first/index.ts";
import { type CreateOnceOptions, createOnce } from "../../packages/sdk/once/index.ts";
import { memoryStore } from "../../packages/sdk/stores/memory/index.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";

type Options = Pick<CreateOnceOptions, "store" | "env" | "namespace">;

const REJECTION = { code: "invalid-argument", message: expect.stringContaining("HOLDFAST_NAMESPACE") };

afterEach(() => void vi.unstubAllEnvs().restoreAllMocks());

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
    [
      "cron.run",
      (options) => createCron(options).run.bind(null, { job: f.name(), occurrence: "1" }, vi.fn()),
    ],
    ["cron.remove", (options) => createCron(options).remove.bind(null, f.name())],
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

  it.each([
    ["staging", "staging", "preview"],
    ["", "preview", "staging"],
  ])(
    "a client without a namespace can read any job, but run and remove only its own (VERCEL_TARGET_ENV=%s)",
    async (target, own, other) => {
      deploy({ VERCEL_TARGET_ENV: target });
      const [cron, job] = [createCron(), `${f.name()}@${own}/main`];
      expect(await cron.history(f.name())).toEqual([]);
      await expect(
        cron.run({ job: `${f.name()}@${other}/main`, occurrence: "1" }, vi.fn()),
      ).rejects.toMatchObject(REJECTION);
      expect(await cron.run({ job, occurrence: "1" }, vi.fn())).toMatchObject({ outcome: "ran" });
      expect(await cron.remove(job)).toBe(true);
    },
  );

  it.each([
    [500, { oncePer: "day", schedule: "0 2 * * *", timeZone: "UTC", missedAfterMs: 86_400_000 }, {}],
    [
      200,
      { oncePer: "day", schedule: "0 2 * * *", timeZone: "UTC", missedAfterMs: 86_400_000 },
      { HOLDFAST_NAMESPACE: "preview" },
    ],
    [
      200,
      {
        oncePer: "day",
        schedule: "0 2 * * *",
        timeZone: "UTC",
        missedAfterMs: 86_400_000,
        namespace: "shop",
      },
      {},
    ],
    [200, {}, {}],
  ] as const)("withQStash responds with %i given %j and %j", async (status, options, variables) => {
    deploy({ CRON_SECRET: "0123456789abcdef", ...variables });
    for (const level of ["info", "error"] as const) vi.spyOn(console, level).mockImplementation(() => {});
    const [handler, headers] = [
      vi.fn(),
      { authorization: "Bearer 0123456789abcdef", "upstash-message-id": "msg_1" },
    ];
    const route = withQStash(f.name(), handler, { overlap: "queue", ...options });
    const response = await route(new Request("https://app.example/", { method: "POST", headers }));
    expect([response.status, handler.mock.calls.length]).toEqual([status, status === 200 ? 1 : 0]);
  });
});
