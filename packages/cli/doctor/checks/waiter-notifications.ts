import {
  type Check,
  type CheckContext,
  type Finding,
  problemFinding,
  serverErrorFinding,
  successFinding,
} from "../checks-and-findings.ts";
import { evalScript, unwrapReply } from "../database-client.ts";
import { rejectOnAbort } from "../run-checks.ts";

/** Publishes from a script, as a release does. Returns the subscriber count. */
const PUBLISH_SCRIPT = "return redis.call('PUBLISH', ARGV[1], ARGV[2])";

const POLLING_NOTICE = "Without notifications, waiters poll, which is slower and uses more requests.";

/** Uses the same format as waiters' channels. */
function testChannelName({ namespace, name }: Pick<CheckContext, "namespace" | "name">): string {
  return `${namespace}:wake:${name("wake")}`;
}

const MESSAGE_COUNT = 5;
const DELIVERY_TIMEOUT_MS = 2000;

/** Checks whether waiters are notified, and how quickly. */
export const notificationsCheck: Check = {
  id: "wake-ups",
  isolated: true,
  optional: true,
  async run(context) {
    const { subscribe } = await context.newStore();
    const channel = testChannelName(context);
    const keys = [context.key("unused")];
    let onMessage = (_message: string) => {};
    const subscriptionController = new AbortController();
    const signal = AbortSignal.any([subscriptionController.signal, context.signal]);
    try {
      await subscribe?.(channel, (message) => onMessage(message), signal);
    } catch {
      context.signal.throwIfAborted();
      return await diagnoseSubscribeFailure(context, channel);
    }

    const deliveryDelaysMs: number[] = [];
    let hasSubscriberCount = true;
    try {
      for (let i = 0; i < MESSAGE_COUNT; i++) {
        const text = `message ${i}`;
        const sentAt = performance.now();
        const deliveryDelay = new Promise<number>((resolve) => {
          onMessage = (message) => message === text && resolve(performance.now() - sentAt);
        });
        const subscriberCount = unwrapReply(await evalScript(context, PUBLISH_SCRIPT, keys, [channel, text]));
        hasSubscriberCount &&= Number(subscriberCount) > 0;
        const timeoutSignal = AbortSignal.timeout(DELIVERY_TIMEOUT_MS);
        deliveryDelaysMs.push(
          await Promise.race([
            deliveryDelay,
            rejectOnAbort(AbortSignal.any([timeoutSignal, context.signal])),
          ]),
        );
      }
    } catch (error) {
      context.signal.throwIfAborted();
      if (!(error instanceof DOMException)) throw error;
      return problemFinding(
        "warning",
        `the stream opened, but a message didn't arrive (${deliveryDelaysMs.length + 1} sent, ${deliveryDelaysMs.length} received)`,
        "Waiters poll instead. Check for a proxy that buffers event streams.",
      );
    } finally {
      subscriptionController.abort();
    }
    const delayMs = Number((deliveryDelaysMs.sort((a, b) => a - b)[MESSAGE_COUNT >> 1] ?? 0).toFixed(2));
    const findingText = `a waiter is notified ${delayMs.toFixed(1)} ms after the release was sent`;
    if (hasSubscriberCount) return successFinding(findingText, { delayMs, receiversCounted: true });
    return problemFinding(
      "warning",
      `${findingText}; PUBLISH does not return the number of subscribers`,
      "Locks stay exclusive, and handoffs take about as long, but waiting uses more commands (about twice as many " +
        "with 30 waiters). Live waiters appear dead after 5 seconds, so /v1/stuck doesn't report them. After a waiter " +
        "dies, another can jump the queue. If that matters, use a database whose PUBLISH counts subscribers.",
      { delayMs, receiversCounted: false },
    );
  },
};

async function diagnoseSubscribeFailure(
  { database, namespace }: CheckContext,
  channel: string,
): Promise<Finding> {
  const reply = await database.probeSubscribe(channel);
  if (!("error" in reply))
    return {
      status: "unknown",
      severity: "warning",
      found: "the subscription was not confirmed in time",
      cure: POLLING_NOTICE,
    };
  return serverErrorFinding(namespace, "warning", reply.error, {}, POLLING_NOTICE);
}

/**
 * Checks that scripts can publish, which is how a release notifies the next holder. Without that permission, the lock
 * is still released.
 */
export const publishPermissionCheck: Check = {
  id: "channels",
  optional: true,
  async run(context) {
    const keys = [context.key("unused")];
    const reply = await evalScript(context, PUBLISH_SCRIPT, keys, [testChannelName(context), "-"]);
    if (!("error" in reply)) return successFinding(`can publish to ${context.namespace}:*`);
    const adviceText = `Add +publish and "&${context.namespace}:*" to the Redis user's ACL.`;
    return serverErrorFinding(
      context.namespace,
      "warning",
      reply.error,
      { "not-allowed": adviceText },
      POLLING_NOTICE,
    );
  },
};
