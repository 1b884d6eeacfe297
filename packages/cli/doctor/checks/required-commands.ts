import { KEY_LOCKING_UNSUPPORTED_ERROR } from "@holdfast/sdk/internal";
import { KEY_LOCKING } from "@holdfast/sdk/store";
import {
  type Check,
  type FindingStatus,
  isKeyAccessDenied,
  problemFinding,
  serverErrorFinding,
  statusFromServerError,
  successFinding,
} from "../checks-and-findings.ts";
import { evalScript, unwrapReply } from "../database-client.ts";

/**
 * Calls each command that the lock scripts use, the same way they do. Skips the hash and sorted set commands if DEL and
 * PEXPIRE both fail, because those keys could never be removed. Returns the command name and error for each failure.
 */
const TRY_COMMANDS_SCRIPT = `
local text, hash, set = KEYS[1], KEYS[2], KEYS[3]
local failed = {}
local function try(...)
  local reply = redis.pcall(...)
  if type(reply) ~= 'table' or not reply.err then return true end
  table.insert(failed, (...) .. ' ' .. reply.err)
  return false
end
try('TIME')
try('GET', text)
try('MGET', text)
try('EXISTS', text)
local deletes, expires = try('DEL', text), try('PEXPIRE', text, 10000)
try('SET', text, '1', 'PX', 10000)
try('SET', text, '1', 'KEEPTTL')
if deletes or expires then
  try('HSET', hash, 'field', '1')
  redis.pcall('PEXPIRE', hash, 10000)
  try('HGET', hash, 'field')
  try('HMGET', hash, 'field')
  try('HDEL', hash, 'field')
  try('ZADD', set, 'NX', '1', 'a')
  redis.pcall('PEXPIRE', set, 10000)
  try('ZSCORE', set, 'a')
  try('ZCOUNT', set, '-inf', '+inf')
  try('ZREVRANGE', set, 0, 0)
  try('ZRANGEBYSCORE', set, '-inf', '1')
  try('ZREMRANGEBYSCORE', set, '5', '6')
  try('ZREM', set, 'a')
end
return failed
`;

export const REQUIRED_COMMANDS: readonly string[] = [
  ...new Set([...TRY_COMMANDS_SCRIPT.matchAll(/try\('([A-Z]+)'/g)].map(([, name = ""]) => name)),
];

/** Checks that scripts can run the required commands on the namespace's keys. */
export const commandsCheck: Check = {
  id: "commands",
  async run(context) {
    const { namespace } = context;
    const keys = ["text", "hash", "set"].map((suffix) => context.key(suffix));
    const reply = await evalScript(context, TRY_COMMANDS_SCRIPT, keys);
    const errors =
      "error" in reply ? [reply.error] : (unwrapReply(reply) as string[]).map(context.database.redact);
    if (errors.length === 0)
      return successFinding(`all ${REQUIRED_COMMANDS.length} required commands work on ${namespace}:*`);

    const areKeysDenied = errors.some(isKeyAccessDenied);
    const statuses = new Set<FindingStatus>(errors.map(statusFromServerError));
    const status =
      (["not-allowed", "not-supported"] as const).find((candidate) => statuses.has(candidate)) ?? "unknown";
    const failedCommands =
      "error" in reply ? [] : [...new Set(errors.map((error) => error.split(" ")[0] ?? ""))];
    return {
      status,
      severity: "error",
      found:
        areKeysDenied && status === "not-allowed"
          ? `no access to keys matching ${namespace}:*`
          : summarizeErrors(failedCommands, errors),
      ...(status === "not-allowed" && {
        cure: areKeysDenied
          ? `Add "~${namespace}:*" to the Redis user's ACL, or choose another --namespace.`
          : `Add ${failedCommands.map((name) => `+${name.toLowerCase()}`).join(" ") || "+eval"} to the Redis user's ACL.`,
      }),
      ...(status === "not-supported" && { cure: "Use Redis 6.2 or newer, or Valkey." }),
      data: { failed: failedCommands },
    };
  },
};

function summarizeErrors(failedCommands: readonly string[], errors: readonly string[]): string {
  const [firstError = ""] = errors;
  return failedCommands.length > 1
    ? `${failedCommands.join(", ")}: ${firstError.slice(firstError.indexOf(" ") + 1)}`
    : firstError;
}

const SCRIPT_PERMISSION_ADVICE =
  "Add +eval and +evalsha to the user's ACL, or use a full-access token. Read-only tokens can't lock.";
/** A digest that matches no script. */
const UNKNOWN_DIGEST = "0".repeat(40);

/**
 * Checks that the server runs Lua scripts, because every change to a lock is made by a script. The client sends the
 * script's digest, or its source if the server hasn't cached the script.
 */
export const scriptsCheck: Check = {
  id: "scripts",
  async run(context) {
    const fixByStatus = {
      "not-allowed": SCRIPT_PERMISSION_ADVICE,
      "not-supported":
        "Enable EVAL and EVALSHA on the server, or use another server. Locks need Lua scripts.",
    };
    const key = context.key("unused");
    const evalReply = await evalScript(context, "return 1", [key]);
    if ("error" in evalReply)
      return serverErrorFinding(context.namespace, "error", evalReply.error, fixByStatus);
    const evalShaReply = await context.database.ask(["EVALSHA", UNKNOWN_DIGEST, "1", key]);
    if ("error" in evalShaReply && evalShaReply.error.includes("NOSCRIPT"))
      return successFinding("EVAL and EVALSHA work");
    if ("error" in evalShaReply)
      return serverErrorFinding(context.namespace, "error", evalShaReply.error, fixByStatus);
    return problemFinding(
      "error",
      "EVALSHA returns a result for a script that does not exist",
      "A proxy is responding instead of the server. Connect directly to the server.",
    );
  },
};

/** The SHA-1 of "abc" (FIPS 180, appendix A). */
const DIGEST_OF_ABC = "a9993e364706816aba3e25717850c26c9cd0d89d";

/**
 * Checks for `redis.sha1hex`, which custom Lua implementations may lack. Scripts use it to hash secret holder IDs and
 * the values in updates.
 */
export const sha1Check: Check = {
  id: "sha1hex",
  optional: true,
  async run(context) {
    const reply = await evalScript(context, "return redis.sha1hex('abc')", [context.key("unused")]);
    if ("result" in reply && reply.result === DIGEST_OF_ABC)
      return successFinding("redis.sha1hex is available");
    const impactText =
      "Without sha1hex, locking works and jobs run, but update(), inspect(), list(), and the dashboard fail.";
    if ("error" in reply && !/sha1hex|attempt to call/i.test(reply.error))
      return serverErrorFinding(context.namespace, "warning", reply.error);
    return {
      status: "not-supported",
      severity: "error",
      found: "error" in reply ? reply.error : "redis.sha1hex returns an incorrect digest",
      cure: `Use Redis 6.2 or newer, or Valkey. ${impactText}`,
    };
  },
};

/** On Upstash, a script locks the whole database unless it starts with `allow-key-locking`. */
export const keyLockingCheck: Check = {
  id: "key-locking",
  optional: true,
  async run(context) {
    const luaSource = `${KEY_LOCKING}return redis.call('EXISTS', KEYS[1])`;
    const reply = await evalScript(context, luaSource, [context.key("flag")]);
    if (!("error" in reply)) return successFinding("scripts lock only the keys they declare");
    if (!KEY_LOCKING_UNSUPPORTED_ERROR.test(reply.error))
      return serverErrorFinding(context.namespace, "warning", reply.error);
    const { host } = context.database;
    return {
      status: "not-supported",
      severity: host === "Upstash" ? "warning" : "none",
      found: "the server does not support allow-key-locking, so scripts are sent without it",
      cure:
        host === "Upstash"
          ? "Please report this. Without this flag, each lock briefly blocks the whole Upstash database."
          : "Nothing to do: only Upstash needs this flag.",
    };
  },
};

/** Only `locks.list()`, `holdfast ls`, and the dashboard need SCAN. */
export const lockListingCheck: Check = {
  id: "list",
  optional: true,
  async run(context) {
    const pattern = context.key("list");
    const reply = await context.database.ask(["SCAN", "0", "MATCH", pattern, "COUNT", "1"]);
    if (!("error" in reply)) return successFinding("locks can be listed");
    const adviceText = "Locking works, but locks cannot be listed.";
    return serverErrorFinding(context.namespace, "warning", reply.error, {
      "not-allowed": "To list locks, add +scan to the Redis user's ACL. Locking works without it.",
      "not-supported": adviceText,
      unknown: adviceText,
    });
  },
};
