import type { AuditEntry } from "../../../protocol/index.ts";
import { AbsoluteTime } from "../components/time-and-lock-labels.tsx";
import { EmptyState, PageTitle, QueryResult, Table } from "../components/ui-primitives.tsx";
import { SafeText } from "../components/untrusted-text.tsx";
import { useQuery } from "../state/poller.ts";
import type { Session } from "../state/session.ts";

export function AuditView({ session }: { session: Session }) {
  const pollOptions = { pollIntervalMs: 30_000, minIntervalMs: 5000 };
  const auditQuery = useQuery<{ entries: AuditEntry[] }>(session, "/v1/audit", { limit: 200 }, pollOptions);
  return (
    <>
      <PageTitle>Audit log</PageTitle>
      <p class="muted">The last 200 admin actions and denied requests, newest first.</p>
      <QueryResult from={auditQuery}>
        {({ entries }) =>
          entries.length === 0 ? (
            <EmptyState title="No entries yet.">
              Created and revoked API keys, force-released locks, cleared once keys, and denied requests
              appear here.
            </EmptyState>
          ) : (
            <Table
              class="events"
              caption="Audit log, newest first"
              columns={["Time", "Action", "Actor", "Target", ["Details", "wide"]]}
            >
              {entries.toReversed().map((entry) => (
                <tr key={entry.id}>
                  <td>
                    <AbsoluteTime at={entry.at} />
                  </td>
                  <td>
                    <span class="event" data-tone={entry.action === "refused" ? "bad" : undefined}>
                      {entry.action.replace("-", " ")}
                    </span>
                    {entry.reason !== undefined && (
                      <span class="narrow muted small">
                        <SafeText value={entry.reason} />
                      </span>
                    )}
                  </td>
                  <td class="actor">
                    <SafeText value={entry.actorLabel ?? entry.actor} />
                  </td>
                  <td class="actor">{entry.target !== undefined && <SafeText value={entry.target} />}</td>
                  <td class="wide">{entry.reason !== undefined && <SafeText value={entry.reason} />}</td>
                </tr>
              ))}
            </Table>
          )
        }
      </QueryResult>
    </>
  );
}
