import { createGuard, createLocks } from "holdfast";
import { createCron, createOnce } from "holdfast/cron";
import { memoryStore } from "holdfast/memory";
import { equal, type Scenario, until } from "./scenario.ts";

/** The SHA-1 of "an-attempt". */
const ATTEMPT_HASH = "5da2c5df137f105679f646915f899e5228ac9bad";

export const memory: Scenario = {
  name: "holdfast/memory",
  async run({ name, platform }) {
    const store = memoryStore();
    const [first, second] = [createLocks({ store, ...platform }), createLocks({ store, ...platform })];
    const heldLease = await first.acquire(name, { attemptId: "an-attempt" });
    equal(await second.tryAcquire(name), null, "tryAcquire of a held lock");
    equal((await second.inspect(name)).holders[0]?.hash, ATTEMPT_HASH, "the holder's hash");

    const pendingLease = second.acquire(name);
    await until(async () => (await first.inspect(name)).waiting === 1, "the second client waits");
    await heldLease.release();
    const next = await pendingLease;

    const guard = createGuard({ store });
    equal((await guard.set("value", "new", { fence: next.fence })).outcome, "written", "the holder's write");
    equal((await guard.set("value", "old", { fence: heldLease.fence })).outcome, "stale", "a late write");
    equal(await next.release(), "released", "release");
    equal(await first.update("value", (value) => `${value}er`), "newer", "an update");

    const once = createOnce({ store, ...platform });
    const calls = await Promise.all([once(name, () => "first"), once(name, () => "second")]);
    equal([calls[0].result, calls[1].result], ["first", "first"], "the results of once");

    const deliver = () =>
      createCron({ store, ...platform }).run({ job: name, occurrence: "message-1" }, () => {});
    equal(
      [(await deliver()).outcome, (await deliver()).outcome],
      ["ran", "skipped"],
      "two deliveries of a job",
    );
  },
};
