import type { AlertWebhook } from "../options/alerts.ts";
import { type AlertSummary, toSlackMessage } from "./slack-message.ts";
import { createSignatureHeader } from "./webhook-signatures.ts";

const JSON_HEADERS = { "content-type": "application/json" };

/** @param messageId - Identical for identical alerts, so receivers can detect duplicates. */
export async function buildWebhookMessage(
  { kind = "signed", secret = "" }: AlertWebhook,
  {
    alerts,
    resolved,
  }: { readonly alerts: readonly AlertSummary[]; readonly resolved: readonly AlertSummary[] },
  messageId: string,
  now: number,
): Promise<{ headers: Record<string, string>; body: string }> {
  if (kind === "slack")
    return { headers: JSON_HEADERS, body: JSON.stringify(toSlackMessage([...alerts, ...resolved])) };
  const body = JSON.stringify({
    type: "holdfast.alerts",
    timestamp: new Date(now).toISOString(),
    data: { alerts, resolved },
  });
  const timestamp = String(Math.floor(now / 1000));
  const headers = {
    "webhook-id": messageId,
    "webhook-timestamp": timestamp,
    "webhook-signature": await createSignatureHeader(secret, `${messageId}.${timestamp}.${body}`),
  };
  return { headers: { ...JSON_HEADERS, ...headers }, body };
}
