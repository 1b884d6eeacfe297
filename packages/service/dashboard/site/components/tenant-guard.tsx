import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useLayoutEffect } from "preact/hooks";
import type { ApiError } from "../api/client.ts";
import { type Session, switchTenant, TENANT_PATTERN } from "../state/session.ts";
import { hrefFor, setViewParams, viewParams } from "../state/url-hash-router.ts";
import { SafeText } from "./untrusted-text.tsx";

/**
 * Shows the page only if the session is in the URL's tenant, because tenants can have locks with the same name. A URL
 * without a tenant refers to the key's own locks.
 */
export function TenantGuard({ session, children }: { session: Session; children: ComponentChildren }) {
  const isOperator = session.me.via === "operator";
  const linkedTenant = viewParams.value.tenant ?? "";
  const tenant = linkedTenant || (isOperator ? "" : session.tenant);
  useLayoutEffect(() => {
    if (linkedTenant !== tenant) setViewParams({ tenant });
  });
  if (tenant === session.tenant) return <>{children}</>;
  if (isOperator && new RegExp(`^(?:${TENANT_PATTERN})?$`).test(tenant))
    return <PendingSwitch tenant={tenant} key={tenant} />;
  return (
    <div class="empty">
      <h1 class="empty-title">
        Your key can't access tenant <SafeText value={tenant} />.
      </h1>
      <p class="muted">
        {isOperator ? "Check the name in the URL" : "Sign out and use a key for that tenant"}, or{" "}
        <a href={hrefFor("#/", session.tenant)}>go to your locks</a>.
      </p>
    </div>
  );
}

function PendingSwitch({ tenant }: { tenant: string }) {
  const errorMessage = useSignal("");
  const trySwitch = () => {
    errorMessage.value = "";
    switchTenant(tenant).catch((error: ApiError) => (errorMessage.value = error.message));
  };
  useLayoutEffect(trySwitch, []);
  const target = tenant === "" ? "the operator's own locks" : `tenant ${tenant}`;
  return (
    <div class="empty" role="status">
      {errorMessage.value === "" ? (
        <p class="muted">Switching to {target}…</p>
      ) : (
        <>
          <h1 class="empty-title">Couldn't switch to {target}.</h1>
          <p class="muted">{errorMessage.value}</p>
          <button type="button" onClick={trySwitch}>
            Try again
          </button>
        </>
      )}
    </div>
  );
}
