import type { HistoryBody } from "../../../protocol/index.ts";
import { now } from "../api/clock.ts";
import { useQuery } from "../state/refresher.ts";
import { linkTo } from "../state/route.ts";
import type { Session } from "../state/session.ts";
import { buildSpans, findStart, type Span } from "../state/spans.ts";
import { formatDuration } from "./format.ts";
import { EmptyState, ErrorNotice, Table } from "./primitives.tsx";
import { SafeText } from "./text.tsx";
import { AbsoluteTime } from "./values.tsx";

const POLL_OPTIONS = { everyMs: 30_000, minIntervalMs: 2000 };
const MAX_EVENTS = 500;

export function HolderHistory({ session, holder }: { session: Session; holder: string }) {
  const history = useQuery<HistoryBody>(session, "/v1/history", { holder, limit: MAX_EVENTS }, POLL_OPTIONS);
  const byName = Map.groupBy(history.data.value?.events ?? [], ({ name }) => name);
  const holds = [...byName].flatMap(([name, events]) =>
    buildSpans(events, null).flatMap((span) => (span.heldFrom === undefined ? [] : [{ name, span }])),
  );
  holds.sort((a, b) => findStart(b.span) - findStart(a.span));
  return (
    <section class="card" aria-labelledby="held-by">
      <h2 id="held-by">
        Locks that <SafeText value={holder} title={false} /> has held
      </h2>
      <ErrorNotice error={history.error.value} />
      {holds.length === 0 ? (
        history.data.value !== null && <EmptyState title="No locks found in the available history." />
      ) : (
        <Table class="events" columns={["Acquired", "Lock", ["Held", "number"], "Outcome"]}>
          {holds.map(({ name, span }) => (
            <Row name={name} span={span} key={`${name} ${span.hash}`} />
          ))}
        </Table>
      )}
    </section>
  );
}

function Row({ name, span }: { name: string; span: Span }) {
  const { heldFrom = 0, endedAt, ending } = span;
  return (
    <tr>
      <td>
        <AbsoluteTime at={heldFrom} />
      </td>
      <td>
        <a {...linkTo("locks", name)}>
          <SafeText value={name} />
        </a>
      </td>
      <td class="number">{formatDuration((endedAt ?? now.value) - heldFrom)}</td>
      <td>
        <span class="event" data-tone={ending === undefined || ending === "released" ? undefined : "bad"}>
          {endedAt === undefined ? "not recorded" : ending}
        </span>
      </td>
    </tr>
  );
}
