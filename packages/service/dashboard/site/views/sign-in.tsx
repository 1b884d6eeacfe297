import { useFormSubmit } from "../components/form-dialog.tsx";
import icon from "../icon.svg";
import { signIn, signOutReason, TENANT_PATTERN } from "../state/session.ts";

export function SignInView() {
  const { errorMessage, busy, submit } = useFormSubmit((form) =>
    signIn({ key: String(form.get("key")).trim(), tenant: String(form.get("tenant")).trim() }),
  );
  const errorText = errorMessage || signOutReason.value;
  return (
    <main class="sign-in">
      <form class="card" onSubmit={submit}>
        <div class="brand">
          <img src={icon} alt="" width="32" height="32" />
          Holdfast
        </div>
        <h1>Sign in</h1>
        <label>
          <span>API key</span>
          <input
            name="key"
            type="password"
            required
            autocomplete="off"
            spellcheck={false}
            autofocus
            aria-invalid={errorMessage !== ""}
            aria-describedby="sign-in-said"
          />
        </label>
        <details>
          <summary>Use another tenant</summary>
          <label>
            <span>
              Tenant <span class="muted">(operator key only)</span>
            </span>
            <input name="tenant" pattern={TENANT_PATTERN} autocomplete="off" spellcheck={false} />
          </label>
        </details>
        <p id="sign-in-said" class={errorText === "" ? "unseen" : "notice"} data-tone="bad" role="alert">
          {errorText}
        </p>
        <button type="submit" class="primary" disabled={busy}>
          {busy ? "Signing in…" : "Sign in"}
        </button>
        <p class="muted small">
          A key with <code>locks:read</code> can read locks, and one with <code>locks:admin</code> can also
          force-release locks and manage keys. Your key is stored only in this tab, until you sign out or
          close the tab.
        </p>
        <p class="small">
          <a href="./docs">API reference</a>
        </p>
      </form>
    </main>
  );
}
