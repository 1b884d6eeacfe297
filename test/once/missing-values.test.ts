import { describe, expect, it, vi } from "vitest";
import { createCron } from "../../packages/sdk/cron/index.ts";
import { isFirst } from "../../packages/sdk/first/index.ts";
import { createOnce } from "../../packages/sdk/once/index.ts";
import { memoryStore } from "../../packages/sdk/stores/memory/index.ts";

const store = memoryStore();

describe.each<[string, (name: string) => Promise<unknown>]>([
  ["once", (key) => createOnce({ store })(key, vi.fn())],
  ["isFirst", (key) => isFirst(key, { store, forMs: 1000 })],
  ["cron.run", (job) => createCron({ store }).run({ job, occurrence: "a" }, vi.fn())],
])("%s", (_, use) => {
  it.each([
    ["undefined", "undefined"],
    ["undefined:secret", "undefined"],
    ["secret/undefined/1", "undefined"],
    ["secret-undefined", "undefined"],
    ["secret_undefined:1", "undefined"],
    ["secretundefined", "undefined"],
    ["null", "null"],
    ["secret:null", "null"],
    ["secret/null/1", "null"],
    ["secret-[object Promise]-1", "[object …]"],
    ["secret:NaN", "NaN"],
    ["NaN:secret", "NaN"],
    ["secret:Invalid Date:1", "Invalid Date"],
    ["secret:", ":<empty>"],
  ])("rejects %s, without repeating the rest of it", async (name, word) => {
    const error = await use(name).catch((thrown) => thrown);
    expect(error).toMatchObject({ code: "invalid-argument", message: expect.stringContaining(`"${word}"`) });
    expect(String(error)).not.toContain("secret");
  });

  it.each([
    "null-island:ann",
    "undefined-labs:ann",
    "acme:dev_null",
    "order:nullable",
    "mail:john.null@example.com",
    "post:undefined behavior",
    "x-NaN-y",
    "city:NaNjing",
    "crawl:wiki/NaN",
    "error:Invalid Date of birth",
    "ip:2001:db8::",
    "sync:ann:",
  ])("accepts %s", async (name) => {
    await expect(use(name)).resolves.toBeDefined();
  });
});

it("once.peek and once.forget accept such a key, because an earlier version may have stored it", async () => {
  const once = createOnce({ store });
  expect([await once.peek("page:null"), await once.forget("page:null")]).toEqual([{ state: "free" }, true]);
});

it.each(["report@preview/fix/null", "report@git-branch/user-is-undefined"])(
  "cron.run accepts %s, because a platform adds the branch",
  async (job) => {
    expect(await createCron({ store }).run({ job, occurrence: "a" }, () => {})).toMatchObject({
      outcome: "ran",
    });
  },
);
