import type { Exceptions } from "./compare-types.ts";

export const EXCEPTIONS: Exceptions = {
  createdByPackage: [
    ...["Locks", "Mutexes", "Lease", "Client", "Cron", "Leadership", "Redlock"],
    ...["Once", "IdempotentRun"],
    ...["Gateway", "History", "RedisServer"],
  ],
  opaque: ["Acks", "Holding", "Scheduler"],
};

/** Intentional differences from earlier releases. Those requiring user action are in docs/upgrading.md. */
const KNOWN_CHANGES: readonly (readonly [difference: RegExp, reason: string])[] = [
  [
    /^(AcquireReply\.open|(Lease|Lock)Commands\.(acquire\(\)\.open|release\(open\))): is gone$/,
    "An optional hint for time slices, which a transport could always ignore.",
  ],
  [/^Ask(\(send\))?\(\)\.behind: is gone$/, "The reply to a second command, which `Ask` never sent."],
  [
    /^(RestEndpoint|LockServiceOptions\.redis)\.(url|token): may now be missing$/,
    "Programs write these options. They accept `undefined`, as `process.env` has it.",
  ],
  [/^GET \/v1\/stuck 200\.jobs\.worst\[\]\.state = skipped$/, "A skipped delivery is not a stuck job."],
];

/** Maps messages that a release's docs expect to their current wording. */
export const REWORDED_MESSAGES: Readonly<Record<string, string>> = {
  "skipped: it has succeeded at": "skipped: it succeeded at",
  "Nothing is remembered": "Nothing is stored",
};

export function isUnexplained(difference: string): boolean {
  return !KNOWN_CHANGES.some(([pattern]) => pattern.test(difference));
}
