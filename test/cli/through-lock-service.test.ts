import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { KEY, type RunningService, startService } from "../client/start-lock-service.ts";
import { setupCli, WAIT_OPTIONS } from "./cli.ts";

// Tests the CLI against the lock service, using HOLDFAST_URL and HOLDFAST_API_KEY.

let service: RunningService;
beforeAll(async () => {
  service = await startService({ history: {} });
});
afterAll(() => service[Symbol.asyncDispose]());

const cli = setupCli();
const env = () => ({ HOLDFAST_URL: service.url, HOLDFAST_API_KEY: KEY });

it("holdfast lock waits for a held lock and releases it on exit, through the lock service", async () => {
  const name = service.name();
  const held = cli.start(["lock", name, "--", "sh", "-c", "echo ready; cat"], { env: env() });
  await held.waitForOutput("ready");
  const waiting = cli.start(["lock", name, "--", "sh", "-c", "echo mine; exec sleep 30"], { env: env() });
  await vi.waitFor(
    async () => expect((await service.directLocks.inspect(name)).waiting).toBe(1),
    WAIT_OPTIONS,
  );
  held.child.stdin?.end();
  expect(await held.ended).toMatchObject({ code: 0, err: "" });
  await waiting.waitForOutput("mine");
  waiting.child.kill("SIGTERM");
  expect((await waiting.ended).code).toBe(143);
  expect(await service.directLocks.inspect(name)).toMatchObject({ held: false, waiting: 0 });
});

it("holdfast break records its reason in the service's history, and stops the holder's command", async () => {
  const name = service.name();
  const held = cli.start(["lock", name, "--ttl", "4s", "--", "sh", "-c", "echo ready; exec sleep 30"], {
    env: env(),
  });
  await held.waitForOutput("ready");
  const broken = await cli.run(["break", name, "--reason", "its host is gone", "--yes"], { env: env() });
  expect(broken).toMatchObject({ code: 0, out: `Broken: "${name}".\n` });
  expect((await held.ended).code).toBe(75);
  const told = async () => {
    const headers = { authorization: `Bearer ${KEY}` };
    const answer = await fetch(`${service.url}/v1/history?name=${name}`, { headers });
    return ((await answer.json()) as { events: { type: string; reason?: string }[] }).events;
  };
  await vi.waitFor(async () => {
    expect(await told()).toContainEqual(
      expect.objectContaining({ type: "broken", reason: "its host is gone" }),
    );
  }, WAIT_OPTIONS);
});

it("holdfast run runs an occurrence once through the lock service, and history lists its runs", async () => {
  const job = service.name();
  const run = ["run", "--job", job, "--occurrence", "2026-11-21T02:00:00Z", "--", "echo", "once"];
  expect(await cli.run(run, { env: env() })).toMatchObject({ code: 0, out: "once\n" });
  expect(await cli.run(run, { env: env() })).toMatchObject({ code: 0, out: "" });
  const { out } = await cli.run(["history", job, "--json"], { env: env() });
  expect(JSON.parse(out).runs).toMatchObject([{ state: "skipped" }, { state: "succeeded" }]);
});

it.each([
  ["lock", (name: string) => ["lock", name]],
  ["run", (name: string) => ["run", "--job", name, "--occurrence", "1"]],
])("holdfast %s fits its default TTL and grace period to the key's lease limit", async (_, argsFor) => {
  const key = await service.createKey({ maxTtlMs: 7000 });
  const options = { env: { ...env(), HOLDFAST_API_KEY: key } };
  const run = (...flags: string[]) => cli.run([...argsFor(service.name()), ...flags, "--", "true"], options);
  // The usual 8-second grace period is longer than this lease, so it would stop the command at once.
  expect(await run()).toMatchObject({ code: 0, err: "" });
  const rejection = { code: 64, err: expect.stringContaining("at most 7000") };
  expect(await run("--ttl", "30s")).toMatchObject(rejection);
  expect(await run("--grace", "8s")).toMatchObject(rejection);
});
