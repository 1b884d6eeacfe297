import { describe, expect, it, vi } from "vitest";
import { HoldfastError, type Store } from "../../packages/sdk/core/index.ts";
import { type CronRunOptions, createCron } from "../../packages/sdk/cron/index.ts";
import { versionsDiffer } from "../../packages/sdk/stores/durable-object/protocol.ts";
import { memoryStore } from "../../packages/sdk/stores/memory/index.ts";

const CARRIED = ["acquire-and-begin-job", "finish-and-release-job"];
const SEPARATE = ["begin", "acquire", "begin", "finish", "release"];

/** Runs an occurrence, checks that it finished and released its lock, and returns the commands sent. */
async function commandsOfRun(
  store: Store,
  options: Partial<CronRunOptions> = {},
  refusalOf: (command: string) => Error | false = () => false,
): Promise<string[]> {
  const sent: string[] = [];
  const run: Store["run"] = (script, ...rest) => {
    sent.push(script.name);
    const refusal = refusalOf(script.name);
    return refusal ? Promise.reject(refusal) : store.run(script, ...rest);
  };
  const task = { job: "report", occurrence: "first", ...options };
  const work = vi.fn(() => "done");
  const outcome = await createCron({ store: { ...store, run } }).run(task, work);
  expect(outcome).toMatchObject({ outcome: "ran", attempt: 1, recorded: true });
  const other = createCron({ store });
  expect(await other.run(task, work)).toMatchObject({ why: "succeeded", result: "done" });
  expect(await other.run({ ...task, occurrence: "second" }, () => 1)).toMatchObject({ outcome: "ran" });
  expect(work).toHaveBeenCalledOnce();
  return sent;
}

describe("a run begins with the grant and finishes with the release", () => {
  it.each(["skip", "queue", "allow"] as const)("with overlap: %s", async (overlap) => {
    expect(await commandsOfRun(memoryStore(), { overlap })).toEqual(CARRIED);
  });

  it("in a cluster, unless it has a lock of its own, which is in another slot", async () => {
    const cluster = () => ({ ...memoryStore(), slotOf: () => 0 });
    expect(await commandsOfRun(cluster())).toEqual(CARRIED);
    expect(await commandsOfRun(cluster(), { overlap: "allow" })).toEqual(SEPARATE);
  });
});

describe("a run sends separate requests", () => {
  const unknown = versionsDiffer("the Worker", "its Durable Object");

  it("if it has only one attempt", async () => {
    expect(await commandsOfRun(memoryStore(), { attempts: 1 })).toEqual(SEPARATE);
    expect(await commandsOfRun(memoryStore(), { attempts: 2 })).toEqual(CARRIED);
  });

  it("to a store of an earlier copy of the package", async () => {
    const { carriedJobCommands: _, ...earlier } = memoryStore() as Store & { carriedJobCommands: unknown };
    expect(await commandsOfRun(earlier)).toEqual(SEPARATE);
  });

  it("when a single address turns out to hide a cluster", async () => {
    const refusal = new HoldfastError("refused", "the database refused the request (CROSSSLOT).");
    const sent = await commandsOfRun(
      memoryStore(),
      { overlap: "allow" },
      (name) => CARRIED.includes(name) && refusal,
    );
    expect(sent).toEqual(["acquire-and-begin-job", ...SEPARATE]);
  });

  it("to a Durable Object that does not know the commands", async () => {
    const sent = await commandsOfRun(memoryStore(), {}, (name) => CARRIED.includes(name) && unknown);
    expect(sent).toEqual(["acquire-and-begin-job", ...SEPARATE]);
  });

  it("for its end, if that object was rolled back while it ran", async () => {
    const sent = await commandsOfRun(
      memoryStore(),
      {},
      (name) => name === "finish-and-release-job" && unknown,
    );
    expect(sent).toEqual([...CARRIED, "finish", "release"]);
  });
});
