import { batch, type Signal, signal } from "@preact/signals";
import type { Me } from "../../../protocol/index.ts";
import { Api, ApiError, type Credentials } from "../api/client.ts";
import { setViewParams, viewParams } from "./url-hash-router.ts";

// The key is stored only for this tab, until the tab closes.

/** There is no list of tenants, so the operator enters the name. */
export const TENANT_PATTERN = "[a-z0-9](?:[a-z0-9\\-]{0,30}[a-z0-9])?";
const STORAGE_KEY = "holdfast.session";
const MAX_RETRY_DELAY_MS = 10_000;

/** Conditional, because a page that can't use its key can't ask how the service is configured. */
export const API_KEY_OUTAGE_HINT =
  "API keys need the main database. If this service has a quorum and only the main database is down, you can still " +
  "open a lock with the operator key, or with a JWT if the service accepts JWTs.";

export interface Session {
  readonly api: Api;
  readonly me: Me;
  /** The tenant whose locks are shown; "" for the service's own. */
  readonly tenant: string;
  readonly canRead: boolean;
  readonly canAdminister: boolean;
  /** When the JWT expires. Undefined for an API key, whose expiry the page doesn't know. */
  readonly tokenExpiresAt: number | undefined;
}

export const session: Signal<Session | null> = signal(null);
/** Why the last session ended. Empty if the user signed out. */
export const signOutReason: Signal<string> = signal("");
/** Why the stored key can't be verified right now. */
export const outageError: Signal<ApiError | null> = signal(null);

/** @throws ApiError if sign-in fails. */
export async function signIn(credentials: Credentials): Promise<void> {
  if (!/^[\x21-\x7e]+$/.test(credentials.key))
    throw new ApiError(0, "no-key", "Invalid API key. Keys can't contain spaces or special characters.");
  activateSession(credentials, await createSession(credentials), credentials.tenant !== "");
}

const SIGN_IN_ERROR_MESSAGES: Readonly<Record<string, string>> = {
  401: "This API key or token isn't valid for this service. It may be mistyped, expired, or revoked.",
  429: "Too many requests with this key. Wait a moment, then try again.",
  unreachable: "The service isn't responding. Check your connection, then try again.",
};

async function createSession(credentials: Credentials): Promise<Session> {
  const api = new Api(credentials, () => {
    if (session.value?.api === api)
      signOut("Your API key or token has expired or been revoked. Sign in with another one.");
  });
  const me = await api.get<Me>("/v1/me").catch((error: ApiError) => {
    error.message =
      SIGN_IN_ERROR_MESSAGES[error.status] ?? SIGN_IN_ERROR_MESSAGES[error.code] ?? error.message;
    // The operator key needs no lookup, and a JWT, which has dots, can fail like this only because of its issuer.
    if (error.code === "unavailable" && !credentials.key.includes("."))
      error.message += ` ${API_KEY_OUTAGE_HINT}`;
    throw error;
  });
  return {
    api,
    me,
    tenant: me.tenant ?? "",
    canRead: me.scopes.includes("locks:read"),
    canAdminister: me.scopes.includes("locks:admin"),
    tokenExpiresAt: me.via === "jwt" ? readExpiry(credentials.key) : undefined,
  };
}

/** The service has just verified the token, so it's well formed and has an `exp` claim. */
function readExpiry(jwt: string): number {
  const [, payload = ""] = jwt.split(".");
  return JSON.parse(atob(payload.replaceAll("-", "+").replaceAll("_", "/"))).exp * 1000;
}

/** @param shouldUpdateUrl - Whether the session's tenant replaces the one in the URL, which otherwise takes precedence. */
function activateSession(credentials: Credentials, newSession: Session, shouldUpdateUrl: boolean): void {
  sessionStorage.setItem(STORAGE_KEY, JSON.stringify(credentials));
  signOutReason.value = "";
  outageError.value = null;
  batch(() => {
    session.value = newSession;
    if (shouldUpdateUrl) setViewParams({ tenant: newSession.tenant });
  });
}

export function signOut(reason = ""): void {
  sessionStorage.removeItem(STORAGE_KEY);
  signOutReason.value = reason;
  outageError.value = null;
  // The next key may belong to another tenant. Keep the tenant of a link that the user still needs to open.
  const isLeavingTenant = reason === "" && viewParams.value.tenant === session.value?.tenant;
  session.value = null;
  if (isLeavingTenant) setViewParams({ tenant: "" });
}

/**
 * Restores the session after a reload. Discards the saved API key only if the service rejects it, because a key is only
 * shown once and the user may not have a copy.
 */
export async function restoreSession(failureCount = 0): Promise<void> {
  const storedCredentials = sessionStorage.getItem(STORAGE_KEY);
  if (storedCredentials === null) return;
  const credentials = JSON.parse(storedCredentials) as Credentials;
  const areCredentialsCurrent = () => sessionStorage.getItem(STORAGE_KEY) === storedCredentials;
  try {
    const newSession = await createSession(credentials);
    // A URL without a page, such as the API reference's link to the dashboard, resumes the tab's last tenant.
    const shouldResumeTenant = location.hash === "" && credentials.tenant !== "";
    if (areCredentialsCurrent()) activateSession(credentials, newSession, shouldResumeTenant);
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    if (!areCredentialsCurrent()) return;
    if (error.isRejection) return signOut(error.message);
    outageError.value = error;
    const delayMs = error.retryAfterMs ?? Math.min(MAX_RETRY_DELAY_MS, 1000 * 2 ** failureCount);
    setTimeout(() => void restoreSession(failureCount + 1), delayMs);
  }
}

/** @throws ApiError if the switch fails. */
export async function switchTenant(tenant: string): Promise<void> {
  const storedCredentials = sessionStorage.getItem(STORAGE_KEY);
  if (storedCredentials === null) return;
  const credentials = { ...(JSON.parse(storedCredentials) as Credentials), tenant };
  const [oldSession, linkedTenant] = [session.value, viewParams.value.tenant];
  const newSession = await createSession(credentials);
  // A slow response must not undo a sign-out or a later navigation.
  if (session.value === oldSession && viewParams.value.tenant === linkedTenant)
    activateSession(credentials, newSession, true);
}
