import { type InspectsLocks, inspectLocks, type LockState } from "@holdfast/sdk/internal";
import { timeLimits } from "./store-request-limits.ts";
import { batchedLockStore, type TenantContext } from "./tenant-context.ts";

/**
 * Returns an inspector for the locks that job runs hold, or undefined without a quorum. A quorum stores these locks on
 * its nodes, apart from the run records. Without checking the nodes, a long run would look crashed.
 */
export function createJobLockInspector(context: TenantContext): InspectsLocks | undefined {
  const { service } = context;
  if (!service.nodes) return undefined;
  const store = batchedLockStore(context);
  return {
    async inspect(name) {
      const [lockState] = await inspectLocks(store, service.namespaceOf(context), [name], timeLimits());
      return lockState as LockState;
    },
  };
}
