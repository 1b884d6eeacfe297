import { execFileSync } from "node:child_process";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import type { Store } from "../../../packages/sdk/core/index.ts";
import { createCron, type Run } from "../../../packages/sdk/cron/index.ts";
import {
  type CronHandlerOptions,
  cloudflareCron,
  requireDone,
  step,
  vercelCron,
  withEventBridge,
  withQStash,
} from "../../../packages/sdk/cron/platforms/index.ts";
import { isCronStore } from "../../../packages/sdk/runs/commands/cron-store.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { throwing } from "../client-helpers.ts";
import { contextFor, RULE_ARN_PREFIX } from "./eventbridge/invoke-lambda.ts";

const CRON_SECRET = "0123456789abcdef";
const YEARLY = "0 0 1 1 *";
const ROUTE_URL = "https://app.example/cron?team=a&b[]=$(id)";
const FUNCTION_ARN = "arn:aws:lambda:us-east-1:123456789012:function:billing";
const PAYLOAD = "private-payload";

let logged: string[];
let store: ReturnType<typeof memoryStore>;
beforeEach(() => {
  logged = [];
  store = memoryStore();
  vi.stubEnv("CRON_SECRET", CRON_SECRET);
  vi.spyOn(console, "info").mockImplementation(() => {});
  vi.spyOn(console, "error").mockImplementation((line) => void logged.push(line));
});
afterEach(() => void vi.unstubAllEnvs().restoreAllMocks());

type Work = (run: Run) => unknown;
type Fields = Record<string, unknown>;
/** Resolves with "ok", or with the response or error. */
type Send = (fields: Fields, url?: string) => Promise<string>;

function sendTo(route: (request: Request) => Promise<Response>, init: RequestInit = {}): Send {
  return async (fields, url = ROUTE_URL) => {
    const headers = { authorization: `Bearer ${CRON_SECRET}`, ...fields };
    const response = await route(new Request(url, { ...init, headers })).catch(
      (error) => new Response(error.message, { status: 500 }),
    );
    return response.ok ? "ok" : `${response.status} ${await response.text()}`;
  };
}

/** Runs the last logged command in a shell, and returns the arguments that its program would get. */
function loggedArguments(variables: Record<string, string> = {}): string[] {
  const [, args] =
    /^ {2}(?:curl|aws) (.*)$/m.exec(logged.findLast((line) => /is unfinished/.test(line)) ?? "") ?? [];
  const env = { CRON_SECRET, ...variables };
  return execFileSync("/bin/sh", ["-c", `printf '%s\\n' ${args}`], { env, stdio: "pipe" })
    .toString()
    .split("\n");
}

function loggedRequest(variables?: Record<string, string>): [Fields, string] {
  const args = loggedArguments(variables);
  // A server reads the shell's UTF-8 as Latin-1.
  const headers = args
    .filter((_, i) => args[i - 1] === "-H")
    .map((arg) => Buffer.from(arg).toString("latin1"));
  const url = args.find((arg) => arg.startsWith("http")) ?? "";
  return [Object.fromEntries(headers.map((header) => header.split(/: (.*)/, 2))), url];
}

const VERCEL = {
  name: "vercelCron",
  wrap: (work: Work, options: CronHandlerOptions = {}) =>
    sendTo(vercelCron("billing", work, { store, ...options })),
  scheduled: { "x-vercel-cron-schedule": YEARLY } as Fields,
  nameField: "holdfast-extra-run",
  rejection: /^400 .*x-vercel-cron-schedule.*holdfast-extra-run/s,
  readLog: (): Parameters<Send> => loggedRequest(),
};
const QSTASH: typeof VERCEL = {
  ...VERCEL,
  name: "withQStash",
  wrap: (work, options) =>
    sendTo(
      withQStash("billing", ({ run }) => work(run), { store, ...options, overlap: "queue" }),
      {
        method: "POST",
        body: PAYLOAD,
      },
    ),
  scheduled: { "upstash-message-id": "msg_1" },
  rejection: /^400 .*upstash-message-id.*holdfast-extra-run/s,
};
const LAMBDA: typeof VERCEL = {
  name: "withEventBridge",
  wrap(work, options) {
    const handler = withEventBridge("billing", async (_: object, { run }) => work(run), {
      store,
      ...options,
    });
    return (event) =>
      handler({ ...event, card: PAYLOAD }, { ...contextFor(30_000), invokedFunctionArn: FUNCTION_ARN }).then(
        () => "ok",
        (error) => `${error.code} ${error.message}`,
      );
  },
  scheduled: { time: "2025-01-01T00:00:00Z", resources: [`${RULE_ARN_PREFIX}billing`] },
  nameField: "extraRun",
  rejection: /^invalid-argument .*original input.*"resources".*"extraRun"/s,
  readLog: () => [JSON.parse(loggedArguments().find((arg) => arg.startsWith("{")) ?? "")],
};

/** Charges the tenants a and b. The first charge of b fails. */
function createBilling(): { readonly charged: string[]; readonly work: Work } {
  const charged: string[] = [];
  const chargeB = vi.fn(() => void charged.push("b")).mockImplementationOnce(throwing("declined"));
  async function work(run: Run): Promise<void> {
    await step(run, "a", () => void charged.push("a"));
    await step(run, "b", chargeB);
  }
  return { charged, work };
}

const listOccurrences = async () =>
  (await createCron({ store }).history("billing")).map((run) => run.occurrence);

describe.each([VERCEL, QSTASH, LAMBDA])("$name", ({ wrap, scheduled, nameField, rejection, readLog }) => {
  const named = (name: unknown) => ({ [nameField]: name });

  it.each<readonly [string, Fields]>([
    ["has no name", { manual: true }],
    ["still has the placeholder", named("<name>")],
    ...["", " ", "x".repeat(118), "a\tb"].map((name) => ["has a malformed name", named(name)] as const),
    ...["2025-01-01T00:00:00Z", "2025-01-01 00:00", "2025-01-01"].map(
      (name) => ["is named by a time", named(name)] as const,
    ),
  ])("rejects and logs a request that %s, and shows both commands: %j", async (_, fields) => {
    const work = vi.fn();
    const send = wrap(work);
    expect(await send(fields)).toMatch(rejection);
    expect(logged).toEqual([expect.stringMatching(/To finish a scheduled run.*To run everything again/s)]);
    expect(work).not.toHaveBeenCalled();
    expect(await send(named("x".repeat(117)))).toBe("ok");
    expect(work).toHaveBeenCalledOnce();
  });

  it("runs once per name at any URL, and separately from the scheduled run", async () => {
    const work = vi.fn();
    const send = wrap(work);
    for (const fields of [scheduled, named("a"), named("b")]) expect(await send(fields)).toBe("ok");
    expect(await send(named("a"), "https://app.example/other")).toBe("ok");
    expect(work.mock.calls.slice(1).map(([run]) => run.occurrence)).toEqual(["extra run: a", "extra run: b"]);
  });

  it("makes one read for an extra run, and none for a scheduled delivery", async () => {
    const realStore: Store = store;
    if (!isCronStore(realStore)) throw new Error("the memory store must have its own cron commands.");
    const look = vi.fn();
    const cronCommands: typeof realStore.cronCommands = (...args) => {
      const commands = realStore.cronCommands(...args);
      return { ...commands, look: look.mockImplementation(commands.look) };
    };
    const countingStore = { ...realStore, cronCommands };
    const send = wrap(() => {}, { store: countingStore });
    expect([await send(scheduled), look.mock.calls.length]).toEqual(["ok", 0]);
    expect([await send(named("a")), look.mock.calls.length]).toEqual(["ok", 1]);
  });

  it("ignores the name in a scheduler's delivery", async () => {
    const work = vi.fn();
    for (const _ of [1, 2]) expect(await wrap(work)({ ...scheduled, ...named("a") })).toBe("ok");
    expect(work).toHaveBeenCalledOnce();
    expect(await wrap(work)(named("a"))).toBe("ok");
    expect(work).toHaveBeenCalledTimes(2);
  });

  it.each([
    ["import-7", 'cron.run({ job: "billing", occurrence: "import-7" }'],
    ["extra run: fix", 'send only its name, "fix"'],
  ])(
    "rejects the name %j once it's a recorded occurrence, and says how to finish that run",
    async (name, advice) => {
      const work = vi.fn();
      await createCron({ store }).run(
        { job: "billing", occurrence: name, throwOnFailure: false },
        throwing("down"),
      );
      expect(await wrap(work)(named(name))).toMatch(rejection);
      expect(logged).toEqual([expect.stringContaining(advice)]);
      expect(work).not.toHaveBeenCalled();
      store = memoryStore();
      expect(await wrap(work)(named(name))).toBe("ok");
    },
  );

  it.each([
    ["scheduled run", scheduled],
    ["extra run", named(`zoë's "$(id)" fix`)],
  ])("logs a request that finishes a failed %s, without the secret or payload", async (_, fields) => {
    const { charged, work } = createBilling();
    const send = wrap(work);
    expect(await send(fields)).not.toBe("ok");
    expect(logged.join()).not.toMatch(new RegExp(`${CRON_SECRET}|${PAYLOAD}`));
    expect(await send(...readLog())).toBe("ok");
    expect([charged, new Set(await listOccurrences()).size]).toEqual([["a", "b"], 1]);
  });

  it("logs the request if the run is aborted", async () => {
    const controller = new AbortController();
    const abort: Work = ({ signal }) => {
      controller.abort();
      signal.throwIfAborted();
    };
    expect(await wrap(abort, { signal: controller.signal })(scheduled)).not.toBe("ok");
    expect(await wrap(() => {})(...readLog())).toBe("ok");
    expect(new Set(await listOccurrences()).size).toBe(1);
  });

  it("points to force, and not to an extra run, once the attempts are used up", async () => {
    const send = wrap(throwing("declined"), { attempts: 1 });
    await send(scheduled);
    const [occurrence] = await listOccurrences();
    const advice = `cron.run({ job: "billing", occurrence: "${occurrence}", force: true }`;
    expect(logged.join()).toContain(advice);
    const error = await send(scheduled);
    expect(error).toContain("force: true");
    expect(error + logged.join()).not.toMatch(/extra.?run|is unfinished/i);
  });
});

it.each([5, true, null, ["a"]])("withEventBridge rejects the name %j", async (extraRun) => {
  expect(await LAMBDA.wrap(vi.fn())({ extraRun })).toContain("must be a string");
  expect(await LAMBDA.wrap(vi.fn())({ extraRun: String(extraRun) })).toBe("ok");
});

it("withEventBridge logs that the resent event needs the target's input", async () => {
  await LAMBDA.wrap(throwing("down"))(LAMBDA.scheduled);
  expect(logged).toEqual([expect.stringContaining("the target's original input")]);
  expect(loggedArguments()).toEqual(expect.arrayContaining([FUNCTION_ARN, "us-east-1"]));
});

describe("vercelCron's log", () => {
  it("says that an older run needs cron.run, unless the request has its scheduled time", async () => {
    const send = VERCEL.wrap(throwing("down"));
    await send(VERCEL.scheduled);
    expect(logged.join()).toContain(
      `cron.run({ job: "billing", occurrence: "${(await listOccurrences())[0]}" }`,
    );
    logged = [];
    const headers = {
      "x-vercel-schedule-name": "yearly",
      "x-vercel-schedule-namespace": "eu",
      "x-vercel-schedule-expression": YEARLY,
      "x-vercel-schedule-scheduled-at": "2025-01-01T00:00:00Z",
    };
    await send(headers);
    expect(logged.join()).not.toContain("cron.run");
    expect(loggedRequest()[0]).toMatchObject(headers);
  });

  it("omits the query's credentials, and its command fails until they're supplied", async () => {
    const url = "https://app.example/cron?api-token=hunter2&a=1";
    await VERCEL.wrap(throwing("down"))(VERCEL.scheduled, `${url}&s=${CRON_SECRET}`);
    expect(logged.find((line) => line.includes("is unfinished"))).not.toMatch(
      new RegExp(`hunter2|${CRON_SECRET}`),
    );
    expect(() => loggedRequest()).toThrow("QUERY_API_TOKEN");
    expect(loggedRequest({ QUERY_API_TOKEN: "hunter2" })[1]).toBe(url);
  });

  it("shows the public URL behind a proxy, and the project's domain in production", async () => {
    const headers = { ...VERCEL.scheduled, "x-forwarded-host": "app.example", "x-forwarded-proto": "https" };
    const send = () => VERCEL.wrap(throwing("down"))(headers, "http://localhost:3000/cron");
    await send();
    expect(loggedRequest()[1]).toBe("https://app.example/cron");
    vi.stubEnv("VERCEL_ENV", "production").stubEnv("VERCEL_PROJECT_PRODUCTION_URL", "shop.example");
    await send();
    expect(loggedRequest()[1]).toBe("https://shop.example/cron");
  });
});

it("vercelCron rejects an extra run that has a scheduler's time", async () => {
  const fields = { "holdfast-extra-run": "a" };
  const send = VERCEL.wrap(vi.fn());
  expect(await send({ ...fields, "x-vercel-schedule-scheduled-at": "2025-01-01T00:00:00Z" })).toMatch(/^400/);
  expect(await send(fields)).toBe("ok");
});

it("cloudflareCron points to force once the attempts are used up", async () => {
  const scheduled = cloudflareCron("billing", throwing("declined"), { store, attempts: 1 });
  const deliver = () => scheduled({ cron: YEARLY, scheduledTime: Date.UTC(2025, 0) }, {}, { waitUntil() {} });
  await expect(deliver()).rejects.toThrow("declined");
  expect(logged).toEqual([expect.stringContaining("force: true")]);
  await expect(deliver()).rejects.toThrow(/declined.*force: true/s);
});

it.each(["running", "overlap"] as const)(
  "requireDone doesn't say to set an option after a skip for %s",
  (why) => {
    const outcome = { job: "billing", occurrence: "1", outcome: "skipped", why } as const;
    expect(() => requireDone(outcome)).toThrow("waitMs");
    expect(() => requireDone(outcome)).not.toThrow(/set (whenRunning|overlap)/);
  },
);

it("withEventBridge doesn't advise overlap: 'skip' after waiting for a duplicate", async () => {
  const [started, finish] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const send = LAMBDA.wrap(() => Promise.all([started.resolve(), finish.promise]), {
    overlap: "skip",
    waitMs: 1,
  });
  const first = send(LAMBDA.scheduled);
  await started.promise;
  const error = await send(LAMBDA.scheduled);
  finish.resolve();
  expect([await first, error]).toEqual(["ok", expect.stringContaining("timed out waiting")]);
  expect(error).not.toContain("set overlap");
});
