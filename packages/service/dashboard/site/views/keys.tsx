import { useSignal } from "@preact/signals";
import type { CreatedKey, KeyInfo } from "../../../protocol/index.ts";
import { Pager, Search, usePages } from "../components/fields.tsx";
import { day, duration, plural } from "../components/format.ts";
import { CreateKeyDialog, NewKeyDialog, RevokeDialog } from "../components/key-dialogs.tsx";
import { Text } from "../components/text.tsx";
import { FromNow } from "../components/values.tsx";
import { Empty, Loaded, Table, Title } from "../components/view.tsx";
import { useAnswer } from "../state/refresher.ts";
import { choices } from "../state/route.ts";
import type { Session } from "../state/session.ts";

type Open =
  | { readonly is: "create" }
  | { readonly is: "made"; readonly key: CreatedKey }
  | { readonly is: "revoke"; readonly key: KeyInfo };

const ROWS = 50;

interface KeyPage {
  readonly keys: readonly KeyInfo[];
  readonly total: number;
  readonly cursor?: string;
}

export function KeysView({ session }: { session: Session }) {
  const open = useSignal<Open | null>(null);
  const { contains = "" } = choices.value;
  const pages = usePages(contains);
  const query = { contains, cursor: pages.from, limit: ROWS };
  const keys = useAnswer<KeyPage>(session, "/v1/keys", query, { everyMs: 30_000, gapMs: 0 });
  const close = () => (open.value = null);
  return (
    <>
      <div class="card-head">
        <Title>API keys</Title>
        <button type="button" class="primary" onClick={() => (open.value = { is: "create" })}>
          New key…
        </button>
      </div>
      <search class="filters">
        <Search choice="contains" label="Search keys" most={100} />
      </search>
      <Loaded from={keys}>
        {(data) => (
          <>
            {data.keys.length === 0 ? (
              <Empty title={contains === "" ? "No keys yet." : "No matching keys."}>
                Create a key for each app, with only the permissions it needs.
              </Empty>
            ) : (
              <KeyTable
                keys={data.keys.toReversed()}
                onRevoke={(key) => (open.value = { is: "revoke", key })}
              />
            )}
            {data.total > 0 && (
              <footer class="table-foot">
                <p class="muted" aria-live="polite">
                  {plural(data.total, "key")}, newest first.
                </p>
                <Pager pages={pages} cursor={data.cursor} />
              </footer>
            )}
          </>
        )}
      </Loaded>
      {open.value?.is === "create" && (
        <CreateKeyDialog
          session={session}
          onClose={close}
          onMade={(key) => {
            open.value = { is: "made", key };
            keys.poke();
          }}
        />
      )}
      {open.value?.is === "made" && <NewKeyDialog made={open.value.key} onClose={close} />}
      {open.value?.is === "revoke" && (
        <RevokeDialog
          session={session}
          revoked={open.value.key}
          onClose={close}
          onRevoked={() => {
            close();
            keys.poke();
          }}
        />
      )}
    </>
  );
}

function KeyTable({ keys, onRevoke }: { keys: readonly KeyInfo[]; onRevoke: (key: KeyInfo) => void }) {
  return (
    <Table
      class="events"
      caption="API keys"
      columns={[
        "Key",
        "Scopes",
        ["Prefixes", "wide"],
        ["Limits", "wide"],
        ["Created", "wide"],
        ["Last used", "wide"],
        <th scope="col" key="revoke">
          <span class="unseen">Revoke</span>
        </th>,
      ]}
    >
      {keys.map((key) => (
        <tr key={key.id}>
          <th scope="row">
            <Text value={key.label} />
            <code class="small muted block">{key.shown}</code>
            <span class="narrow muted small">
              <FromNow at={key.lastUsedAt} none="never" />
            </span>
          </th>
          <td>
            {key.scopes.map((scope) => (
              <span class="kind" key={scope}>
                {scope.replace("locks:", "")}
              </span>
            ))}
          </td>
          <td class="wide actor">
            {key.prefixes.map((prefix) => (
              <div key={prefix}>
                {prefix === "" ? <span class="muted">all</span> : <Text value={prefix} />}
              </div>
            ))}
          </td>
          <td class="wide small">{describeLimits(key)}</td>
          <td class="wide small">{day(key.createdAt)}</td>
          <td class="wide small">
            <FromNow at={key.lastUsedAt} none="never" />
          </td>
          <td class="number">
            <button
              type="button"
              class="danger"
              onClick={() => onRevoke(key)}
              aria-label={`Revoke ${key.shown}`}
            >
              Revoke…
            </button>
          </td>
        </tr>
      ))}
    </Table>
  );
}

function describeLimits({ maxTtlMs, rateLimit, expiresAt }: KeyInfo): string {
  const limits = [
    ...(maxTtlMs === undefined ? [] : [`leases up to ${duration(maxTtlMs)}`]),
    ...(rateLimit === undefined ? [] : [`${rateLimit.requests} requests / ${duration(rateLimit.windowMs)}`]),
    ...(expiresAt === undefined ? [] : [`expires ${day(expiresAt)}`]),
  ];
  return limits.length === 0 ? "none" : limits.join(", ");
}
