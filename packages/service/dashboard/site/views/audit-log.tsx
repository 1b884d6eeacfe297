import type { AuditEntry } from "../../../protocol/index.ts";
import { ToggleGroup } from "../components/list-controls.tsx";
import { AbsoluteTime } from "../components/time-and-lock-labels.tsx";
import { EmptyState, PageTitle, QueryResult, Table } from "../components/ui-primitives.tsx";
import { SafeText } from "../components/untrusted-text.tsx";
import { useQuery } from "../state/poller.ts";
import type { Session } from "../state/session.ts";
import { setViewParams, viewParams } from "../state/url-hash-router.ts";

/** The lists are separate, because a client that keeps retrying would push every action off a shared one. */
const KIND_OPTIONS = [
  ["Admin actions", ""],
  ["Denied requests", "refusals"],
] as const;

export function AuditView({ session }: { session: Session }) {
  const pollOptions = { pollIntervalMs: 30_000, minIntervalMs: 5000 };
  const showsRefusals = viewParams.value.kind === "refusals";
  const query = { kind: showsRefusals ? "refusals" : "actions", limit: 200 };
  const auditQuery = useQuery<{ entries: AuditEntry[] }>(session, "/v1/audit", query, pollOptions);
  return (
    <>
      <PageTitle>Audit log</PageTitle>
      <div>
        <ToggleGroup
          label="Show"
          options={KIND_OPTIONS}
          value={showsRefusals ? "refusals" : ""}
          onChoose={(kind) => setViewParams({ kind })}
        />
      </div>
      <p class="muted">
        The last 200 {showsRefusals ? "denied requests" : "admin actions"}, newest first.
        {session.me.via === "operator" &&
          session.tenant === "" &&
          " Each tenant has its own log, which includes changes to its keys. To read it, choose Operator and switch to that tenant."}
      </p>
      <QueryResult from={auditQuery}>
        {({ entries }) =>
          entries.length === 0 ? (
            <EmptyState title="No entries in this log yet.">
              {showsRefusals
                ? "Requests with an invalid key or a missing permission appear here."
                : "Created and revoked API keys, force-released locks, and cleared once keys appear here."}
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
                    {entry.actorLabel !== undefined && (
                      <span class="block muted small">
                        <SafeText value={entry.actor} />
                      </span>
                    )}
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
