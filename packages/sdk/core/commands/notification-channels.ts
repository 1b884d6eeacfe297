import { MAX_NAME_LENGTH } from "../argument-limits.ts";

// Notification channel names. They appear in URLs, so they only use URL-safe characters. They omit the namespace, which
// is added when a name reaches the store. That lets a service between the client and the store choose the namespace.

/** The token is the client's secret. */
export function wakeUpChannel(token: string): string {
  return `wake:${token}`;
}

/** Returns the channel that announces when a latch opens. */
export function latchChannel(name: string): string {
  const escapedName = name.replace(
    /[^A-Za-z0-9-]/g,
    (codeUnit) => `_${codeUnit.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
  return `latch:${escapedName}`;
}

/** Returns the latch name for a channel, or `undefined` if it isn't a latch channel. */
export function latchNameOf(channel: string): string | undefined {
  if (!channel.startsWith("latch:")) return undefined;
  const name = channel
    .slice("latch:".length)
    .replace(/_([0-9a-f]{4})/g, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)));
  // Require the canonical encoding, since any other would be a different channel.
  const isCanonical = name.length > 0 && name.length <= MAX_NAME_LENGTH && latchChannel(name) === channel;
  return isCanonical ? name : undefined;
}

/** Checks whether a value is a Holdfast channel name without a namespace. */
export function isChannel(value: unknown): value is string {
  return typeof value === "string" && (/^wake:[\w-]{22}$/.test(value) || latchNameOf(value) !== undefined);
}

export function namespacedChannel(namespace: string, channel: string): string {
  return `${namespace}:${channel}`;
}
