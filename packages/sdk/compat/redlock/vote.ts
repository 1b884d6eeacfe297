import { hasCode } from "../../core/errors.ts";
import { ResourceLockedError } from "./errors.ts";
import type { Client, ExecutionStats } from "./holding.ts";

export interface Vote {
  readonly won: boolean;
  /** The errors of the servers that had voted against it when the result was decided. */
  readonly reasons: readonly Error[];
  readonly stats: Promise<ExecutionStats>;
}

export function countMajority(clients: ReadonlySet<Client>): number {
  return Math.floor(clients.size / 2) + 1;
}

/**
 * Asks all servers at once. Resolves as soon as no further vote can change the result, so it does not wait for slow
 * servers. Their votes still appear in `stats`.
 */
export function collectVotes(
  clients: ReadonlySet<Client>,
  request: (client: Client) => Promise<void>,
  onRefusal: (error: Error) => void,
): Promise<Vote> {
  const membershipSize = clients.size;
  const quorumSize = countMajority(clients);
  const votesFor = new Set<Client>();
  const votesAgainst = new Map<Client, Error>();
  const refused = (client: Client, thrown: Error) => {
    const isBusy = hasCode(thrown, "timeout");
    const error = isBusy ? new ResourceLockedError(thrown.message, { cause: thrown }) : thrown;
    votesAgainst.set(client, error);
    onRefusal(error);
  };
  return new Promise((decide) => {
    const stats = new Promise<ExecutionStats>((all) => {
      const count = () => {
        const won = votesFor.size >= quorumSize;
        if (won || votesAgainst.size > membershipSize - quorumSize)
          decide({ won, reasons: [...votesAgainst.values()], stats });
        if (votesFor.size + votesAgainst.size === membershipSize)
          all({ membershipSize, quorumSize, votesFor, votesAgainst });
      };
      for (const client of clients)
        request(client)
          .then(
            () => void votesFor.add(client),
            (error) => refused(client, error),
          )
          .then(count);
    });
  });
}
