// The program of a client process: see client-process.ts. Its arguments are the gateway's URL and token.
import {
  type AcquireOptions,
  createGuard,
  createLocks,
  type Lease,
  restStore,
} from "../../../packages/sdk/core/index.ts";
import { serve } from "../../support/remote.ts";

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
  /** Writes without a look at the lease, like code that has checked it just before. */
  write: async (key: string, value: string) => (await guard.set(key, value, { fence: lease.fence })).outcome,
  release: () => lease.release(),
};

export type ClientCalls = typeof calls;

// Loads and connects everything before the time of a lease starts.
await locks.inspect("warm");
serve(calls, async () => {});
