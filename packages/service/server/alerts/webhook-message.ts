import { chunk } from "../array-helpers.ts";
import type { AlertWebhook } from "../options/alerts.ts";
import { createSignatureHeader } from "./webhook-signatures.ts";

const JSON_HEADERS = { "content-type": "application/json" };

interface AlertSummary {
  readonly text: string;
  readonly url: string;
}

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

/**
 * Slack rejects messages with more than 50 blocks. The first `MAX_LINKED_ALERTS` alerts take two blocks each, for the
 * text and a link. The other alerts share the remaining blocks.
 */
const MAX_SLACK_BLOCKS = 50;
const MAX_LINKED_ALERTS = 15;
const MAX_SECTION_LENGTH = 3000;

/** Lock names are user input, so they're either escaped or placed where Slack ignores markup. */
function toSlackMessage(alerts: readonly AlertSummary[]): object {
  const escapeMarkup = (text: string) =>
    text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;");
  const toSectionBlock = (text: string) => ({
    type: "section",
    text: { type: "plain_text", text: text.slice(0, MAX_SECTION_LENGTH).toWellFormed(), emoji: false },
  });
  const toDashboardLink = (url: string) =>
    `<${escapeMarkup(url).replaceAll("|", "%7C")}|Open in the dashboard>`;
  const unlinkedTexts = alerts.slice(MAX_LINKED_ALERTS).map(({ text }) => text);
  return {
    text: alerts.map(({ text }) => escapeMarkup(text)).join("\n"),
    blocks: [
      ...alerts
        .slice(0, MAX_LINKED_ALERTS)
        .flatMap(({ text, url }) => [
          toSectionBlock(text),
          { type: "context", elements: [{ type: "mrkdwn", text: toDashboardLink(url) }] },
        ]),
      ...chunk(
        unlinkedTexts,
        Math.max(1, Math.ceil(unlinkedTexts.length / (MAX_SLACK_BLOCKS - 2 * MAX_LINKED_ALERTS))),
      ).map((lines) =>
        toSectionBlock(lines.map((line) => line.slice(0, MAX_SECTION_LENGTH / lines.length - 1)).join("\n")),
      ),
    ],
  };
}
