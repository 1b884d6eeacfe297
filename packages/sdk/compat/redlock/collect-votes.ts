import { hasCode } from "../../core/errors.ts";
import { ResourceLockedError } from "./errors.ts";
import type { Client, ExecutionStats } from "./held-lock.ts";

export interface VoteResult {
  readonly won: boolean;
  /** Errors from the servers that voted against before the outcome was decided. */
  readonly reasons: readonly Error[];
  readonly stats: Promise<ExecutionStats>;
}

export function majoritySize(clients: ReadonlySet<Client>): number {
  return Math.floor(clients.size / 2) + 1;
}

/**
 * Queries all servers concurrently and resolves as soon as the outcome is certain. Slower servers' votes still appear
 * in `stats`.
 */
export function collectVotes(
  clients: ReadonlySet<Client>,
  requestVote: (client: Client) => Promise<void>,
  onRejection: (error: Error) => void,
): Promise<VoteResult> {
  const membershipSize = clients.size;
  const quorumSize = majoritySize(clients);
  const votesFor = new Set<Client>();
  const votesAgainst = new Map<Client, Error>();
  const recordRejection = (client: Client, caughtError: Error) => {
    const isBusy = hasCode(caughtError, "timeout");
    const error = isBusy ? new ResourceLockedError(caughtError.message, { cause: caughtError }) : caughtError;
    votesAgainst.set(client, error);
    onRejection(error);
  };
  return new Promise((resolveVote) => {
    const stats = new Promise<ExecutionStats>((resolveStats) => {
      const tallyVotes = () => {
        const won = votesFor.size >= quorumSize;
        if (won || votesAgainst.size > membershipSize - quorumSize)
          resolveVote({ won, reasons: [...votesAgainst.values()], stats });
        if (votesFor.size + votesAgainst.size === membershipSize)
          resolveStats({ membershipSize, quorumSize, votesFor, votesAgainst });
      };
      for (const client of clients)
        requestVote(client)
          .then(
            () => void votesFor.add(client),
            (error) => recordRejection(client, error),
          )
          .then(tallyVotes);
    });
  });
}
