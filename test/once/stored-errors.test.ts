import { expect, it } from "vitest";
import { cronClient } from "../cron/client-helpers.ts";
import { onEveryEngine } from "../support/fixture.ts";

// Tests how jobs and `once` store errors. See `format-error.test.ts` for the rule.

const STORED = "TypeError: GET /report?page=2&token=*** failed; caused by Error: no route to ***";

onEveryEngine("error storage", (f) => {
  const error = new TypeError("GET /report?page=2&token=s3cret failed", {
    cause: new Error("no route to postgres://ann:s3cret@db.example"),
  });
  Object.assign(error, { body: "s3cret", config: { auth: "s3cret" } });
  const fail = () => Promise.reject(error);

  it("stores a cron job's error with its causes and with secrets redacted, and rethrows the original", async () => {
    const [{ cron }, job] = [cronClient(f), f.name()];
    await expect(cron.run({ job, occurrence: "1" }, fail)).rejects.toBe(error);
    expect(await cron.history(job)).toMatchObject([{ state: "failed", error: STORED }]);
    expect((await cron.status({ prefix: job })).jobs).toMatchObject([{ error: STORED }]);
  });

  it("stores a once() error with its causes and with secrets redacted, but peek()'s message omits the causes", async () => {
    const [{ once }, key] = [cronClient(f), f.name()];
    await expect(once(key, fail)).rejects.toBe(error);
    const keys = (await f.gateway.command("KEYS", `*${key}*`)) as string[];
    const values = await Promise.all(keys.map((name) => f.gateway.command("HVALS", name).catch(() => [])));
    expect(values.flat().join(" ")).toContain(STORED);
    expect(values.flat().join(" ")).not.toContain("s3cret");
    expect(await once.peek(key)).toMatchObject({
      state: "failed",
      error: { name: "TypeError", message: "GET /report?page=2&token=*** failed" },
    });
  });
});
