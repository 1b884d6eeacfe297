import type { Clock } from "../clock.ts";
import type { LeaseMode } from "../values.ts";
import { storedChannel } from "./channels.ts";

/** One attempt of one prospective holder. */
export interface Claim {
  /** Tells a repetition from a new request. */
  readonly attempt: string;
  /** Proves ownership. A secret, and so is an attempt that nobody named. */
  readonly owner: string;
}

const ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-";

const LENGTH = 22;

/** 22 characters of base64url: 132 random bits. `count`: as many tokens in one text, since each draw takes long. */
export function randomToken(clock: Clock, count = 1): string {
  let text = "";
  const bytes = clock.randomBytes(count * LENGTH);
  for (let i = 0; i < count * LENGTH; i++) text += ALPHABET[(bytes[i] as number) & 63];
  return text;
}

/** The kinds of locks. They differ in capacity, and in whether leases can share it. */
export type LockKind = "mutex" | "readwrite" | "semaphore";

/** The lock that an attempt is for, and how much of its capacity. */
export interface Target {
  readonly name: string;
  readonly kind: LockKind;
  readonly capacity: number;
  readonly weight: number;
  readonly mode: LeaseMode;
}

export function mutex(name: string): Target {
  return { name, kind: "mutex", capacity: 1, weight: 1, mode: "exclusive" };
}

/** The options of an attempt. All its requests carry the same. */
export interface AttemptTerms {
  readonly ttlMs: number;
  /** JSON without line breaks, as `JSON.stringify` returns it; empty for no metadata. */
  readonly metadata: string;
  /** How long the name stays locked after this lease has expired, in milliseconds. */
  readonly lockDelayMs: number;
  /** How long a waiter has to confirm its grant, in milliseconds. */
  readonly claimMs: number;
  /** How long the attempt may stay in the queue, in milliseconds; 0 for no limit. */
  readonly placeMs: number;
  /** The channel for its wake-up, without the namespace; `undefined` if the waiter only polls. */
  readonly channel: string | undefined;
  /** Identifies the attempt in the wake-up. */
  readonly nonce: string;
}

/** The options of an attempt that does not queue. */
export const UNQUEUED: AttemptTerms = {
  ttlMs: 0,
  metadata: "",
  lockDelayMs: 0,
  claimMs: 0,
  placeMs: 0,
  channel: undefined,
  nonce: "-",
};

/**
 * Encodes an attempt as its queue entry, which is also how scripts receive it. `waiter.lua` describes the format.
 *
 * @param counted whether PUBLISH returns the number of all subscribers.
 */
export function encodeQueueEntry(
  namespace: string,
  target: Target,
  claim: Claim,
  terms: AttemptTerms,
  counted = true,
): string {
  const { kind, capacity } = target;
  const marks = `${kind === "mutex" ? "" : capacity}${counted ? "" : "!"}`;
  const channel = terms.channel === undefined ? "-" : storedChannel(namespace, terms.channel);
  const nonce = marks === "" ? terms.nonce : `${terms.nonce}~${marks}`;
  // Spaces separate the fields. In JSON they only occur in strings, where the escape has the same meaning.
  const metadata = terms.metadata === "" ? "-" : terms.metadata.replaceAll(" ", "\\u0020");
  return (
    `${claim.attempt} ${claim.owner} ${terms.ttlMs} ${target.weight} ${target.mode} ` +
    `${terms.lockDelayMs} ${terms.claimMs} ${terms.placeMs} ${channel} ${nonce} ${metadata}`
  );
}
