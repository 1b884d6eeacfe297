import { parseUrl } from "@holdfast/sdk/internal";
import { decodeBase64 } from "hono/utils/encode";
import { misconfigured } from "../problem-response.ts";
import { isPrivateHost } from "./private-addresses.ts";

/** Configures which problems trigger alerts and where they're sent. Requests can't change these deployment settings. */
export interface AlertsOptions {
  /**
   * Where alerts are sent. A failed delivery is logged as `trouble` and retried a minute later. While the database is
   * full or read-only, every delivery fails, even if the webhook is reachable.
   */
  readonly webhooks: readonly AlertWebhook[];
  /** The dashboard's URL, such as `https://locks.example.com`, for links in alerts. */
  readonly dashboardUrl: string;
  /**
   * Alerts when a lock is held this long, in ms, and resolves when no holder exceeds it. Leader election locks trigger
   * alerts only on a quorum. Range: 1 minute to 30 days. Default: 1 hour. `false` disables it.
   *
   * For a shared lock, the oldest holder counts. The service inspects each tenant's 50 locks with the most holders, and
   * up to 100 holders per lock. If there are more, it reports the result as incomplete.
   */
  readonly heldMs?: number | false;
  /**
   * Alerts when a lock's first live waiter has waited this long, in ms, and resolves when the wait drops below half of
   * it. It ignores leader elections, and doesn't work on a quorum. Default: 5 minutes. `false` disables it.
   */
  readonly waitedMs?: number | false;
  /**
   * Alerts on expired or lost leases and force-released locks. Requires the history. These alerts never resolve, and
   * are dropped if they can't be delivered within 30 minutes. Default: true.
   */
  readonly losses?: boolean;
  /**
   * Alerts when a job was due, hasn't succeeded, and isn't running, or when a run with no `lockAtMostForMs` has taken
   * over an hour. Resolves in the same way as `failed`. Default: true.
   */
  readonly overdue?: boolean;
  /**
   * Alerts when a job has failed or crashed since its last success, and resolves when it has succeeded and has no new
   * problem. A crash counts until a run that started later succeeds. With `overlap: "allow"`, only crashes in the job's
   * latest 200 runs count. Default: true.
   */
  readonly failed?: boolean;
  /** Allows webhooks on private networks or without TLS. Default: false. */
  readonly allowInside?: boolean;
  /**
   * Resolves a host's IP addresses, if the platform supports it, so hosts with private addresses are also rejected. By
   * default, only hostnames are checked. `holdfast serve` sets this for you.
   */
  readonly resolve?: (host: string) => Promise<readonly string[]>;
}

/** An endpoint that receives alerts. */
export interface AlertWebhook {
  readonly url: string;
  /**
   * `slack` posts to a Slack-compatible incoming webhook. `signed` posts JSON signed according to Standard Webhooks.
   * Default: `signed`.
   *
   * In that JSON, `data.alerts` lists new problems, and `data.resolved` lists resolved ones under their original `id`.
   * A retry with the same contents has the same `webhook-id`.
   */
  readonly kind?: "slack" | "signed";
  /**
   * The secret for `signed`: `whsec_` followed by 24 to 64 random bytes in base64, per Standard Webhooks. Any other
   * string of at least 24 characters also works. If a receiver always decodes secrets, give it that string in base64.
   * To generate one, run `echo "whsec_$(openssl rand -base64 32)"`.
   */
  readonly secret?: string;
}

const OPTION_LABEL = "alerts (HOLDFAST_ALERTS)";
const MIN_THRESHOLD_MS = 60_000;
const MAX_THRESHOLD_MS = 30 * 86_400_000;
const KNOWN_SETTINGS = [
  "webhooks",
  "dashboardUrl",
  "heldMs",
  "waitedMs",
  "losses",
  "overdue",
  "failed",
  "allowInside",
  "resolve",
];

/** @throws Problem `misconfigured`. The message omits webhook URLs because they're secret. */
export function checkAlertsOptions(alerts: AlertsOptions | undefined): void {
  if (alerts === undefined) return;
  const unknownSetting = Object.keys(alerts).find((name) => !KNOWN_SETTINGS.includes(name));
  if (unknownSetting !== undefined)
    throw misconfigured(`${OPTION_LABEL} has an unknown setting: ${JSON.stringify(unknownSetting)}.`);
  const { webhooks, dashboardUrl, allowInside = false } = alerts;
  if (!Array.isArray(webhooks) || webhooks.length === 0 || webhooks.length > 10)
    throw misconfigured(`${OPTION_LABEL}: webhooks must be a list of 1 to 10 entries.`);
  if (!/^https?:$/.test(parseUrl(dashboardUrl)?.protocol ?? ""))
    throw misconfigured(
      `${OPTION_LABEL}: dashboardUrl must be the dashboard's URL, such as https://locks.example.com.`,
    );
  for (const name of ["heldMs", "waitedMs"] as const) {
    const thresholdMs = alerts[name] ?? MIN_THRESHOLD_MS;
    if (
      thresholdMs !== false &&
      !(Number.isInteger(thresholdMs) && thresholdMs >= MIN_THRESHOLD_MS && thresholdMs <= MAX_THRESHOLD_MS)
    )
      throw misconfigured(
        `${OPTION_LABEL}: ${name} must be an integer from ${MIN_THRESHOLD_MS} to ${MAX_THRESHOLD_MS}, or false.`,
      );
  }
  for (const [i, webhook] of webhooks.entries()) {
    const problem = findWebhookProblem(webhook, allowInside);
    if (problem !== undefined) throw misconfigured(`${OPTION_LABEL}: webhook ${i + 1} ${problem}.`);
  }
}

function findWebhookProblem({ url: urlText, kind = "signed", secret }: AlertWebhook, allowInside: boolean) {
  const url = parseUrl(urlText);
  if (url === undefined || !/^https?:$/.test(url.protocol)) return "must have an https URL";
  if (url.username !== "" || url.password !== "") return "must not have a username or password in its URL";
  if (!allowInside && isPrivateHost(url.hostname))
    return "has a private network address; set allowInside to allow it";
  if (!allowInside && url.protocol !== "https:") return "must have an https URL";
  if (kind !== "slack" && kind !== "signed") return 'must have kind set to "slack" or "signed"';
  if (kind === "signed" && (secret ?? "").length < 24) return "needs a secret of at least 24 characters";
  if (kind === "signed" && signingKeys(secret ?? "").length === 0)
    return "has an invalid secret: the part after whsec_ must be base64";
  return undefined;
}

const SECRET_PREFIX = "whsec_";

/**
 * Returns a secret's HMAC keys. A secret without the `whsec_` prefix can have two, because receivers differ: some
 * use its raw bytes, and Standard Webhooks libraries always decode it as base64.
 */
export function signingKeys(secret: string): Uint8Array<ArrayBuffer>[] {
  const base64Secret = secret.startsWith(SECRET_PREFIX) ? secret.slice(SECRET_PREFIX.length) : secret;
  const decodedKeys = fromBase64(base64Secret);
  return secret.startsWith(SECRET_PREFIX) ? decodedKeys : [new TextEncoder().encode(secret), ...decodedKeys];
}

function fromBase64(text: string): Uint8Array<ArrayBuffer>[] {
  try {
    return [decodeBase64(text)];
  } catch {
    return [];
  }
}
