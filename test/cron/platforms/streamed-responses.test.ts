import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import type { Store } from "../../../packages/sdk/core/index.ts";
import { createCron } from "../../../packages/sdk/cron/index.ts";
import {
  cloudflareCron,
  vercelCron,
  withEventBridge,
  withQStash,
  withVercelCron,
} from "../../../packages/sdk/cron/platforms/index.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { contextFor, RULE_ARN_PREFIX } from "./eventbridge/invoke-lambda.ts";

const TIME = "2026-01-01T02:00:00Z";
const env = { CRON_SECRET: "0123456789abcdef" };
const request = () =>
  new Request("https://app.example/report", {
    headers: {
      authorization: `Bearer ${env.CRON_SECRET}`,
      "upstash-message-id": "msg_1",
      "x-vercel-schedule-name": "report",
      "x-vercel-schedule-scheduled-at": TIME,
    },
  });
const trigger = { cron: "0 2 * * *", scheduledTime: Date.parse(TIME) };

type Deliver = (
  work: (...args: unknown[]) => Promise<Response>,
  store: Store,
  more?: { signal: AbortSignal },
) => Promise<unknown>;
const WRAPPERS: Record<string, Deliver> = {
  withVercelCron: (work, store, more) => withVercelCron("report", work, { store, ...more })(request()),
  vercelCron: (work, store, more) => vercelCron("report", work, { store, ...more })(request()),
  withQStash: (work, store, more) =>
    withQStash("report", work, { store, overlap: "queue", ...more })(request()),
  withEventBridge: (work, store, more) =>
    withEventBridge("report", work, { store, ...more })(
      { time: TIME, resources: [`${RULE_ARN_PREFIX}report`] },
      contextFor(30_000),
    ),
  cloudflareCron: (work, store, more) =>
    cloudflareCron("report", work, { store, ...more })(trigger, {}, { waitUntil() {} }),
};

/** A response that does its work only once its first chunk has been read. */
function streamWhile(work: () => unknown, status = 200): Response {
  const body = new ReadableStream<Uint8Array>({
    start: (controller) => controller.enqueue(new TextEncoder().encode("working, ")),
    async pull(controller) {
      await work();
      controller.enqueue(new TextEncoder().encode("done"));
      controller.close();
    },
  });
  return new Response(body, { status });
}

function findRunSignal(handlerArgs: unknown[]): AbortSignal | undefined {
  const runs = handlerArgs.map((argument) => Object(argument).run ?? Object(argument));
  return runs.find((run) => run.occurrence)?.signal;
}

beforeEach(() => {
  vi.stubEnv("CRON_SECRET", env.CRON_SECRET);
  for (const level of ["info", "error"] as const) vi.spyOn(console, level).mockImplementation(() => {});
});
afterEach(() => void vi.unstubAllEnvs().restoreAllMocks());

describe.each(Object.entries(WRAPPERS))("%s", (name, deliver) => {
  it("reports a failure if the returned stream fails, and runs the job again on redelivery", async () => {
    const [work, store] = [vi.fn().mockRejectedValueOnce(new Error("no email")), memoryStore()];
    const respond = async () => streamWhile(work);
    const hasFailed = (result: unknown) => result instanceof Response && !result.ok;
    expect(await deliver(respond, store).then(hasFailed, () => true)).toBe(true);
    const result = (await deliver(respond, store)) as Response;
    if (name !== "cloudflareCron") expect(await result.text()).toBe("working, done");
    await deliver(respond, store);
    expect(work).toHaveBeenCalledTimes(2);
  });

  it("doesn't record a success if the stream ends early for the run's signal", async () => {
    const [store, shutdown] = [memoryStore(), new AbortController()];
    const respond = async (...args: unknown[]) => {
      const signal = findRunSignal(args) ?? shutdown.signal;
      return streamWhile(async () => {
        await new Promise((resolve) => setTimeout(resolve));
        shutdown.abort();
        return signal.aborted;
      });
    };
    await deliver(respond, store, { signal: shutdown.signal }).catch(() => {});
    const [{ state } = {}] = await createCron({ store }).history("report");
    // `withVercelCron` doesn't give its handler the run, so that stream isn't known to have stopped.
    expect(state).toBe(name === "withVercelCron" ? "succeeded" : "abandoned");
  });

  it.each([200, 500])("is still running while the body of a %i response streams", async (status) => {
    const [states, store] = [[] as unknown[], memoryStore()];
    const readState = async () => states.push((await createCron({ store }).history("report"))[0]?.state);
    await deliver(async () => streamWhile(readState, status), store).catch(() => {});
    expect(states).toEqual(["running"]);
  });
});

it("cloudflareCron finishes if ctx.waitUntil work writes the returned response's body", async () => {
  const scheduled = cloudflareCron(
    "report",
    (_run, _env, ctx) => {
      const { readable, writable } = new TransformStream();
      ctx.waitUntil(new Blob(["sent"]).stream().pipeTo(writable));
      return new Response(readable);
    },
    { store: memoryStore() },
  );
  await expect(scheduled(trigger, {}, { waitUntil() {} })).resolves.toBeUndefined();
});

it("withVercelCron waits for a bare ReadableStream, which h3 accepts as a response", async () => {
  const work = vi.fn().mockRejectedValueOnce(new Error("no email"));
  const route = withVercelCron("report", () => streamWhile(work).body, { store: memoryStore() });
  await expect(route(request())).rejects.toThrow("no email");
  expect(await new Response((await route(request())) as ReadableStream).text()).toBe("working, done");
});
