import { inParts } from "../arrays.ts";
import type { AlertWebhook } from "../options/alerts.ts";
import { signatures } from "./signatures.ts";

const JSON_TYPE = { "content-type": "application/json" };

interface Sent {
  readonly text: string;
  readonly url: string;
}

/** @param id - Identical for identical alerts, so receivers can detect duplicates. */
export async function messageFor(
  { kind = "signed", secret = "" }: AlertWebhook,
  { alerts, resolved }: { readonly alerts: readonly Sent[]; readonly resolved: readonly Sent[] },
  id: string,
  now: number,
): Promise<{ headers: Record<string, string>; body: string }> {
  if (kind === "slack")
    return { headers: JSON_TYPE, body: JSON.stringify(forSlack([...alerts, ...resolved])) };
  const body = JSON.stringify({
    type: "holdfast.alerts",
    timestamp: new Date(now).toISOString(),
    data: { alerts, resolved },
  });
  const timestamp = String(Math.floor(now / 1000));
  const headers = {
    "webhook-id": id,
    "webhook-timestamp": timestamp,
    "webhook-signature": await signatures(secret, `${id}.${timestamp}.${body}`),
  };
  return { headers: { ...JSON_TYPE, ...headers }, body };
}

/**
 * Slack rejects messages with more than 50 blocks. The first `MAX_LINKED` alerts take two blocks each, for the text and
 * a link. The other alerts share the remaining blocks.
 */
const MAX_BLOCKS = 50;
const MAX_LINKED = 15;
const MAX_SECTION_LENGTH = 3000;

/** Lock names are user input, so they're either escaped or placed where Slack ignores markup. */
function forSlack(alerts: readonly Sent[]): object {
  const escaped = (text: string) =>
    text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;");
  const section = (text: string) => ({
    type: "section",
    text: { type: "plain_text", text: text.slice(0, MAX_SECTION_LENGTH).toWellFormed(), emoji: false },
  });
  const link = (url: string) => `<${escaped(url).replaceAll("|", "%7C")}|Open in the dashboard>`;
  const others = alerts.slice(MAX_LINKED).map(({ text }) => text);
  return {
    text: alerts.map(({ text }) => escaped(text)).join("\n"),
    blocks: [
      ...alerts
        .slice(0, MAX_LINKED)
        .flatMap(({ text, url }) => [
          section(text),
          { type: "context", elements: [{ type: "mrkdwn", text: link(url) }] },
        ]),
      ...inParts(others, Math.max(1, Math.ceil(others.length / (MAX_BLOCKS - 2 * MAX_LINKED)))).map((lines) =>
        section(lines.map((line) => line.slice(0, MAX_SECTION_LENGTH / lines.length - 1)).join("\n")),
      ),
    ],
  };
}
