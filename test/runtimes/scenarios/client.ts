import { createClient } from "holdfast/client";
import { check, equal, type Scenario, until } from "./scenario.ts";

export const client: Scenario = {
  name: "holdfast/client",
  async run({ name: scenario, namespace, workerUrl: url, apiKey: token }) {
    const name = `${namespace}:${scenario}`;
    const [first, second] = [createClient({ url, token }), createClient({ url, token })];
    const lease = await first.acquire(name);
    equal(await second.tryAcquire(name), null, "another client's attempt");
    const pendingLease = second.acquire(name, { waitMs: 20_000 });
    await until(async () => (await first.inspect(name)).waiting === 1, "the waiter is in the queue");
    equal(await lease.release(), "released", "release");
    const next = await pendingLease;
    check(next.fence > lease.fence, "the next grant has a greater fence");
    equal(await next.release(), "released", "release of the next lease");
    await Promise.all([first.close(), second.close()]);
  },
};
