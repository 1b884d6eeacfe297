// The process that start-client-process.ts starts. Takes the gateway's URL and token as arguments.
import {
  type AcquireOptions,
  createGuard,
  createLocks,
  type Lease,
  restStore,
} from "../../../packages/sdk/core/index.ts";
import { serve } from "../../support/child-process-rpc.ts";

const [url = "", token = ""] = process.argv.slice(2);
const store = restStore({ url, token });
const locks = createLocks({ store });
const guard = createGuard({ store });
let lease: Lease;

const calls = {
  async acquire(name: string, options: AcquireOptions) {
    lease = await locks.acquire(name, options);
    return { fence: lease.fence };
  },
  look: () => ({ aborted: lease.signal.aborted, remainingMs: lease.remainingMs() }),
  /** Writes without checking the lease, like code that has just checked it. */
  write: async (key: string, value: string) => (await guard.set(key, value, { fence: lease.fence })).outcome,
  release: () => lease.release(),
};

export type ClientCalls = typeof calls;

// Load and connect everything before any lease starts counting down.
await locks.inspect("warm");
serve(calls, async () => {});
