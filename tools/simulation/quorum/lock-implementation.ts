import type { AcquireOptions, Locks, TryAcquireOptions } from "../../../packages/sdk/core/index.ts";
import { type Code, connect, openLocks } from "../code-under-test.ts";
import type { Joining, Subject } from "../lock-implementation.ts";
import { type Choice, PRIMITIVES } from "../primitives.ts";
import type { QuorumScene } from "./scenario.ts";

/** Each client has its own SDK instance and store, backed by the same nodes. */
export interface OverQuorum extends Subject {
  locks(joining: Pick<Joining, "client" | "random">): Locks;
}

/** @param onVote - Called with each node's response. */
export function overQuorum(
  sdk: Code,
  { maxTtlMs, nodeTimeoutMs, durable }: QuorumScene,
  onVote: (vote: string) => void,
): OverQuorum {
  const restarts = durable ? "durable" : "lossy";
  const locks: OverQuorum["locks"] = (joining) => {
    const settings = { clock: joining.client.clock, maxTtlMs, nodeTimeoutMs, restarts } as const;
    const store = sdk.quorumStore(connect(sdk, joining), settings);
    return openLocks(sdk, store, joining, (event) => event.type === "voted" && onVote(event.vote));
  };
  return {
    locks,
    connect(joining) {
      const own = locks(joining);
      return { choose: (habits, random) => inNoOrder(PRIMITIVES[joining.primitive](own, habits, random)) };
    },
    watch() {},
  };
}

/** Strips options that don't apply because a quorum has no queue. */
function inNoOrder(choice: Choice): Choice {
  const plain = <Options extends AcquireOptions | TryAcquireOptions>(options: Options): Options => {
    const { fair: _, maxWaiters: __, claimMs: ___, lockDelayMs: ____, ...rest } = options as AcquireOptions;
    return rest as Options;
  };
  const { tryAcquire, request } = choice;
  return {
    ...choice,
    acquire: (options) => choice.acquire(plain(options)),
    ...(tryAcquire && { tryAcquire: (options) => tryAcquire(plain(options)) }),
    ...(request && { request: (options, fn) => request(plain(options), fn) }),
  };
}
