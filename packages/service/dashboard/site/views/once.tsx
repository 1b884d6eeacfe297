import { keysMeantBy, possibleOnceKeys } from "@holdfast/sdk/internal";
import { useSignal } from "@preact/signals";
import { ApiError } from "../api/client.ts";
import { useSending } from "../parts/dialog.tsx";
import { Choice, Search } from "../parts/fields.tsx";
import { OnceKeys } from "../parts/once-keys.tsx";
import { Empty, Title } from "../parts/view.tsx";
import { mayReadKey } from "../state/once.ts";
import { choices, choose } from "../state/route.ts";
import type { Session } from "../state/session.ts";

const WAYS = [
  ["A key of once", ""],
  ["A request", "request"],
] as const;

export function OnceView({ session }: { session: Session }) {
  const { find = "" } = choices.value;
  return (
    <>
      <Title>Once</Title>
      <p class="muted">Find out why a webhook or a request was skipped, and let it run again.</p>
      <div>
        <Choice label="What to find" options={WAYS} value={find} onChoose={(way) => choose({ find: way })} />
      </div>
      {find === "request" ? <ByRequest session={session} /> : <ByKey session={session} />}
    </>
  );
}

function ByKey({ session }: { session: Session }) {
  const { key = "" } = choices.value;
  return (
    <>
      <search>
        <Search
          choice="key"
          label="The whole key, as your application wrote it"
          most={512}
          placeholder="payments:evt_1"
        />
      </search>
      {key !== "" && (
        <Found session={session} keys={keysMeantBy(key)}>
          It is new, has expired or was forgotten, so its next call runs. Keys of isFirst are not shown.
        </Found>
      )}
    </>
  );
}

/** The caller field may contain a bearer token, so it's hashed locally and never sent or put in the URL. */
function ByRequest({ session }: { session: Session }) {
  const keys = useSignal<readonly string[] | null>(null);
  const { wrong, submit } = useSending(async (form) => {
    if (!isSecureContext)
      throw new ApiError(
        0,
        "insecure",
        "The browser hashes a caller only on a page with https, or on localhost.",
      );
    keys.value = await possibleOnceKeys(String(form.get("caller")), String(form.get("key")));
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
            Caller <span class="muted">(the whole Authorization header, or what scope returns)</span>
          </span>
          <input name="caller" type="password" required autocomplete="off" />
        </label>
        <button type="submit" class="primary">
          Find
        </button>
      </form>
      <p class="muted small">The caller does not leave this tab.</p>
      {wrong !== "" && (
        <p class="notice" data-tone="bad" role="alert">
          {wrong}
        </p>
      )}
      {keys.value !== null && (
        <Found session={session} keys={keys.value}>
          The caller and the key must be exactly those of the request. If they are, its next try runs.
        </Found>
      )}
    </>
  );
}

function Found({ session, keys, children }: { session: Session; keys: readonly string[]; children: string }) {
  if (keys.length === 0) return <Empty title="This is too long for a key of once." />;
  if (!keys.some((key) => mayReadKey(session, key)))
    return (
      <Empty title="Your key may not see this.">
        It needs a prefix that allows once: followed by the key.
      </Empty>
    );
  return (
    <OnceKeys session={session} keys={keys}>
      <Empty title="Nothing is remembered for this key.">{children}</Empty>
    </OnceKeys>
  );
}
