import { useSignal } from "@preact/signals";
import { useLayoutEffect } from "preact/hooks";
import type { CreatedKey, KeyInfo } from "../../../protocol/index.ts";
import { now } from "../api/server-clock.ts";
import { CreateKeyDialog, KeyCreatedDialog, RevokeDialog } from "../components/api-key-dialogs.tsx";
import { formatDate, formatDateAndTime, formatDuration, pluralize } from "../components/formatters.ts";
import { Pager, SearchField, usePagination } from "../components/list-controls.tsx";
import { TenantLabel } from "../components/tenant-label.tsx";
import { RelativeTime } from "../components/time-and-lock-labels.tsx";
import { EmptyState, PageTitle, QueryResult, Table } from "../components/ui-primitives.tsx";
import { SafeText } from "../components/untrusted-text.tsx";
import { useQuery } from "../state/poller.ts";
import type { Session } from "../state/session.ts";
import { viewParams } from "../state/url-hash-router.ts";

type DialogState =
  | { readonly type: "create" }
  | { readonly type: "made"; readonly key: CreatedKey }
  | { readonly type: "revoke"; readonly key: KeyInfo };

const PAGE_SIZE = 50;

interface KeyPage {
  readonly keys: readonly KeyInfo[];
  readonly total: number;
  readonly cursor?: string;
}

export function ApiKeysView({ session }: { session: Session }) {
  const dialogState = useSignal<DialogState | null>(null);
  const { contains = "" } = viewParams.value;
  const pagination = usePagination();
  const query = { contains, cursor: pagination.from, limit: PAGE_SIZE };
  const keysQuery = useQuery<KeyPage>(session, "/v1/keys", query, {
    pollIntervalMs: 30_000,
    minIntervalMs: 0,
  });
  // Revoking a page's last key leaves nothing to show there.
  const isPastLastPage = pagination.before > 0 && keysQuery.data.value?.keys.length === 0;
  useLayoutEffect(() => {
    if (isPastLastPage) pagination.goToPreviousPage();
  }, [isPastLastPage]);
  const closeDialog = () => (dialogState.value = null);
  return (
    <>
      <div class="card-head">
        <PageTitle>API keys</PageTitle>
        <button type="button" class="primary" onClick={() => (dialogState.value = { type: "create" })}>
          New key…
        </button>
      </div>
      <search class="filters">
        <SearchField choice="contains" label="Search keys" maxLength={100} />
      </search>
      <QueryResult from={keysQuery}>
        {(data) => (
          <>
            {data.keys.length === 0 ? (
              <EmptyState title={contains === "" ? "No keys yet." : "No matching keys."}>
                Create a key for each app, with only the permissions it needs.
              </EmptyState>
            ) : (
              <KeyTable
                keys={data.keys.toReversed()}
                onRevoke={(key) => (dialogState.value = { type: "revoke", key })}
              />
            )}
            {data.total > 0 && (
              <footer class="table-foot">
                <p class="muted" aria-live="polite">
                  {pluralize(data.total, "key")}, newest first.
                </p>
                <Pager pages={pagination} cursor={data.cursor} />
              </footer>
            )}
          </>
        )}
      </QueryResult>
      {dialogState.value?.type === "create" && (
        <CreateKeyDialog
          session={session}
          onClose={closeDialog}
          onCreated={(key) => {
            dialogState.value = { type: "made", key };
            keysQuery.poke();
          }}
        />
      )}
      {dialogState.value?.type === "made" && (
        <KeyCreatedDialog made={dialogState.value.key} onClose={closeDialog} />
      )}
      {dialogState.value?.type === "revoke" && (
        <RevokeDialog
          session={session}
          apiKey={dialogState.value.key}
          onClose={() => {
            closeDialog();
            // Also after Cancel, because a try that reported an error may have revoked the key.
            keysQuery.poke();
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
            <SafeText value={key.label} />
            <ExpiredFlag expiresAt={key.expiresAt} />
            <TenantLabel tenant={key.tenant} />
            <code class="small muted block">{key.shown}</code>
            <div class="narrow muted small">
              <div>
                Prefixes: <PrefixList prefixes={key.prefixes} />
              </div>
              <div>Limits: {describeLimits(key)}</div>
              <div>
                Last used: <RelativeTime at={key.lastUsedAt} none="never" />
              </div>
            </div>
          </th>
          <td>
            {key.scopes.map((scope) => (
              <span class="kind" key={scope}>
                {scope.replace("locks:", "")}
              </span>
            ))}
          </td>
          <td class="wide actor">
            <PrefixList prefixes={key.prefixes} />
          </td>
          <td class="wide small">{describeLimits(key)}</td>
          <td class="wide small">{formatDate(key.createdAt)}</td>
          <td class="wide small">
            <RelativeTime at={key.lastUsedAt} none="never" />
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

function PrefixList({ prefixes }: Pick<KeyInfo, "prefixes">) {
  if (prefixes.includes("")) return <span class="muted">all</span>;
  return (
    <>
      {prefixes.map((prefix) => (
        <div key={prefix}>
          <SafeText value={prefix} />
        </div>
      ))}
    </>
  );
}

function ExpiredFlag({ expiresAt }: Pick<KeyInfo, "expiresAt">) {
  if (expiresAt === undefined || expiresAt > now.value) return null;
  return (
    <>
      {" "}
      <span class="flag">expired</span>
    </>
  );
}

function describeLimits({ maxTtlMs, rateLimit, expiresAt }: KeyInfo): string {
  const limits = [
    ...(maxTtlMs === undefined ? [] : [`leases up to ${formatDuration(maxTtlMs)}`]),
    ...(rateLimit === undefined
      ? []
      : [`${rateLimit.requests} requests / ${formatDuration(rateLimit.windowMs)}`]),
    ...(expiresAt === undefined ? [] : [`expires ${formatDateAndTime(expiresAt)}`]),
  ];
  return limits.length === 0 ? "none" : limits.join(", ");
}
