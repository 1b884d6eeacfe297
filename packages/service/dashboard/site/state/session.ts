import { type Signal, signal } from "@preact/signals";
import type { Me } from "../../../protocol/index.ts";
import { Api, ApiError, type Credentials } from "../api/client.ts";

/** The key is stored only for this tab, until the tab closes. */

/** There is no list of tenants, so the operator enters the name. */
export const TENANT_PATTERN = "[a-z0-9](?:[a-z0-9\\-]{0,30}[a-z0-9])?";
const STORED = "holdfast.session";
const LAST_RETRY_MS = 10_000;

export interface Session {
  readonly api: Api;
  readonly me: Me;
  /** The tenant whose locks are shown; "" for the key's own. */
  readonly tenant: string;
  readonly mayRead: boolean;
  readonly mayAdminister: boolean;
}

export const session: Signal<Session | null> = signal(null);
/** Why the last session ended. Empty if the user signed out. */
export const endedBecause: Signal<string> = signal("");
/** Why the stored key can't be verified right now. */
export const outage: Signal<ApiError | null> = signal(null);

/** @throws ApiError if sign-in fails. */
export async function signIn(credentials: Credentials): Promise<void> {
  if (!/^[\x21-\x7e]+$/.test(credentials.key))
    throw new ApiError(0, "no-key", "Invalid API key. Keys can't contain spaces or special characters.");
  begin(credentials, await open(credentials));
}

const ADVICE: Readonly<Record<string, string>> = {
  401: "This API key isn't valid for this service. It may be mistyped, expired, or revoked.",
  429: "Too many requests with this key. Wait a moment, then try again.",
  unreachable: "The service isn't responding. Check your connection, then try again.",
};

async function open(credentials: Credentials): Promise<Session> {
  const api = new Api(credentials, () => {
    if (session.value?.api === api)
      signOut("Your API key has expired or been revoked. Sign in with another key.");
  });
  const me = await api.get<Me>("/v1/me").catch((error: ApiError) => {
    error.message = ADVICE[error.status] ?? ADVICE[error.code] ?? error.message;
    throw error;
  });
  return {
    api,
    me,
    tenant: credentials.tenant,
    mayRead: me.scopes.includes("locks:read"),
    mayAdminister: me.scopes.includes("locks:admin"),
  };
}

function begin(credentials: Credentials, opened: Session): void {
  sessionStorage.setItem(STORED, JSON.stringify(credentials));
  endedBecause.value = "";
  outage.value = null;
  session.value = opened;
}

export function signOut(because = ""): void {
  sessionStorage.removeItem(STORED);
  endedBecause.value = because;
  outage.value = null;
  session.value = null;
}

/**
 * Restores the session after a reload. Discards the saved API key only if the service rejects it, because a key is only
 * shown once and the user may not have a copy.
 */
export async function resume(failures = 0): Promise<void> {
  const stored = sessionStorage.getItem(STORED);
  if (stored === null) return;
  const credentials = JSON.parse(stored) as Credentials;
  const isMeant = () => sessionStorage.getItem(STORED) === stored;
  try {
    const opened = await open(credentials);
    if (isMeant()) begin(credentials, opened);
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    if (!isMeant()) return;
    if (error.isRefusal) return signOut(error.message);
    outage.value = error;
    const pauseMs = error.retryAfterMs ?? Math.min(LAST_RETRY_MS, 1000 * 2 ** failures);
    setTimeout(() => void resume(failures + 1), pauseMs);
  }
}

/** @throws ApiError if the switch fails. */
export async function chooseTenant(tenant: string): Promise<void> {
  const stored = sessionStorage.getItem(STORED);
  if (stored === null) return;
  await signIn({ ...(JSON.parse(stored) as Credentials), tenant });
}
