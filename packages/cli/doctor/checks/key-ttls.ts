import {
  type Check,
  type CheckContext,
  type Finding,
  problemFinding,
  serverErrorFinding,
  successFinding,
} from "../checks-and-findings.ts";
import { evalScript } from "../database-client.ts";

interface DumpPayload {
  readonly what: string;
  /** The DUMP payload, escaped for a Lua string literal. */
  readonly dump: string;
  /** The command that reads the placeholder entry from the restored key, and the expected reply. */
  readonly read: readonly [command: string, placeholder: string, reply: string];
}

const PLACEHOLDER_QUEUE_ENTRY = "- - 0 0 - 0 0 1 - - -";

/** The payloads that the lock, job, and `once` scripts restore. */
export const DUMP_PAYLOADS: readonly DumpPayload[] = [
  {
    what: "a hash",
    dump: String.raw`\004\001\001\045\000\006\000\187\107\222\254\155\209\022\073`,
    read: ["HGET", "-", ""],
  },
  {
    what: "a sorted set of locks",
    dump: String.raw`\003\001\021${PLACEHOLDER_QUEUE_ENTRY}\001\048\006\000\160\154\185\101\068\161\184\213`,
    read: ["ZSCORE", PLACEHOLDER_QUEUE_ENTRY, "0"],
  },
  {
    what: "a sorted set of runs",
    dump: String.raw`\003\001\001\045\001\048\006\000\205\160\022\252\159\041\089\062`,
    read: ["ZSCORE", "-", "0"],
  },
];

/**
 * Builds a script that restores a dump and reads its placeholder entry to verify the key. It can't check the key with
 * TYPE, which the documented ACL doesn't allow. The script returns 1 on success, 0 if the restored key is incorrect, or
 * an error message.
 */
const buildRestoreScript = (dump: string) => `
local made = redis.pcall('RESTORE', KEYS[1], '10000', '${dump}')
if type(made) == 'table' and made.err then return made.err end
local found = redis.pcall(ARGV[1], KEYS[1], ARGV[2])
if type(found) == 'table' and found.err and not string.find(found.err, 'WRONGTYPE', 1, true) then return found.err end
return found == ARGV[3] and 1 or 0
`;

/**
 * Checks RESTORE, the only command that creates a hash or sorted set atomically with its TTL. With separate commands, a
 * server may stop the script before the TTL is set.
 *
 * Scripts can still work if RESTORE is unavailable. A faulty RESTORE is a bigger problem, because scripts assume that
 * the key is correct whenever the command succeeds.
 */
export const keyTtlsCheck: Check = {
  id: "lifetimes",
  optional: true,
  async run(context) {
    const findings = await Promise.all(
      DUMP_PAYLOADS.map((payload, i) => checkRestorePayload(context, payload, i)),
    );
    return (
      findings.find((finding) => finding?.severity === "error") ??
      findings.find(Boolean) ??
      successFinding("keys are created with their TTL (RESTORE)")
    );
  },
};

async function checkRestorePayload(
  context: CheckContext,
  { what, dump, read }: DumpPayload,
  index: number,
): Promise<Finding | undefined> {
  const reply = await evalScript(context, buildRestoreScript(dump), [context.key(`restored-${index}`)], read);
  const replyText = "error" in reply ? reply.error : context.database.redact(String(reply.result));
  if (replyText === "1") return undefined;
  if (replyText === "0")
    return problemFinding(
      "error",
      `RESTORE accepts the dump of ${what}, but restores it incorrectly`,
      "Use Redis 6.2+ or Valkey, or deny RESTORE in the ACL. Locks work without RESTORE, but not with a faulty one.",
    );
  return serverErrorFinding(
    context.namespace,
    "warning",
    replyText,
    { "not-allowed": "Add +restore to the Redis user's ACL." },
    "Locks work without RESTORE, but an interrupted script may leave a key that never expires.",
  );
}
