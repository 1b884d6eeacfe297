import { chunk } from "@holdfast/sdk/internal";

// A rejected message is sent again along with any newer alerts, so one that's too large would block them all.

export interface AlertSummary {
  readonly text: string;
  readonly url: string;
}

/** The limit of Discord's Slack-compatible endpoint. */
const MAX_TEXT_LENGTH = 2000;
const MAX_BLOCKS_JSON_LENGTH = 12_000;
/**
 * Slack rejects messages with more than 50 blocks. The first `MAX_LINKED_ALERTS` alerts take two blocks each, for the
 * text and a link. The other alerts share the remaining blocks.
 */
const MAX_SLACK_BLOCKS = 50;
const MAX_LINKED_ALERTS = 15;
const MAX_SECTION_LENGTH = 3000;
/** Enough for a typical tenant and name, which come first. */
const MIN_ALERT_LENGTH = 50;
/** A link can't be truncated, so it's dropped if it exceeds the limit for an alert's text by this much. */
const EXTRA_URL_LENGTH = 250;

/** Lock names are user input, so they're either escaped or placed where Slack ignores markup. */
export function toSlackMessage(alerts: readonly AlertSummary[]): object {
  return {
    text: renderToFit(alerts, toText, (text) => text.length <= MAX_TEXT_LENGTH),
    blocks: renderToFit(alerts, toBlocks, (blocks) => JSON.stringify(blocks).length < MAX_BLOCKS_JSON_LENGTH),
  };
}

/** Truncates the longest alerts until the result fits. If that isn't enough, replaces the last ones with a count. */
function renderToFit<T>(
  alerts: readonly AlertSummary[],
  render: (alerts: readonly AlertSummary[]) => T,
  fits: (result: T) => boolean,
): T {
  let maxLength = MAX_SECTION_LENGTH;
  let count = alerts.length;
  for (;;) {
    const shownAlerts = alerts.slice(0, count).map(({ text, url }) => ({
      text: truncate(text, maxLength),
      url: url.length > maxLength + EXTRA_URL_LENGTH ? "" : url,
    }));
    if (count < alerts.length)
      shownAlerts.push({ text: `…and ${alerts.length - count} more. See the dashboard.`, url: "" });
    const result = render(shownAlerts);
    if (fits(result)) return result;
    if (maxLength > MIN_ALERT_LENGTH) maxLength = Math.max(MIN_ALERT_LENGTH, Math.floor(maxLength * 0.8));
    else count = Math.floor(count * 0.95);
  }
}

function toText(alerts: readonly AlertSummary[]): string {
  return alerts.map(({ text }) => escapeMarkup(text)).join("\n");
}

function toBlocks(alerts: readonly AlertSummary[]): object[] {
  const unlinkedTexts = alerts.slice(MAX_LINKED_ALERTS).map(({ text }) => text);
  const linesPerBlock = Math.ceil(unlinkedTexts.length / (MAX_SLACK_BLOCKS - 2 * MAX_LINKED_ALERTS));
  return [
    ...alerts
      .slice(0, MAX_LINKED_ALERTS)
      .flatMap(({ text, url }) => [toSectionBlock(text), ...(url === "" ? [] : [toLinkBlock(url)])]),
    ...chunk(unlinkedTexts, Math.max(1, linesPerBlock)).map((lines) =>
      toSectionBlock(lines.map((line) => truncate(line, MAX_SECTION_LENGTH / lines.length - 1)).join("\n")),
    ),
  ];
}

function toSectionBlock(text: string): object {
  return { type: "section", text: { type: "plain_text", text, emoji: false } };
}

function toLinkBlock(url: string): object {
  const text = `<${escapeMarkup(url).replaceAll("|", "%7C")}|Open in the dashboard>`;
  return { type: "context", elements: [{ type: "mrkdwn", text }] };
}

function escapeMarkup(text: string): string {
  return text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;");
}

function truncate(text: string, maxLength: number): string {
  return text.length > maxLength ? `${text.slice(0, maxLength - 1).toWellFormed()}…` : text;
}
