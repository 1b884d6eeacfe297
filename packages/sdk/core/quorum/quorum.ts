import { type Background, createBackground } from "../background.ts";
import type { Instant } from "../clock.ts";
import type { StoreCommands } from "../commands/lock-commands.ts";
import { lockCommands } from "../commands/lock-scripts.ts";
import { randomToken } from "../commands/target.ts";
import type { Emit } from "../events.ts";
import type { Store } from "../store/store.ts";
import { parseOptions, type QuorumOptions, type QuorumSettings } from "./options.ts";

/** A node, and what its latest answer has shown. */
export interface QuorumNode {
  readonly label: string;
  readonly store: Store;
  /** How long it took, in milliseconds; missing if there was none. */
  latencyMs?: number | undefined;
  /** This node's own clock showed `serverNow` at some moment after `sentAt`. */
  seen?: { readonly sentAt: Instant; readonly serverNow: number };
}

/** What earlier tries of a waiting attempt have shown. */
export interface EarlierTries {
  /** The node to ask before the others, in the next `left` tries. */
  readonly first: QuorumNode | undefined;
  left: number;
  /** How many tries in a row have split the votes, so that no attempt got a majority. */
  readonly splits: number;
}

/** The nodes and settings of a quorum, and what this process has learned of them. */
export interface Quorum extends Omit<QuorumSettings, "waitUntil"> {
  readonly nodes: readonly QuorumNode[];
  readonly majority: number;
  /** By the id of the attempt. */
  readonly waiting: Map<string, EarlierTries>;
  /** Creates the name of the next try: 8 characters, as in `vote.lua`. A node knows by the last 4 which try is later. */
  readonly tryName: () => string;
  /** Creates a name for the next membership epoch, in case one begins. */
  readonly epochName: () => string;
  readonly background: Background;
}

/** @throws HoldfastError `invalid-argument` for nodes or options that cannot work. */
export function createQuorum(caller: string, stores: readonly Store[], options: QuorumOptions): Quorum {
  const { waitUntil, ...settings } = parseOptions(caller, stores, options);
  const { clock, nodes } = settings;
  // Random, since another process may repeat the same attempt. Created on first use: a Worker has no random numbers
  // outside of requests.
  let random: string | undefined;
  let tries = 0;
  let epochs = 0;
  return {
    ...settings,
    majority: Math.floor(nodes.length / 2) + 1,
    waiting: new Map(),
    tryName() {
      random ??= randomToken(clock);
      tries = (tries + 1) % 36 ** 4;
      return random.slice(0, 4) + tries.toString(36).padStart(4, "0");
    },
    epochName() {
      random ??= randomToken(clock);
      return `${random}.${++epochs}`;
    },
    background: createBackground(caller, waitUntil),
  };
}

/** A quorum as one client uses it, for the names of one namespace. */
export interface QuorumClient extends Quorum {
  readonly namespace: string;
  /** The key of each node's membership. */
  readonly memberKey: string;
  /** The commands that a node has like any other store. */
  readonly commandsFor: (node: QuorumNode) => StoreCommands;
}

export function createQuorumClient(quorum: Quorum, namespace: string, emit: Emit): QuorumClient {
  const commands = new Map(
    quorum.nodes.map((node) => [node, lockCommands(node.store, namespace, emit)] as const),
  );
  return {
    ...quorum,
    namespace,
    memberKey: `${quorum.membership ?? namespace}:member`,
    commandsFor: (node) => commands.get(node) as StoreCommands,
  };
}

/** The part of a remaining time that can be relied on with the configured drift. Leases allow for 1 % themselves. */
export function deductDrift({ driftFactor }: Quorum, ms: number): number {
  return Math.floor((ms * (1 - driftFactor)) / 0.99);
}
