import { notify } from "@holdfast/sdk/internal";
import { attemptHash } from "../digest.ts";
import { awaitReply, readStored } from "../instance/database.ts";
import { forTenant, type TenantContext } from "../instance/tenant.ts";
import type { AlertsOptions, AlertWebhook } from "../options/alerts.ts";
import { isInside } from "../options/private-addresses.ts";
import { describeFetchError, describeResponse } from "../outbound-errors.ts";
import { type Changes, findChanges, NOTHING, type Reported } from "./changes.ts";
import { messageFor } from "./message.ts";
import type { Check } from "./state.ts";

/** Database requests needed to send alerts and store the plans. */
export const SEND_REQUESTS = 4;
/**
 * How long an instance has to send the alerts it claimed. If it crashes, another instance sends them after this time.
 */
const CLAIMED_MS = 30_000;
const REPORTED_MS = 30 * 86_400_000;
const TIMEOUT_MS = 10_000;
/** Once a message has this many alerts, the remaining tenants wait for the next message. */
const FULL_MESSAGE = 100;

type Sent = Pick<Changes, "alerts" | "resolved">;

/** A tenant's check, and the key that stores what one webhook was sent about that tenant. */
interface Subject {
  readonly check: Check;
  readonly key: string;
}

export function reportTrouble({ onEvent, tenant }: TenantContext, reason: string): void {
  notify(onEvent, { type: "trouble", at: Date.now(), during: "alerting", reason, tenant });
}

/** Sends each webhook one message with its new changes. Returns the tenants that still have unsent changes. */
export async function sendChanges(
  own: TenantContext,
  alerts: AlertsOptions,
  checks: readonly Check[],
): Promise<Set<string | undefined>> {
  if (checks.length === 0) return new Set();
  const ids = await Promise.all(
    alerts.webhooks.map(async ({ url }) => (await attemptHash(url)).slice(0, 12)),
  );
  const left = alerts.webhooks.map((webhook, i) => {
    const subjects = checks.map((check) => ({
      check,
      key: `${forTenant(own, check.tenant).keys.alerts}:${ids[i]}`,
    }));
    return sendTo(own, alerts, webhook, subjects);
  });
  return new Set((await Promise.all(left)).flat().map(({ check }) => check.tenant));
}

/**
 * Claims each subject first, so only one instance sends that subject's alerts. Returns the subjects that still have
 * unsent changes.
 */
async function sendTo(
  own: TenantContext,
  alerts: AlertsOptions,
  webhook: AlertWebhook,
  subjects: readonly Subject[],
) {
  const { redis } = own.db;
  const compare = ({ check }: Subject, text: unknown) =>
    findChanges({ ...NOTHING, ...readStored<Reported>(text) }, check, alerts);
  const stored = await awaitReply(redis.mget<unknown[]>(...subjects.map(({ key }) => key)));
  const left = new Set<Subject>();
  const chosen: Subject[] = [];
  let count = 0;
  for (const [i, subject] of subjects.entries()) {
    const changes = compare(subject, stored[i]);
    if (changes.reported || changes.isPostponed) left.add(subject);
    if (changes.reported && count < FULL_MESSAGE) chosen.push(subject);
    count += countChanges(changes);
  }

  const claims = chosen.map(async (subject) => {
    const claiming = redis
      .pipeline()
      .set(`${subject.key}:claim`, "1", { nx: true, px: CLAIMED_MS })
      .get(subject.key);
    const [claim, text] = await awaitReply(claiming.exec<[string | null, string | null]>());
    // Compare again, since another instance may have just sent these.
    return claim === null ? [] : [{ subject, ...compare(subject, text) }];
  });
  const claimed = (await Promise.all(claims)).flat();
  if (claimed.length === 0) return [...left];

  const message = {
    alerts: claimed.flatMap((one) => one.alerts),
    resolved: claimed.flatMap((one) => one.resolved),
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
    reportTrouble(own, `Webhook ${alerts.webhooks.indexOf(webhook) + 1} ${failure}.`);
  const sent = failure === undefined ? claimed : [];
  const done = redis.pipeline();
  for (const { subject, reported, isPostponed } of sent) {
    if (reported) done.set(subject.key, JSON.stringify(reported), { px: REPORTED_MS });
    if (!isPostponed) left.delete(subject);
  }
  await awaitReply(done.del(...claimed.map(({ subject }) => `${subject.key}:claim`)).exec());
  return [...left];
}

function countChanges({ alerts, resolved }: Sent): number {
  return alerts.length + resolved.length;
}

/** Returns the reason if the webhook didn't accept the message. */
async function post({ allowInside = false, resolve }: AlertsOptions, webhook: AlertWebhook, changes: Sent) {
  const { hostname } = new URL(webhook.url);
  if (!allowInside && resolve && (await resolve(hostname)).some(isInside))
    return "resolves to a private network address; set allowInside to allow it";
  const sent = [...changes.alerts, ...changes.resolved.map(({ id }) => ({ id: `${id} resolved` }))];
  const id = await attemptHash(sent.map((alert) => alert.id).join("\n"));
  const { headers, body } = await messageFor(webhook, changes, id, Date.now());
  const answer = await fetch(webhook.url, {
    method: "POST",
    headers,
    body,
    // Don't follow redirects, which could lead to any address.
    redirect: "manual",
    signal: AbortSignal.timeout(TIMEOUT_MS),
  });
  if (!answer.ok) return `returned ${await describeResponse(answer)}`;
  await answer.body?.cancel();
  return undefined;
}
