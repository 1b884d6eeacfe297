// Search settings and protocol rules. See docs/maintainers/quorum-tokens.md for the terminology.

/** Three is the smallest cluster in which two majorities can share only one node. */
export const NODES = 3;
const MAJORITY = 2;

export interface Rules {
  /** Number of concurrent clients. */
  clients: number;
  /** Number of data losses. Each happens only after the previously affected node is readmitted. */
  losses: number;
  /**
   * Asynchronous: nodes can drop votes and clients can pause at any moment. Only token order is checked.
   * Synchronous: clock drift is bounded, so no node drops a vote that a client still relies on. Mutual exclusion is
   * also checked.
   */
  timing: "asynchronous" | "synchronous";
  /**
   * Includes steps that only restrict what can follow and so can't cause new violations. Larger configurations omit
   * them:
   * - Late messages from finished tries, which take a vote or raise a node's record.
   * - Votes whose response is lost, which do the same until their write-back arrives.
   * - Later readmission, which yields fewer votes.
   * - Later mark reads, which yield higher marks.
   */
  thorough: boolean;
  /** Whether to track a past grant (to compare tokens) or a withdrawn try (to find orphaned votes). */
  looksFor: "fences" | "orphans";

  /**
   * The token that clients propose. With "anything", clocks are arbitrary and a node that rejects a proposal picks its
   * own token, so a vote can carry any token the node's record allows. With "the greatest", the client's clock is ahead
   * of every earlier token, so nodes accept its proposal.
   */
  proposes: "anything" | "the greatest";
  /**
   * Which proposals a node accepts. The protocol requires one above the node's record. Mutants also accept an equal
   * proposal or any proposal, and either overwrite the record or keep a higher record while voting with the proposal.
   */
  takes: "above its record" | "equal to its record" | "any" | "any, and keeps its record";
  /** Whether an uncontended grant must succeed without a write-back. */
  promisesOneRound: boolean;
  majority: number;
  /** Whether the highest token is written back to the nodes. */
  writesBack: boolean;
  /** Whether token order is checked. */
  promisesFences: boolean;
  /** How many nodes must have the token before the grant is valid. */
  acknowledgements: number;
  /**
   * When a node accepts a write-back. Its "voter" is the try holding its vote, and "unless greater" rejects tokens
   * below the node's record.
   */
  raises: "from its voter, unless greater" | "from its voter" | "always";
  /** Each try has its own owner, so a late withdrawal can't affect the next try. */
  ownerPerTry: boolean;
  /** A node tracks withdrawn tries and rejects their late requests. */
  forbids: boolean;
  /** A node keeps its record after dropping a vote. */
  keepsRecord: boolean;
  /** A node that lost its data can't vote until it's readmitted. */
  barsAfterLoss: boolean;
  comesBackWith: "nothing" | "older data";
  /** A node that lost its data accepts write-backs before readmission. */
  raisesWhileBarred: boolean;
  /** Readmission waits until no try from before the loss can become valid. */
  waits: boolean;
  /** Other nodes' marks are read only after the readmission wait. */
  readsAfterWait: boolean;
  /** Number of marks read for readmission. */
  marksAsked: number;
  /** Whether a readmitted node's tokens must exceed the marks, may equal them, or are unrestricted. */
  minimum: "passed" | "reached" | "none";
  /** Whether a node's mark is the highest token it ever had or the highest one written back. */
  mark: "every fence" | "written back";
  /** A node's mark includes its own minimum token. */
  marksMinimum: boolean;
  /** A readmission applies to one data loss and is ignored if it arrives after the next. */
  admitsByEpoch: boolean;
}

export const PROTOCOL: Rules = {
  clients: 2,
  losses: 0,
  timing: "asynchronous",
  thorough: false,
  looksFor: "fences",
  proposes: "anything",
  takes: "above its record",
  promisesOneRound: false,
  majority: MAJORITY,
  writesBack: true,
  promisesFences: true,
  acknowledgements: MAJORITY,
  raises: "from its voter, unless greater",
  ownerPerTry: true,
  forbids: true,
  keepsRecord: true,
  barsAfterLoss: true,
  comesBackWith: "nothing",
  raisesWhileBarred: false,
  waits: true,
  readsAfterWait: true,
  marksAsked: MAJORITY,
  minimum: "passed",
  mark: "every fence",
  marksMinimum: true,
  admitsByEpoch: true,
};

type Size = "quick" | "full" | "long";

export interface Configuration {
  title: string;
  rules: Rules;
  /** Runs in every test run (quick), with `npm run model` (full), or only with `npm run model -- --long`. */
  size: Size;
}

/** An uncontended grant takes one round, even with late messages from finished tries. */
const ONE_ROUND: Partial<Rules> = {
  clients: 1,
  thorough: true,
  proposes: "the greatest",
  promisesOneRound: true,
};

/** The unmodified protocol, with unlimited tries, messages, and duplicates. */
export const CONFIGURATIONS: readonly Configuration[] = [
  of("1 client at a time, every step", { clients: 1, thorough: true }, "quick"),
  of(
    "1 client at a time, every step, a node loses its data",
    { clients: 1, thorough: true, losses: 1 },
    "full",
  ),
  of("1 client at a time, nodes lose their data twice", { clients: 1, losses: 2 }, "quick"),
  of("1 client at a time, its clock ahead of every token: one round", ONE_ROUND, "quick"),
  of("2 clients", { clients: 2 }, "quick"),
  of("2 clients, a node loses its data", { clients: 2, losses: 1 }, "full"),
  of("2 clients, every step", { clients: 2, thorough: true }, "long"),
  of("the same, it comes back with older data", { losses: 1, comesBackWith: "older data" }, "long"),
  of("2 clients, orphaned votes", { clients: 2, looksFor: "orphans" }, "full"),
  of("2 clients, clocks within the drift", { timing: "synchronous", clients: 2 }, "quick"),
  of("2 clients, clocks within the drift, every step", { timing: "synchronous", thorough: true }, "full"),
  of(
    "2 clients, clocks within the drift, a node loses its data",
    { timing: "synchronous", losses: 1 },
    "full",
  ),
  of(
    "the same, it comes back with older data and accepts write-backs",
    { timing: "synchronous", losses: 1, comesBackWith: "older data", raisesWhileBarred: true },
    "full",
  ),
  of("3 clients, clocks within the drift", { timing: "synchronous", clients: 3 }, "full"),
  of(
    "2 clients, clocks within the drift, no write-back: exclusion alone",
    { timing: "synchronous", writesBack: false, acknowledgements: 0, promisesFences: false },
    "quick",
  ),
];

function of(title: string, changed: Partial<Rules>, size: Size): Configuration {
  return { title, rules: { ...PROTOCOL, ...changed }, size };
}

export type Mutant = Omit<Configuration, "size">;

/** Each mutant breaks one protocol rule, so the search must find a violation. */
export const MUTANTS: readonly Mutant[] = [
  mutant("a majority has one node too few: order", { majority: 1, acknowledgements: 1 }),
  mutant("a majority has one node too few: exclusion", {
    majority: 1,
    acknowledgements: 1,
    timing: "synchronous",
  }),
  mutant("nodes ignore the proposed token", { ...ONE_ROUND, proposes: "anything" }),
  mutant("a node accepts a token equal to its record", { takes: "equal to its record" }),
  mutant("a node accepts any token, and its record decreases", { takes: "any" }),
  mutant("a node answers with any proposed token, but keeps its record", {
    takes: "any, and keeps its record",
  }),
  mutant("tokens are not written back", { writesBack: false, acknowledgements: 0 }),
  mutant("a grant counts without waiting for acknowledgements", { acknowledgements: 0 }),
  mutant("a grant counts with one acknowledgement less than a majority", { acknowledgements: 1 }),
  mutant("a node accepts a write-back from a try without its vote", { raises: "always" }),
  mutant("a node accepts a write-back below its record", { raises: "from its voter" }),
  mutant("a node drops its record with the vote", { keepsRecord: false }),
  mutant("all tries of a client share an owner", { ownerPerTry: false, timing: "synchronous" }),
  mutant("a withdrawn try can get a late vote", { clients: 1, looksFor: "orphans", forbids: false }),
  mutant("a node without its data votes at once: order", {
    clients: 1,
    losses: 1,
    barsAfterLoss: false,
  }),
  mutant("a node without its data votes at once: exclusion", {
    losses: 1,
    barsAfterLoss: false,
    timing: "synchronous",
  }),
  mutant("a recovering node has a minimum, but does not wait: order", {
    clients: 1,
    losses: 1,
    waits: false,
  }),
  mutant("a recovering node has a minimum, but does not wait: exclusion", {
    losses: 1,
    waits: false,
    timing: "synchronous",
  }),
  mutant("a node with older data accepts write-backs before its admission", {
    losses: 1,
    comesBackWith: "older data",
    raisesWhileBarred: true,
  }),
  mutant("a recovering node waits, but has no minimum token", { clients: 1, losses: 1, minimum: "none" }),
  mutant("the tokens of a recovered node may equal its minimum", {
    clients: 1,
    losses: 1,
    minimum: "reached",
  }),
  mutant("the marks are read before the wait is over", { clients: 1, losses: 1, readsAfterWait: false }),
  mutant("one mark less than a majority is read", { clients: 1, losses: 1, marksAsked: 1 }),
  mutant("a mark only includes tokens that were written back", {
    clients: 1,
    losses: 1,
    mark: "written back",
  }),
  mutant("a mark does not include the node's own minimum", { clients: 1, losses: 2, marksMinimum: false }),
  mutant("a late admission is valid after another loss", { clients: 1, losses: 2, admitsByEpoch: false }),
];

function mutant(title: string, changed: Partial<Rules>): Mutant {
  return { title, rules: { ...PROTOCOL, ...changed } };
}
