import { NODE_COUNT, type Rules } from "./protocol-rules-and-mutants.ts";

// Only the order of fencing tokens matters, because clocks are arbitrary. 0 means no token.

export const VOTING = 0;
/** The node lost its data and is waiting. */
export const BARRED = 1;
/** The node lost its data and has finished waiting. */
export const WAIT_FINISHED = 2;
export type NodeStatus = typeof VOTING | typeof BARRED | typeof WAIT_FINISHED;

/** No try has the node's vote. */
export const FREE = -1;
/** A finished try holds the vote, because it isn't withdrawn yet or a late request reacquired it. */
export const ENDED = -2;

/** No readmission is in flight. */
export const NONE = -1;

export interface Node {
  standing: NodeStatus;
  /** The try holding this node's vote, FREE, or ENDED. */
  holder: number;
  /** The highest token the node has issued or accepted. */
  record: number;
  /** The minimum token set at readmission. */
  minimum: number;
  /** The highest token written back. Only for the mutant whose mark ignores other tokens. */
  mark: number;
  /** A late readmission's minimum token, for the mutant that accepts it after another loss. Otherwise NONE. */
  lateAdmission: number;
  /** Whether this node's mark was read for another node's readmission. */
  read: boolean;
  /** The tries whose tokens this node has had, in order. Known only to the checker. */
  tokenHistory: number[];
}

export const UNUSED = 0;
/** The try is collecting votes. */
export const COLLECTING_VOTES = 1;
/** The chosen token is being written back. */
export const WRITING_BACK = 2;
/** The client holds the lease and relies on it. */
export const HOLDING = 3;
/** The lease ended but is tracked for comparison with later grants. */
export const PAST_GRANT = 4;
/** The try was withdrawn but is tracked to detect later votes for it. */
export const WITHDRAWN = 5;
export type Phase = 0 | 1 | 2 | 3 | 4 | 5;

export interface Try {
  phase: Phase;
  /** The try started before a data loss whose readmission wait isn't over. */
  predatesLoss: boolean;
  /** The same client abandoned its previous try. Only set for the mutant without `ownerPerTry`. */
  isRetry: boolean;
  /** The highest token among the votes received. From WRITING on, the lease's token. */
  fence: number;
  /** The tracked grant's token, if that grant became valid before this try started. */
  priorGrantFence: number;
  /** Bitmask of nodes whose votes arrived before the token was chosen. */
  receivedVotes: number;
  /** Bitmask of nodes whose votes are valid by the client's clock. Synchronous timing only. */
  standing: number;
  /** Bitmask of nodes that processed the withdrawal. Only used for a tracked try. */
  withdrawnNodes: number;
}

export interface State {
  nodes: Node[];
  /** One per client, plus one tracked past try. That's enough because every property involves two tries. */
  tries: Try[];
  /** The highest mark read so far for the next readmission. */
  maxMark: number;
  losses: number;
  /** A client abandoned a try and hasn't started another. Only set for the mutant without `ownerPerTry`. */
  hasAbandonedTry: boolean;
}

export function initialState(tries: number): State {
  return {
    nodes: Array.from({ length: NODE_COUNT }, () => ({
      standing: VOTING,
      holder: FREE,
      record: 0,
      minimum: 0,
      mark: 0,
      lateAdmission: NONE,
      read: false,
      tokenHistory: [],
    })),
    tries: Array.from({ length: tries }, newTry),
    maxMark: 0,
    losses: 0,
    hasAbandonedTry: false,
  };
}

function newTry(): Try {
  return {
    phase: UNUSED,
    predatesLoss: false,
    isRetry: false,
    fence: 0,
    priorGrantFence: 0,
    receivedVotes: 0,
    standing: 0,
    withdrawnNodes: 0,
  };
}

export function cloneState({ nodes, tries, maxMark, losses, hasAbandonedTry }: State): State {
  const next: State = { nodes: [], tries: [], maxMark, losses, hasAbandonedTry };
  for (const node of nodes) next.nodes.push({ ...node, tokenHistory: node.tokenHistory.slice() });
  for (const attempt of tries) next.tries.push({ ...attempt });
  return next;
}

export const nodeOf = (state: State, n: number): Node => state.nodes[n] as Node;
export const tryOf = (state: State, t: number): Try => state.tries[t] as Try;

export const isActive = ({ phase }: Try): boolean => phase >= COLLECTING_VOTES && phase <= HOLDING;
export const wasGranted = ({ phase }: Try): boolean => phase === HOLDING || phase === PAST_GRANT;

export const countBits = (mask: number): number => (mask & 1) + ((mask >> 1) & 1) + ((mask >> 2) & 1);

/** Ends a try. Its messages can still arrive, attributed to ENDED. */
export function endTry(next: State, t: number, rules: Rules): void {
  next.tries[t] = newTry();
  for (const node of next.nodes) {
    if (node.holder === t) node.holder = rules.includesAllSteps ? ENDED : FREE;
    if (node.tokenHistory.includes(t)) node.tokenHistory = node.tokenHistory.filter((other) => other !== t);
  }
}

/** Stops the client from relying on a node's vote. Returns whether a majority remains. */
export function keepsMajorityWithout(holder: Try, n: number, rules: Rules): boolean {
  if (!(holder.standing & (1 << n))) return true;
  holder.standing &= ~(1 << n);
  return countBits(holder.standing) >= rules.majority;
}
