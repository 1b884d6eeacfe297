// A chat bot that acknowledges a webhook immediately, and then replies to each message once, one at a time per thread.
// Answer handshakes, such as Slack's URL verification, before you call it, because they have no ID.

import type { Locks } from "holdfast";
import type { Once } from "holdfast/once";

/**
 * For Slack, build `id` from `event.channel` and `event.ts`, because duplicates might not share an `event_id`. A
 * mention's `message` and `app_mention` events share that ID, so first discard the events that you ignore.
 */
export interface Message {
  /** The bot and workspace that got the message. Without it, two bots on one route would skip each other's messages. */
  account: string;
  id: string;
  /** For Slack, `event.thread_ts ?? event.ts`. */
  thread: string;
}

/** Sends the reply and returns the parsed response body, because Slack's errors have status 200. Throws if it fails. */
type Reply = (message: Message) => Promise<unknown>;

// A message is dropped if earlier replies in its thread take longer than this. Leave time for the work within your
// platform's time limit. A Cloudflare Worker gets only 30 seconds after responding, so use a queue there instead.
const waitMs = 240_000;
const keepForMs = 31 * 86_400_000;

export function createBot(once: Once, locks: Locks, reply: Reply) {
  async function replyOnce(message: Message) {
    const { account, id, thread } = message;
    if (!account || !id || !thread) throw new Error("The message has no account, no id, or no thread.");
    const work = async () => {
      const { ok, error, status } = Object(await reply(message));
      if (ok === false || error)
        throw new Error(`Failed to send the reply: ${error?.message ?? error ?? status}`);
    };
    const workOnce = () => once(`chat:${account}:${id}`, work, { waitMs, keepForMs });
    await locks.request(`thread:${account}:${thread}`, { waitMs }, workOnce);
  }

  /**
   * The sender won't retry after this response, so a failure loses the message. To prevent that, use
   * `createInbox(table, bot.replyOnce)` from inbox.ts instead.
   *
   * @param waitUntil - Your platform's `waitUntil`, or `after` from `next/server`.
   */
  function answerFirst(message: Message, waitUntil: (work: Promise<unknown>) => void) {
    waitUntil(replyOnce(message).catch(console.error));
    return new Response("Received.");
  }

  return { replyOnce, answerFirst };
}
