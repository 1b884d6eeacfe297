import { expect, test } from "vitest";
import { buildWebhookMessage } from "./webhook-message.ts";

/** Checks the size limits, and returns the message's text and its blocks as JSON. */
async function render(texts: string[], path = ""): Promise<string[]> {
  const alerts = texts.map((text) => ({ text, url: `https://locks.example.com/#/jobs/${path}` }));
  const { body } = await buildWebhookMessage({ url: "", kind: "slack" }, { alerts, resolved: [] }, "id", 0);
  const { text, blocks } = JSON.parse(body);
  expect(text.length).toBeLessThanOrEqual(2000);
  expect(text.isWellFormed()).toBe(true);
  expect(JSON.stringify(blocks).length).toBeLessThan(12_000);
  expect(blocks.length).toBeLessThanOrEqual(50);
  return [text, JSON.stringify(blocks)];
}

test.each([
  ["errors", "e", ""],
  ["errors that need escaping", '<"', ""],
  ["errors with emoji", "🔥", ""],
  ["errors and links", "e", "a".repeat(2000)],
])("a Slack message fits and names every job, despite long %s", async (_, filler, path) => {
  const starts = Array.from({ length: 15 }, (_, i) => `The job report-${i} has failed`);
  const short = "The job backup has failed (disk full).";
  for (const part of await render([...starts.map((start) => start + filler.repeat(1000)), short], path))
    for (const expected of [...starts, short]) expect(part).toContain(expected);
});

test("a Slack message counts the alerts that don't fit", async () => {
  for (const part of await render(Array(500).fill("The job backup has failed (disk full)."))) {
    const omittedCount = Number(/and (\d+) more/.exec(part)?.[1]);
    expect(part.match(/disk full/g)).toHaveLength(500 - omittedCount);
  }
});
