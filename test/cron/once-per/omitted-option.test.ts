import { describe, expect, it, vi } from "vitest";
import { createLocks, type Store } from "../../../packages/sdk/core/index.ts";
import { createCron, storeCommands } from "../../../packages/sdk/cron/index.ts";
import { withQStash } from "../../../packages/sdk/cron/platforms/index.ts";
import { DAY_MS } from "../../../packages/sdk/runs/limits-and-validation.ts";
import { throwing } from "../client-helpers.ts";
import { DAILY, goTo, MONTHLY, setUp, useCalendar, WITHOUT_ONCE_PER } from "./billing.ts";

const [JANUARY, FEBRUARY, MARCH] = ["01", "02", "03"].map((month) => `2031-${month}-01T02:00:00.000Z`) as [
  string,
  string,
  string,
];
const MOVED = { ...MONTHLY, schedule: "0 6 1 * *" };
const manual = (occurrence: string, force = false) => ({ job: "billing", occurrence, force });

useCalendar();

describe("a call that omits the job's oncePer", () => {
  it("can finish, force, or backfill a run, and name an extra one", async () => {
    const { billing, deliver } = setUp("b");
    await deliver(JANUARY, MONTHLY);
    billing.broken = undefined;
    await deliver(MARCH, MONTHLY);
    for (const [options, charged] of [
      [manual(JANUARY), "aabbcc"],
      [manual(MARCH, true), "aabbcc"],
      [manual(FEBRUARY), "aaabbbccc"],
      [manual("extra run: test"), "aaaabbbbcccc"],
    ] as const) {
      expect(await deliver("2031-03-02T00:00Z", options)).toMatchObject({ outcome: "ran" });
      expect(billing.charged()).toBe(charged);
    }
  });

  it.each([
    ["the run's start time", manual("2031-03-01T02:00:02.138Z")],
    ["an ID", manual("msg_1")],
    ["a forced ID", manual("msg_1", true)],
    ["another schedule", { ...WITHOUT_ONCE_PER, schedule: "0 6 1 * *" }],
    ["an interval", { job: "billing", lockAtLeastForMs: 1000 }],
    ["an ID that may overlap", { ...manual("msg_1"), overlap: "allow" as const }],
  ])("is refused with %s, and names the period's run", async (_, options) => {
    const { billing, deliver } = setUp("b");
    await deliver(MARCH, MONTHLY);
    billing.broken = undefined;
    await expect(deliver("2031-03-01T06:00Z", options)).rejects.toMatchObject({
      code: "refused",
      message: expect.stringMatching(
        `occurrence: "${MARCH}".*extra run.*cron.remove.*current month run again`,
      ),
    });
    expect(billing.charged()).toBe("a");
    await deliver("2031-03-01T06:00Z", manual(MARCH));
    expect(billing.charged()).toBe("abc");
  });

  it("is told to pass the job's options, without which its run would expire early", async () => {
    const { deliver } = setUp();
    await deliver(FEBRUARY, MONTHLY);
    await expect(deliver(MARCH, manual("msg_1"))).rejects.toThrow(
      `occurrence: "${MARCH}". Pass the job's other options too, including oncePer and its schedule.`,
    );
  });

  it("leaves no run for force to repeat the month under, once it's refused", async () => {
    const { billing, deliver } = setUp();
    await deliver(FEBRUARY, MONTHLY, () => {});
    await deliver(MARCH, WITHOUT_ONCE_PER);
    const time = "2031-03-01T06:00:00Z";
    await expect(deliver(time, manual(time))).rejects.toThrow("it has oncePer");
    expect(await deliver(time, { ...MONTHLY, ...manual(time, true) })).toMatchObject({ occurrence: MARCH });
    expect(billing.charged()).toBe("abc");
  });

  it("is refused for a stored due time whose period ran under the earlier schedule", async () => {
    const { billing, deliver } = setUp();
    await deliver(FEBRUARY, MONTHLY);
    await deliver("2031-03-01T06:00Z", MOVED);
    await expect(deliver("2031-03-02T00:00Z", manual("2031-02-01T06:00:00Z", true))).rejects.toThrow(
      FEBRUARY,
    );
    expect(billing.charged()).toBe("aabbcc");
  });

  it("can't force an unclear period, unlike a call with the option", async () => {
    const { deliver } = setUp();
    await deliver("2031-02-01T02:00Z", { ...WITHOUT_ONCE_PER, occurrence: "msg_1" });
    await deliver(MARCH, MONTHLY);
    const forced = manual(FEBRUARY, true);
    await expect(deliver(MARCH, forced)).rejects.toThrow("including oncePer");
    expect(await deliver(MARCH, { ...MONTHLY, ...forced })).toMatchObject({ outcome: "ran" });
  });

  it("keeps running the same schedule, whose missed runs still show", async () => {
    const { cron, deliver } = setUp();
    await deliver(JANUARY, MONTHLY);
    for (let month = 2; month <= 9; month++) {
      goTo(`2031-0${month}-01T01:00Z`);
      expect((await cron.status()).jobs).toMatchObject([{ schedule: MONTHLY.schedule }]);
      expect(await deliver(`2031-0${month}-01T02:00Z`, WITHOUT_ONCE_PER)).toMatchObject({ outcome: "ran" });
    }
    goTo("2031-10-02T00:00Z");
    expect((await cron.status()).jobs).toMatchObject([{ state: "missed" }]);
  });

  it("can run more often only after cron.remove", async () => {
    const { cron, deliver } = setUp();
    await deliver(MARCH, MONTHLY);
    const daily = { ...WITHOUT_ONCE_PER, schedule: DAILY.schedule };
    await expect(deliver("2031-03-02T02:00Z", daily)).rejects.toThrow("cron.remove");
    await cron.remove("billing");
    expect(await deliver("2031-03-02T02:00Z", daily)).toMatchObject({ outcome: "ran" });
  });

  it("doesn't run a QStash message's retry under its ID", async () => {
    vi.stubEnv("CRON_SECRET", "secret");
    const { store, billing } = setUp("b");
    const headers = { authorization: "Bearer secret", "upstash-message-id": "msg_1" };
    const send = (options: object) =>
      withQStash("billing", ({ run }) => billing.work(run), {
        store,
        overlap: "queue",
        schedule: MONTHLY.schedule,
        ...options,
      })(new Request("https://app.example/cron", { headers }));
    goTo(MARCH);
    await expect(send({ oncePer: "month" })).rejects.toThrow("the provider is down");
    billing.broken = undefined;
    expect((await send({})).status).toBe(500);
    expect(String(vi.mocked(console.error).mock.calls)).toContain("it has oncePer");
    expect(billing.charged()).toBe("a");
  });

  it.each([
    ["with", MONTHLY],
    ["without", WITHOUT_ONCE_PER],
  ])(
    "stays refused if its process died before the withdrawal, and the month ran %s the option",
    async (_, march) => {
      const { store, billing, deliver } = setUp();
      await deliver(FEBRUARY, MONTHLY, () => {});
      await deliver(MARCH, march);
      goTo("2031-03-01T06:00Z");
      const stray = { ...manual("2031-03-01T06:00:00Z"), lockAtMostForMs: 60_000 };
      await new Promise<void>((resolve) => {
        let isDead = false;
        const run: Store["run"] = async (...args) => {
          if (isDead) return new Promise(() => resolve());
          isDead = true;
          return store.run(...args);
        };
        void createCron({ store: { ...store, run } }).run(stray, billing.work);
      });
      await createLocks({ store }).forceRelease("cron:billing");
      for (const hour of [10, 11])
        await expect(deliver(`2031-03-01T${hour}:00Z`, stray)).rejects.toThrow("it has oncePer");
      expect(billing.charged()).toBe("abc");
    },
  );
});

describe("a success whose record has expired", () => {
  async function setUpExpired() {
    const [job, work] = [setUp(), vi.fn()];
    await job.deliver("2031-03-01T02:00Z", { ...DAILY, keepForMs: 2 * DAY_MS });
    await job.deliver("2031-03-20T06:00Z", { ...DAILY, schedule: "0 6 * * *" });
    expect(await job.cron.look("billing", MARCH)).toBeNull();
    return { ...job, work };
  }
  const calls = [
    ["omits oncePer", manual(MARCH)],
    ["has oncePer", { ...DAILY, occurrence: MARCH }],
  ] as const;

  it("is skipped by every call, although the first leaves an idle record", async () => {
    const { deliver, work } = await setUpExpired();
    for (const [, options] of [...calls, ...calls])
      expect(await deliver("2031-03-20T09:00Z", options, work)).toMatchObject({
        why: "succeeded",
        occurrence: MARCH,
      });
    expect(work).not.toHaveBeenCalled();
  });

  it.each(calls)("runs again if a call that %s forces it", async (_, options) => {
    const { deliver, work } = await setUpExpired();
    expect(await deliver("2031-03-20T09:00Z", { ...options, force: true }, work)).toMatchObject({
      outcome: "ran",
      occurrence: MARCH,
    });
  });

  it("is skipped by a duplicate with oncePer on the same day", async () => {
    const [{ deliver }, work] = [setUp(), vi.fn()];
    await deliver(MARCH, { ...WITHOUT_ONCE_PER, keepForMs: 60_000, lockAtMostForMs: 1000 }, work);
    expect(await deliver("2031-03-01T02:30Z", MONTHLY, work)).toMatchObject({ why: "succeeded" });
    expect(work).toHaveBeenCalledOnce();
  });
});

it("a recovery runs a success that an operator reopened", async () => {
  const { store, deliver } = setUp();
  await deliver(MARCH, MONTHLY);
  await storeCommands(store).reopen?.({ job: "billing", occurrence: MARCH, force: true }, {});
  expect(await deliver("2031-03-01T09:00Z", MONTHLY)).toMatchObject({ outcome: "ran" });
});

it.each([
  ["finishing it", manual(MARCH), throwing("down")],
  ["forcing it", manual(MARCH, true), () => {}],
  ["forcing it with oncePer", { ...MOVED, ...manual(MARCH, true) }, () => {}],
])(
  "a run from an earlier schedule that has left the history still allows %s",
  async (_, options, firstWork) => {
    const { cron, deliver } = setUp();
    await deliver(MARCH, MONTHLY, firstWork);
    for (let i = 0; i < 210; i++) await deliver("2031-04-01T06:00Z", MOVED, () => {});
    expect((await cron.history("billing", { limit: 200 })).map(({ occurrence }) => occurrence)).not.toContain(
      MARCH,
    );
    expect(await deliver("2031-04-02T00:00Z", options, () => {})).toMatchObject({
      outcome: "ran",
      occurrence: MARCH,
    });
  },
);
