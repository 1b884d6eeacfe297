import type { AuditEntry } from "../../../protocol/index.ts";
import { Text } from "../components/text.tsx";
import { At } from "../components/values.tsx";
import { Empty, Loaded, Table, Title } from "../components/view.tsx";
import { useAnswer } from "../state/refresher.ts";
import type { Session } from "../state/session.ts";

export function AuditView({ session }: { session: Session }) {
  const pace = { everyMs: 30_000, gapMs: 5000 };
  const audit = useAnswer<{ entries: AuditEntry[] }>(session, "/v1/audit", { limit: 200 }, pace);
  return (
    <>
      <Title>Audit log</Title>
      <p class="muted">The last 200 admin actions and denied requests, newest first.</p>
      <Loaded from={audit}>
        {({ entries }) =>
          entries.length === 0 ? (
            <Empty title="No entries yet.">
              Created and revoked API keys, force-released locks, cleared once keys, and denied requests
              appear here.
            </Empty>
          ) : (
            <Table
              class="events"
              caption="Audit log, newest first"
              columns={["Time", "Action", "Actor", "Target", ["Reason", "wide"]]}
            >
              {entries.toReversed().map((entry) => (
                <tr key={entry.id}>
                  <td>
                    <At at={entry.at} />
                  </td>
                  <td>
                    <span class="event" data-tone={entry.action === "refused" ? "bad" : undefined}>
                      {entry.action.replace("-", " ")}
                    </span>
                    {entry.reason !== undefined && (
                      <span class="narrow muted small">
                        <Text value={entry.reason} />
                      </span>
                    )}
                  </td>
                  <td class="actor">
                    <Text value={entry.actorLabel ?? entry.actor} />
                  </td>
                  <td class="actor">{entry.target !== undefined && <Text value={entry.target} />}</td>
                  <td class="wide">{entry.reason !== undefined && <Text value={entry.reason} />}</td>
                </tr>
              ))}
            </Table>
          )
        }
      </Loaded>
    </>
  );
}
