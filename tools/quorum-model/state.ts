import { NODES, type Rules } from "./configurations.ts";

// Only the order of fencing tokens matters, because clocks are arbitrary. 0 means no token.

export const VOTING = 0;
/** The node lost its data and is waiting. */
export const BARRED = 1;
/** The node lost its data and has finished waiting. */
export const WAITED = 2;
export type Standing = typeof VOTING | typeof BARRED | typeof WAITED;

/** No try has the node's vote. */
export const FREE = -1;
/** A finished try holds the vote, because it isn't withdrawn yet or a late request reacquired it. */
export const ENDED = -2;

/** No readmission is in flight. */
export const NONE = -1;

export interface Node {
  standing: Standing;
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
  fenced: number[];
}

export const UNUSED = 0;
/** The try is collecting votes. */
export const ASKING = 1;
/** The chosen token is being written back. */
export const WRITING = 2;
/** The client holds the lease and relies on it. */
export const HOLDING = 3;
/** The lease ended but is tracked for comparison with later grants. */
export const COUNTED = 4;
/** The try was withdrawn but is tracked to detect later votes for it. */
export const WITHDRAWN = 5;
export type Phase = 0 | 1 | 2 | 3 | 4 | 5;

export interface Try {
  phase: Phase;
  /** The try started before a data loss whose readmission wait isn't over. */
  old: boolean;
  /** The same client abandoned its previous try. Only set for the mutant without `ownerPerTry`. */
  again: boolean;
  /** The highest token among the votes received. From WRITING on, the lease's token. */
  fence: number;
  /** The tracked grant's token, if that grant became valid before this try started. */
  after: number;
  /** Bitmask of nodes whose votes arrived before the token was chosen. */
  heard: number;
  /** Bitmask of nodes whose votes are valid by the client's clock. Synchronous timing only. */
  standing: number;
  /** Bitmask of nodes that processed the withdrawal. Only used for a tracked try. */
  withdrawn: number;
}

export interface State {
  nodes: Node[];
  /** One per client, plus one tracked past try. That's enough because every property involves two tries. */
  tries: Try[];
  /** The highest mark read so far for the next readmission. */
  greatestMark: number;
  losses: number;
  /** A client abandoned a try and hasn't started another. Only set for the mutant without `ownerPerTry`. */
  gaveUp: boolean;
}

export function initialState(tries: number): State {
  return {
    nodes: Array.from({ length: NODES }, () => ({
      standing: VOTING,
      holder: FREE,
      record: 0,
      minimum: 0,
      mark: 0,
      lateAdmission: NONE,
      read: false,
      fenced: [],
    })),
    tries: Array.from({ length: tries }, newTry),
    greatestMark: 0,
    losses: 0,
    gaveUp: false,
  };
}

function newTry(): Try {
  return {
    phase: UNUSED,
    old: false,
    again: false,
    fence: 0,
    after: 0,
    heard: 0,
    standing: 0,
    withdrawn: 0,
  };
}

export function copy({ nodes, tries, greatestMark, losses, gaveUp }: State): State {
  const next: State = { nodes: [], tries: [], greatestMark, losses, gaveUp };
  for (const node of nodes) next.nodes.push({ ...node, fenced: node.fenced.slice() });
  for (const attempt of tries) next.tries.push({ ...attempt });
  return next;
}

export const nodeOf = (state: State, n: number): Node => state.nodes[n] as Node;
export const tryOf = (state: State, t: number): Try => state.tries[t] as Try;

export const isActive = ({ phase }: Try): boolean => phase >= ASKING && phase <= HOLDING;
export const isCounted = ({ phase }: Try): boolean => phase === HOLDING || phase === COUNTED;

export const bits = (set: number): number => (set & 1) + ((set >> 1) & 1) + ((set >> 2) & 1);

/** Ends a try. Its messages can still arrive, attributed to ENDED. */
export function forget(next: State, t: number, rules: Rules): void {
  next.tries[t] = newTry();
  for (const node of next.nodes) {
    if (node.holder === t) node.holder = rules.thorough ? ENDED : FREE;
    if (node.fenced.includes(t)) node.fenced = node.fenced.filter((other) => other !== t);
  }
}

/** Stops the client from relying on a node's vote. Returns whether a majority remains. */
export function canDoWithout(holder: Try, n: number, rules: Rules): boolean {
  if (!(holder.standing & (1 << n))) return true;
  holder.standing &= ~(1 << n);
  return bits(holder.standing) >= rules.majority;
}
