// Search settings and protocol rules. See docs/maintainers/quorum-tokens.md for the terminology.

/** Three is the smallest cluster in which two majorities can share only one node. */
export const NODE_COUNT = 3;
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
  includesAllSteps: boolean;
  /** Whether to track a past grant (to compare tokens) or a withdrawn try (to find orphaned votes). */
  searchTarget: "fences" | "orphans";

  /**
   * The token that clients propose. With "anything", clocks are arbitrary and a node that rejects a proposal picks its
   * own token, so a vote can carry any token the node's record allows. With "the greatest", the client's clock is ahead
   * of every earlier token, so nodes accept its proposal.
   */
  proposedToken: "anything" | "the greatest";
  /**
   * Which proposals a node accepts. The protocol requires one above the node's record. Mutants also accept an equal
   * proposal or any proposal, and either overwrite the record or keep a higher record while voting with the proposal.
   */
  acceptedProposals: "above its record" | "equal to its record" | "any" | "any, and keeps its record";
  /** Whether an uncontended grant must succeed without a write-back. */
  guaranteesOneRound: boolean;
  majority: number;
  /** Whether the highest token is written back to the nodes. */
  writesBack: boolean;
  /** Whether token order is checked. */
  guaranteesFenceOrder: boolean;
  /** How many nodes must have the token before the grant is valid. */
  requiredAcks: number;
  /**
   * When a node accepts a write-back. Its "voter" is the try holding its vote, and "unless greater" rejects tokens
   * below the node's record.
   */
  acceptsWriteBack: "from its voter, unless greater" | "from its voter" | "always";
  /** Each try has its own owner, so a late withdrawal can't affect the next try. */
  ownerPerTry: boolean;
  /** A node tracks withdrawn tries and rejects their late requests. */
  rejectsWithdrawnTries: boolean;
  /** A node keeps its record after dropping a vote. */
  keepsRecord: boolean;
  /** A node that lost its data can't vote until it's readmitted. */
  blocksVotingAfterLoss: boolean;
  dataAfterLoss: "nothing" | "older data";
  /** A node that lost its data accepts write-backs before readmission. */
  acceptsWriteBackWhileBarred: boolean;
  /** Readmission waits until no try from before the loss can become valid. */
  waitsBeforeReadmission: boolean;
  /** Other nodes' marks are read only after the readmission wait. */
  readsAfterWait: boolean;
  /** Number of marks read for readmission. */
  requiredMarks: number;
  /** Whether a readmitted node's tokens must exceed the marks, may equal them, or are unrestricted. */
  minimum: "passed" | "reached" | "none";
  /** Whether a node's mark is the highest token it ever had or the highest one written back. */
  mark: "every fence" | "written back";
  /** A node's mark includes its own minimum token. */
  markIncludesMinimum: boolean;
  /** A readmission applies to one data loss and is ignored if it arrives after the next. */
  admitsByEpoch: boolean;
}

export const PROTOCOL: Rules = {
  clients: 2,
  losses: 0,
  timing: "asynchronous",
  includesAllSteps: false,
  searchTarget: "fences",
  proposedToken: "anything",
  acceptedProposals: "above its record",
  guaranteesOneRound: false,
  majority: MAJORITY,
  writesBack: true,
  guaranteesFenceOrder: true,
  requiredAcks: MAJORITY,
  acceptsWriteBack: "from its voter, unless greater",
  ownerPerTry: true,
  rejectsWithdrawnTries: true,
  keepsRecord: true,
  blocksVotingAfterLoss: true,
  dataAfterLoss: "nothing",
  acceptsWriteBackWhileBarred: false,
  waitsBeforeReadmission: true,
  readsAfterWait: true,
  requiredMarks: MAJORITY,
  minimum: "passed",
  mark: "every fence",
  markIncludesMinimum: true,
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
  includesAllSteps: true,
  proposedToken: "the greatest",
  guaranteesOneRound: true,
};

/** The unmodified protocol, with unlimited tries, messages, and duplicates. */
export const CONFIGURATIONS: readonly Configuration[] = [
  configuration("1 client at a time, every step", { clients: 1, includesAllSteps: true }, "quick"),
  configuration(
    "1 client at a time, every step, a node loses its data",
    { clients: 1, includesAllSteps: true, losses: 1 },
    "full",
  ),
  configuration("1 client at a time, nodes lose their data twice", { clients: 1, losses: 2 }, "quick"),
  configuration("1 client at a time, its clock ahead of every token: one round", ONE_ROUND, "quick"),
  configuration("2 clients", { clients: 2 }, "quick"),
  configuration("2 clients, a node loses its data", { clients: 2, losses: 1 }, "full"),
  configuration("2 clients, every step", { clients: 2, includesAllSteps: true }, "long"),
  configuration(
    "the same, it comes back with older data",
    { losses: 1, dataAfterLoss: "older data" },
    "long",
  ),
  configuration("2 clients, orphaned votes", { clients: 2, searchTarget: "orphans" }, "full"),
  configuration("2 clients, clocks within the drift", { timing: "synchronous", clients: 2 }, "quick"),
  configuration(
    "2 clients, clocks within the drift, every step",
    { timing: "synchronous", includesAllSteps: true },
    "full",
  ),
  configuration(
    "2 clients, clocks within the drift, a node loses its data",
    { timing: "synchronous", losses: 1 },
    "full",
  ),
  configuration(
    "the same, it comes back with older data and accepts write-backs",
    { timing: "synchronous", losses: 1, dataAfterLoss: "older data", acceptsWriteBackWhileBarred: true },
    "full",
  ),
  configuration("3 clients, clocks within the drift", { timing: "synchronous", clients: 3 }, "full"),
  configuration(
    "2 clients, clocks within the drift, no write-back: exclusion alone",
    { timing: "synchronous", writesBack: false, requiredAcks: 0, guaranteesFenceOrder: false },
    "quick",
  ),
];

function configuration(title: string, overrides: Partial<Rules>, size: Size): Configuration {
  return { title, rules: { ...PROTOCOL, ...overrides }, size };
}

export type Mutant = Omit<Configuration, "size">;

/** Each mutant breaks one protocol rule, so the search must find a violation. */
export const MUTANTS: readonly Mutant[] = [
  mutant("a majority has one node too few: order", { majority: 1, requiredAcks: 1 }),
  mutant("a majority has one node too few: exclusion", {
    majority: 1,
    requiredAcks: 1,
    timing: "synchronous",
  }),
  mutant("nodes ignore the proposed token", { ...ONE_ROUND, proposedToken: "anything" }),
  mutant("a node accepts a token equal to its record", { acceptedProposals: "equal to its record" }),
  mutant("a node accepts any token, and its record decreases", { acceptedProposals: "any" }),
  mutant("a node answers with any proposed token, but keeps its record", {
    acceptedProposals: "any, and keeps its record",
  }),
  mutant("tokens are not written back", { writesBack: false, requiredAcks: 0 }),
  mutant("a grant counts without waiting for acknowledgements", { requiredAcks: 0 }),
  mutant("a grant counts with one acknowledgement less than a majority", { requiredAcks: 1 }),
  mutant("a node accepts a write-back from a try without its vote", { acceptsWriteBack: "always" }),
  mutant("a node accepts a write-back below its record", { acceptsWriteBack: "from its voter" }),
  mutant("a node drops its record with the vote", { keepsRecord: false }),
  mutant("all tries of a client share an owner", { ownerPerTry: false, timing: "synchronous" }),
  mutant("a withdrawn try can get a late vote", {
    clients: 1,
    searchTarget: "orphans",
    rejectsWithdrawnTries: false,
  }),
  mutant("a node without its data votes at once: order", {
    clients: 1,
    losses: 1,
    blocksVotingAfterLoss: false,
  }),
  mutant("a node without its data votes at once: exclusion", {
    losses: 1,
    blocksVotingAfterLoss: false,
    timing: "synchronous",
  }),
  mutant("a recovering node has a minimum, but does not wait: order", {
    clients: 1,
    losses: 1,
    waitsBeforeReadmission: false,
  }),
  mutant("a recovering node has a minimum, but does not wait: exclusion", {
    losses: 1,
    waitsBeforeReadmission: false,
    timing: "synchronous",
  }),
  mutant("a node with older data accepts write-backs before its admission", {
    losses: 1,
    dataAfterLoss: "older data",
    acceptsWriteBackWhileBarred: true,
  }),
  mutant("a recovering node waits, but has no minimum token", { clients: 1, losses: 1, minimum: "none" }),
  mutant("the tokens of a recovered node may equal its minimum", {
    clients: 1,
    losses: 1,
    minimum: "reached",
  }),
  mutant("the marks are read before the wait is over", { clients: 1, losses: 1, readsAfterWait: false }),
  mutant("one mark less than a majority is read", { clients: 1, losses: 1, requiredMarks: 1 }),
  mutant("a mark only includes tokens that were written back", {
    clients: 1,
    losses: 1,
    mark: "written back",
  }),
  mutant("a mark does not include the node's own minimum", {
    clients: 1,
    losses: 2,
    markIncludesMinimum: false,
  }),
  mutant("a late admission is valid after another loss", { clients: 1, losses: 2, admitsByEpoch: false }),
];

function mutant(title: string, overrides: Partial<Rules>): Mutant {
  return { title, rules: { ...PROTOCOL, ...overrides } };
}
