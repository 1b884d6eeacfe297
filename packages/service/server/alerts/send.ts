import { notify } from "@holdfast/sdk/internal";
import { attemptHash } from "../digest.ts";
import { awaitReply, readStored } from "../instance/database.ts";
import { forTenant, type TenantContext } from "../instance/tenant.ts";
import type { AlertsOptions, AlertWebhook } from "../options/alerts.ts";
import { isPrivateHost } from "../options/private-addresses.ts";
import { describeFetchError, describeResponse } from "../outbound-errors.ts";
import { type Changes, EMPTY_REPORTED_STATE, findChanges, type ReportedState } from "./changes.ts";
import { buildWebhookMessage } from "./message.ts";
import type { CheckResult } from "./state.ts";

/** Database requests needed to send alerts and store the plans. */
export const SEND_REQUESTS = 4;
/**
 * How long an instance has to send the alerts it claimed. If it crashes, another instance sends them after this time.
 */
const CLAIM_TTL_MS = 30_000;
const REPORTED_STATE_TTL_MS = 30 * 86_400_000;
const TIMEOUT_MS = 10_000;
/** Once a message has this many alerts, the remaining tenants wait for the next message. */
const FULL_MESSAGE_ALERT_COUNT = 100;

type MessageAlerts = Pick<Changes, "alerts" | "resolved">;

/** A tenant's check, and the key that stores what one webhook was sent about that tenant. */
interface Subject {
  readonly check: CheckResult;
  readonly key: string;
}

export function reportAlertError({ onEvent, tenant }: TenantContext, reason: string): void {
  notify(onEvent, { type: "trouble", at: Date.now(), during: "alerting", reason, tenant });
}

/** Sends each webhook one message with its new changes. Returns the tenants that still have unsent changes. */
export async function sendChanges(
  operatorContext: TenantContext,
  alerts: AlertsOptions,
  checks: readonly CheckResult[],
): Promise<Set<string | undefined>> {
  if (checks.length === 0) return new Set();
  const ids = await Promise.all(
    alerts.webhooks.map(async ({ url }) => (await attemptHash(url)).slice(0, 12)),
  );
  const unsent = alerts.webhooks.map((webhook, i) => {
    const subjects = checks.map((check) => ({
      check,
      key: `${forTenant(operatorContext, check.tenant).keys.alerts}:${ids[i]}`,
    }));
    return sendToWebhook(operatorContext, alerts, webhook, subjects);
  });
  return new Set((await Promise.all(unsent)).flat().map(({ check }) => check.tenant));
}

/**
 * Claims each subject first, so only one instance sends that subject's alerts. Returns the subjects that still have
 * unsent changes.
 */
async function sendToWebhook(
  operatorContext: TenantContext,
  alerts: AlertsOptions,
  webhook: AlertWebhook,
  subjects: readonly Subject[],
) {
  const { redis } = operatorContext.db;
  const compare = ({ check }: Subject, text: unknown) =>
    findChanges({ ...EMPTY_REPORTED_STATE, ...readStored<ReportedState>(text) }, check, alerts);
  const stored = await awaitReply(redis.mget<unknown[]>(...subjects.map(({ key }) => key)));
  const unsent = new Set<Subject>();
  const toClaim: Subject[] = [];
  let count = 0;
  for (const [i, subject] of subjects.entries()) {
    const changes = compare(subject, stored[i]);
    if (changes.reported || changes.isPostponed) unsent.add(subject);
    if (changes.reported && count < FULL_MESSAGE_ALERT_COUNT) toClaim.push(subject);
    count += countChanges(changes);
  }

  const claims = toClaim.map(async (subject) => {
    const claimPipeline = redis
      .pipeline()
      .set(`${subject.key}:claim`, "1", { nx: true, px: CLAIM_TTL_MS })
      .get(subject.key);
    const [claim, text] = await awaitReply(claimPipeline.exec<[string | null, string | null]>());
    // Compare again, since another instance may have just sent these.
    return claim === null ? [] : [{ subject, ...compare(subject, text) }];
  });
  const claimed = (await Promise.all(claims)).flat();
  if (claimed.length === 0) return [...unsent];

  const message = {
    alerts: claimed.flatMap((changes) => changes.alerts),
    resolved: claimed.flatMap((changes) => changes.resolved),
  };
  const failure =
    countChanges(message) === 0
      ? undefined
      : await post(alerts, webhook, message).catch(
          (error: Error) =>
            `did not respond (${error.name}): ${describeFetchError(error, webhook.url, webhook.secret)}`,
        );
  // Webhook URLs are secret, so identify the webhook by number.
  if (failure !== undefined)
    reportAlertError(operatorContext, `Webhook ${alerts.webhooks.indexOf(webhook) + 1} ${failure}.`);
  const sent = failure === undefined ? claimed : [];
  const pipeline = redis.pipeline();
  for (const { subject, reported, isPostponed } of sent) {
    if (reported) pipeline.set(subject.key, JSON.stringify(reported), { px: REPORTED_STATE_TTL_MS });
    if (!isPostponed) unsent.delete(subject);
  }
  await awaitReply(pipeline.del(...claimed.map(({ subject }) => `${subject.key}:claim`)).exec());
  return [...unsent];
}

function countChanges({ alerts, resolved }: MessageAlerts): number {
  return alerts.length + resolved.length;
}

/** Returns the reason if the webhook didn't accept the message. */
async function post(
  { allowInside = false, resolve }: AlertsOptions,
  webhook: AlertWebhook,
  changes: MessageAlerts,
) {
  const { hostname } = new URL(webhook.url);
  if (!allowInside && resolve && (await resolve(hostname)).some(isPrivateHost))
    return "resolves to a private network address; set allowInside to allow it";
  const sent = [...changes.alerts, ...changes.resolved.map(({ id }) => ({ id: `${id} resolved` }))];
  const id = await attemptHash(sent.map((alert) => alert.id).join("\n"));
  const { headers, body } = await buildWebhookMessage(webhook, changes, id, Date.now());
  const response = await fetch(webhook.url, {
    method: "POST",
    headers,
    body,
    // Don't follow redirects, which could lead to any address.
    redirect: "manual",
    signal: AbortSignal.timeout(TIMEOUT_MS),
  });
  if (!response.ok) return `returned ${await describeResponse(response)}`;
  await response.body?.cancel();
  return undefined;
}
