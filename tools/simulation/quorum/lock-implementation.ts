import type { AcquireOptions, Locks, TryAcquireOptions } from "../../../packages/sdk/core/index.ts";
import { type CodeUnderTest, createStores, openLocks } from "../code-under-test.ts";
import type { ClientContext, LockImplementation } from "../lock-implementation.ts";
import { type LockRequest, PRIMITIVES } from "../requests-by-lock-kind.ts";
import type { QuorumScenario } from "./generate-scenario.ts";

/** Each client has its own SDK instance and store, backed by the same nodes. */
export interface QuorumImplementation extends LockImplementation {
  locks(context: Pick<ClientContext, "client" | "random">): Locks;
}

/** @param onVote - Called with each node's response. */
export function createQuorumImplementation(
  sdk: CodeUnderTest,
  { maxTtlMs, nodeTimeoutMs, durable }: QuorumScenario,
  onVote: (vote: string) => void,
): QuorumImplementation {
  const restarts = durable ? "durable" : "lossy";
  const locks: QuorumImplementation["locks"] = (context) => {
    const settings = { clock: context.client.clock, maxTtlMs, nodeTimeoutMs, restarts } as const;
    const store = sdk.quorumStore(createStores(sdk, context), settings);
    return openLocks(sdk, store, context, (event) => event.type === "voted" && onVote(event.vote));
  };
  return {
    locks,
    connect(context) {
      const clientLocks = locks(context);
      return {
        choose: (behavior, random) =>
          withoutQueueOptions(PRIMITIVES[context.primitive](clientLocks, behavior, random)),
      };
    },
    watch() {},
  };
}

/** Strips options that don't apply because a quorum has no queue. */
function withoutQueueOptions(lockRequest: LockRequest): LockRequest {
  const stripOptions = <Options extends AcquireOptions | TryAcquireOptions>(options: Options): Options => {
    const { fair: _, maxWaiters: __, claimMs: ___, lockDelayMs: ____, ...rest } = options as AcquireOptions;
    return rest as Options;
  };
  const { tryAcquire, request } = lockRequest;
  return {
    ...lockRequest,
    acquire: (options) => lockRequest.acquire(stripOptions(options)),
    ...(tryAcquire && { tryAcquire: (options) => tryAcquire(stripOptions(options)) }),
    ...(request && { request: (options, fn) => request(stripOptions(options), fn) }),
  };
}
