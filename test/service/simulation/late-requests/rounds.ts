import { callOverHttp, callSdk } from "./calls.ts";
import type { FaultOdds } from "./host.ts";
import { callOverHttpWithOwnId, callSdkWithOwnId } from "./own-id-calls.ts";

/** Who calls in a round, and which faults they're likely to meet. */
export interface Round extends FaultOdds {
  readonly hasOwnIds: boolean;
  readonly callSdk: typeof callSdk;
  readonly callOverHttp: typeof callOverHttp;
  /** The chance that a service's caller uses plain HTTP. */
  readonly httpChance: number;
  /** The chance that the lock is held when the round starts. */
  readonly heldChance: number;
  /** Faults on one hop can keep a call from reaching a bug on the other, so some hosts usually stay healthy. */
  readonly faultyHosts: readonly (readonly string[])[];
}

export const CALLERS: readonly string[] = ["brief", "lasting"];
export const INSTANCES: readonly string[] = ["first", "second"];
const ALL_HOSTS = [...CALLERS, ...INSTANCES];

const ON_GRANTS = { grant: 0.9, other: 0.02 };
const ON_ANY_REPLY = { grant: 0.2, other: 0.2 };

const GENERATED_IDS: Round = {
  hasOwnIds: false,
  callSdk,
  callOverHttp,
  httpChance: 0.2,
  heldChance: 0.75,
  faultyHosts: [CALLERS, CALLERS, ["first"], INSTANCES, [...CALLERS, "first"], ALL_HOSTS],
  outageChances: [ON_GRANTS, ON_ANY_REPLY],
  lostPerSlowReply: 1,
  maxDelayedRequests: 12,
};

/** Favors a first request that wins the lock but fails, and whose cleanup arrives after the retry has the lease. */
const OWN_IDS: Round = {
  hasOwnIds: true,
  callSdk: callSdkWithOwnId,
  callOverHttp: callOverHttpWithOwnId,
  httpChance: 0.75,
  heldChance: 0.2,
  faultyHosts: [["first"], ["first"], ["first"], ["first"], CALLERS, ALL_HOSTS],
  outageChances: [ON_GRANTS, ON_GRANTS, ON_GRANTS, ON_ANY_REPLY],
  lostPerSlowReply: 4,
  maxDelayedRequests: 30,
};

export const ROUNDS: readonly Round[] = [GENERATED_IDS, GENERATED_IDS, GENERATED_IDS, OWN_IDS, OWN_IDS];
