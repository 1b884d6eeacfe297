import { candidateOnceKeys, possibleOnceKeys } from "@holdfast/sdk/internal";
import { useSignal } from "@preact/signals";
import { ApiError } from "../api/client.ts";
import { useFormSubmit } from "../components/form-dialog.tsx";
import { SearchField, ToggleGroup } from "../components/list-controls.tsx";
import { OnceKeyList } from "../components/once-key-cards.tsx";
import { EmptyState, PageTitle } from "../components/ui-primitives.tsx";
import { canReadOnceKey } from "../state/load-once-key.ts";
import type { Session } from "../state/session.ts";
import { setViewParams, viewParams } from "../state/url-hash-router.ts";

const SEARCH_MODES = [
  ["Once key", ""],
  ["HTTP request", "request"],
] as const;

export function OnceView({ session }: { session: Session }) {
  const { find: searchMode = "" } = viewParams.value;
  return (
    <>
      <PageTitle>Once</PageTitle>
      <p class="muted">Find out why a webhook or request was skipped, and allow it to run again.</p>
      <div>
        <ToggleGroup
          label="Search by"
          options={SEARCH_MODES}
          value={searchMode}
          onChoose={(mode) => setViewParams({ find: mode })}
        />
      </div>
      {searchMode === "request" ? <SearchByRequest session={session} /> : <SearchByKey session={session} />}
    </>
  );
}

function SearchByKey({ session }: { session: Session }) {
  const { key = "" } = viewParams.value;
  // Pasting often adds spaces, but a key can also contain them, so look up both forms.
  const keys = [...new Set([key, key.trim()].flatMap(candidateOnceKeys))];
  return (
    <>
      <search>
        <SearchField
          choice="key"
          label="Full key, exactly as your application passes it"
          maxLength={512}
          placeholder="payments:evt_1"
        />
      </search>
      {key !== "" && (
        <SearchResults session={session} keys={keys}>
          The key is new, expired, or cleared, so the next call will run. Keys used with isFirst aren't shown.
        </SearchResults>
      )}
    </>
  );
}

/**
 * The form's Caller field may contain a bearer token. The browser hashes the field's value, and never sends the
 * original or puts it in the URL.
 */
function SearchByRequest({ session }: { session: Session }) {
  const keys = useSignal<readonly string[] | null>(null);
  const { errorMessage, submit } = useFormSubmit(async (form) => {
    if (!isSecureContext)
      throw new ApiError(
        0,
        "insecure",
        "This search requires HTTPS or localhost, because the browser can't hash the Caller value otherwise.",
      );
    keys.value = await possibleOnceKeys(String(form.get("caller")), String(form.get("key")).trim());
  });
  return (
    <>
      <form class="once-request" method="dialog" onSubmit={submit} onInput={() => (keys.value = null)}>
        <label>
          <span>Idempotency-Key</span>
          <input name="key" required spellcheck={false} autocomplete="off" />
        </label>
        <label>
          <span>
            Caller <span class="muted">(your scope function's result)</span>
          </span>
          <input name="caller" type="password" required autocomplete="off" />
        </label>
        <button type="submit" class="primary">
          Find
        </button>
      </form>
      <p class="muted small">The Caller value is hashed in your browser and never leaves this tab.</p>
      {errorMessage !== "" && (
        <p class="notice" data-tone="bad" role="alert">
          {errorMessage}
        </p>
      )}
      {keys.value !== null && (
        <SearchResults session={session} keys={keys.value}>
          The caller and key must match the original request exactly. If they do, the next retry will run.
        </SearchResults>
      )}
    </>
  );
}

function SearchResults({
  session,
  keys,
  children,
}: {
  session: Session;
  keys: readonly string[];
  children: string;
}) {
  if (keys.length === 0) return <EmptyState title="This value is too long to be a once key." />;
  if (!keys.some((key) => canReadOnceKey(session, key)))
    return (
      <EmptyState title="Your API key doesn't have permission to view this.">
        Your API key needs a prefix that covers this once key's full name, which starts with "once:".
      </EmptyState>
    );
  return (
    <OnceKeyList session={session} keys={keys}>
      <EmptyState title="Nothing is stored for this key.">{children}</EmptyState>
    </OnceKeyList>
  );
}
