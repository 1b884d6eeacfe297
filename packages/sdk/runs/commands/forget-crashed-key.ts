import type { RunOptions } from "../../core/index.ts";
import type { ForgetAsk, TaskCommands } from "./task-commands.ts";

export interface StoreForgetRequest extends ForgetAsk {
  /** The fencing token of an attempt that's recorded as running, but is known to have lost its lease. */
  readonly lostFence?: number;
}

/**
 * Creates a `forget` command that also clears a crashed key. The key's record says `running` until its deadline, and
 * only its lock, which may be in another store, shows that the lease has expired. `look` checks that lock.
 */
export function forgetUnlessHeld(
  look: TaskCommands["look"],
  sendForget: (request: StoreForgetRequest, options: RunOptions) => Promise<boolean>,
): NonNullable<TaskCommands["forget"]> {
  return async (request, options) => {
    if (await sendForget(request, options)) return true;
    const { records } = await look({ tasks: [{ once: request.once }], results: true }, options);
    const [record] = records;
    if (record?.state !== "abandoned" || !record.once) return false;
    return sendForget({ ...request, lostFence: record.once.fence }, options);
  };
}
