import { systemClock } from "../../core/clock.ts";
import type { Clock, Locks } from "../../core/index.ts";
import { parseJson } from "../../core/parse-json.ts";
import { clientInternals } from "../client-internals.ts";
import { toNameBatches } from "../transport/build-requests.ts";
import type { ServiceResponse } from "../transport/transport.ts";
import { isWireLockState, type WireLockState } from "./watched-lock.ts";

/** Both `read` and `follow` omit locks the token can't access. */
export interface LockStateSource {
  readonly clock: Clock;
  isClosed(): boolean;
  onClose(listener: () => void): void;
  /** Resolves to whether the next request will have a new token. */
  replaceToken(): Promise<boolean>;
  read(names: readonly string[], signal: AbortSignal): Promise<WireLockState[]>;
  /** Reports the initial states, calls `onOpen`, then reports each change. Resolves when the stream ends. */
  follow?(
    names: readonly string[],
    events: { onState(lockState: WireLockState): void; onOpen(): void },
    signal: AbortSignal,
  ): Promise<void>;
}

export function createLockStateSource(locks: Locks): LockStateSource {
  const internals = clientInternals.get(locks);
  if (!internals) return createInspectSource(locks);
  const { transport, stream, clock, isClosed, onClose, replaceToken } = internals;
  return {
    clock,
    isClosed,
    onClose,
    replaceToken,
    async read(names, signal) {
      const readBatch = (names: readonly string[]) =>
        transport.call({ path: "v1/watch/once", body: { names } }, { signal }, readLockStates);
      return (await Promise.all(toNameBatches(names).map(readBatch))).flat();
    },
    async follow(names, { onState, onOpen }, signal) {
      // Fall back to polling if the names don't fit in one request.
      if (toNameBatches(names).length > 1) return;
      const onEvent = (type: string, data: string) => {
        const lockState = type === "state" && parseJson(data);
        if (isWireLockState(lockState)) onState(lockState);
        if (type === "open") onOpen();
      };
      await stream.watch(names, onEvent, signal);
    },
  };
}

function readLockStates({ body: { states } }: ServiceResponse): WireLockState[] | undefined {
  return Array.isArray(states) && states.every(isWireLockState) ? states : undefined;
}

/** Source for locks without a service, as in component tests. User information isn't available. */
function createInspectSource(locks: Locks): LockStateSource {
  async function inspect(name: string): Promise<WireLockState> {
    const { holders, waiters, waiting } = await locks.inspect(name);
    const toParticipant = ({ hash, mode, metadata, since }: (typeof holders | typeof waiters)[number]) => {
      // Round `since`, because each inspection recomputes it slightly differently.
      return { hash, isYou: false, mode, metadata, since: Math.round(since / 1000) * 1000 };
    };
    return {
      name,
      holders: holders.map((holder) => ({ ...toParticipant(holder), fence: holder.fence })),
      waiters: waiters.map(toParticipant),
      waiting,
    };
  }
  return {
    clock: systemClock,
    isClosed: () => false,
    onClose() {},
    replaceToken: async () => false,
    read: (names) => Promise.all(names.map(inspect)),
  };
}
