import type { Lease } from "holdfast";
import { equal, type ScenarioContext } from "./scenario.ts";

// This is a separate module because runtimes without `await using` can't load it.

export async function awaitUsing({ name, first, second }: ScenarioContext): Promise<void> {
  let disposedLease: Lease;
  {
    await using lease = await first.locks.acquire(name);
    disposedLease = lease;
    equal(await second.locks.tryAcquire(name), null, "another client's attempt inside the block");
  }
  equal(await disposedLease.release(), "released", "release after the block");
  await using next = await second.locks.acquire(name, { waitMs: 0 });
  equal(next.signal.aborted, false, "lost");
}
