import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, it } from "vitest";
import { onRealEngine, TOKEN } from "../support/fixture.ts";

const run = promisify(execFile);
const core = join(import.meta.dirname, "../../packages/sdk/core/index.ts");

onRealEngine("P8 a process that uses locks", (f) => {
  /** Returns the output of each program, and how many milliseconds its process stayed alive after its last line. */
  const play = (...programs: string[]) =>
    Promise.all(
      programs.map(async (program) => {
        const script = `
          import { createLocks, restStore } from ${JSON.stringify(core)};
          const store = restStore({
            url: ${JSON.stringify(f.gateway.url)},
            token: ${JSON.stringify(TOKEN)},
            fetch: (...request) => (silent ? new Promise(() => {}) : fetch(...request)),
          });
          let silent = false;
          const [locks, others] = [createLocks({ store }), createLocks({ store })];
          const name = ${JSON.stringify(f.name())};
          const aborted = (signal) => new Promise((resolve) => signal.addEventListener("abort", resolve));
          ${program}
          const doneAt = performance.now();
          process.on("exit", () => console.log(performance.now() - doneAt));`;
        const { stdout } = await run(process.execPath, ["--input-type=module", "--eval", script], {
          timeout: 18_000,
        });
        const said = stdout.trimEnd().split("\n");
        return { aliveMs: Number(said.pop()), said };
      }),
    );

  it("stays alive while awaiting the abort signal of a leadership or a locks.request() lease", async () => {
    const played = await play(
      `const leadership = await locks.election(name).campaign({ ttlMs: 5000, maxHoldMs: 5000 });
      await aborted(leadership.signal);
      console.log(leadership.signal.reason.reason);`,
      `await locks.request(name, { ttlMs: 5000, renew: { maxHoldMs: 5000 } }, async ({ signal }) => {
        await aborted(signal);
        return signal.reason.reason;
      }).catch((error) => console.log(error.result));`,
    );
    expect(played.map(({ said }) => said)).toEqual([["max-hold"], ["max-hold"]]);
  });

  it("exits promptly when done, even after a wait, timeout, election, renewal, or unresponsive store", async () => {
    const played = await play(
      `const lease = await others.acquire(name);
      const waiting = locks.request(name, async () => {});
      setTimeout(() => lease.release(), 100);
      await waiting;`,
      `const lease = await others.acquire(name);
      await locks.acquire(name, { waitMs: 200 }).catch(() => {});
      await lease.release();`,
      "await locks.election(name).campaign();",
      "await locks.acquire(name);",
      `await locks.acquire(name, { ttlMs: 3000, renew: true });
      await new Promise((resolve) => setTimeout(resolve, 1500));`,
    );
    const silence = "await locks.acquire(name, { ttlMs: 6000, renew: true }); silent = true;";
    const withoutAnswers = await play(
      silence,
      // The renewal is due after a third of the TTL.
      `${silence} await new Promise((resolve) => setTimeout(resolve, 2500));`,
      `${silence} await locks.acquire("other", { waitMs: 300 }).catch(({ code }) => console.log(code));`,
    );
    expect(withoutAnswers.map(({ said }) => said)).toEqual([[], [], ["unavailable"]]);
    // An open stream would keep the process alive for 2 seconds. The limit leaves slack for a busy machine.
    for (const { aliveMs } of [...played, ...withoutAnswers]) expect(aliveMs).toBeLessThan(1000);
  });
});
