import type { CommandArgument } from "../engine/redis-connection.ts";
import { READONLY_TABLE_LUA, rewriteSource, toOneLine } from "./lua-declared-keys-check.ts";

/** How far a script ran. */
export interface ScriptRun {
  /** The number of `redis.call` and `redis.pcall` calls. */
  calls: number;
  /** Whether the script was stopped early. */
  stopped: boolean;
}

export interface ScriptFaultOptions {
  /** Stop the script after this many calls. `Infinity` never stops it. */
  afterCalls: number;
  /** Whether PUBLISH fails. */
  refusesPublish: boolean;
}

/** The outcome of a script with faults. */
export interface ScriptOutcome extends ScriptRun {
  /** Whether a PUBLISH was rejected. */
  refused: boolean;
}

const TIMEOUT_ERROR = "ERR Error running script: execution timed out";
/** Redis 7's error for a user without channel permissions. */
const CHANNEL_DENIED_ERROR =
  "ERR The user executing the script can't publish to the channel mentioned in the command";

const SHEBANG = /^#!.*\n/;

/**
 * Rewrites a script to inject faults. If the script is stopped, its earlier writes are kept, and neither `pcall` nor
 * `redis.pcall` can catch the stop. The rewritten script wraps its reply to include the call count, so unwrap it with
 * {@link unwrapScriptReply}.
 *
 * @param isValkey - Whether the engine also exposes the API as `server`, as Valkey does.
 */
export const wrapWithFaults = (
  luaSource: CommandArgument,
  faultOptions: ScriptFaultOptions,
  isValkey: boolean,
): CommandArgument => {
  const shadowedGlobals = `redis, ${isValkey ? "server, " : ""}_G, pcall, xpcall`;
  const faultPrologue = toOneLine(buildFaultPrologue(faultOptions, isValkey));
  return rewriteSource(luaSource, (text) => {
    const shebang = SHEBANG.exec(text)?.[0] ?? "";
    return `${shebang}${faultPrologue}(function(${shadowedGlobals}, ...) ${text.slice(shebang.length)}\nend)`;
  });
};

/** Parses a {@link wrapWithFaults} script's reply. Returns `undefined` if the engine rejected the script. */
export const unwrapScriptReply = <R>(
  reply: R | readonly R[] | null,
): { outcome: ScriptOutcome; reply: R | null } | undefined => {
  if (!Array.isArray(reply)) return undefined;
  // Redis omits a trailing nil from Lua tables.
  const [calls, stopped, refused, result = null] = reply;
  return {
    outcome: { calls: Number(calls), stopped: Number(stopped) === 1, refused: Number(refused) === 1 },
    reply: result,
  };
};

// Run the script's body under `xpcall` rather than `pcall`, to keep a failed command's error table intact. Redis's
// `pcall` would convert the table to a string, and the engine would then add "ERR" in front of that string.
const buildFaultPrologue = (
  { afterCalls, refusesPublish }: ScriptFaultOptions,
  isValkey: boolean,
): string => `
return (function()
  local engine, globals, catch, xcatch = redis, _G, pcall, xpcall
  local calls, stopped, refused = 0, false, false
  ${READONLY_TABLE_LUA}
  local function check()
    if stopped or calls >= ${Number.isFinite(afterCalls) ? afterCalls : "math.huge"} then
      stopped = true
      error('${TIMEOUT_ERROR}', 0)
    end
  end
  local function table_of(failure, code)
    return type(failure) == 'table' and failure or {err = code .. tostring(failure)}
  end
  local function returned(ok, ...)
    check()
    if not ok then error(table_of((...), ''), 0) end
    return ...
  end
  local function publishes(name)
    name = string.lower(tostring(name))
    return name == 'publish' or name == 'spublish'
  end
  local function counted(call, refuse)
    return function(...)
      check()
      calls = calls + 1
      if ${refusesPublish} and publishes((...)) then
        refused = true
        return returned(catch(refuse, {err = "${CHANNEL_DENIED_ERROR}"}))
      end
      return returned(catch(call, ...))
    end
  end
  local function uncaught(...)
    if stopped then check() end
    return ...
  end
  local own = {
    redis = sealed({
      call = counted(engine.call, error),
      pcall = counted(engine.pcall, function(failure) return failure end),
    }, engine),
    pcall = function(...) return uncaught(catch(...)) end,
    xpcall = function(...) return uncaught(xcatch(...)) end,
  }
  ${isValkey ? "own.server = own.redis" : ""}
  own._G = sealed(own, globals)
  local function report(_, result)
    if stopped then result = {err = '${TIMEOUT_ERROR}'} end
    return {calls, stopped and 1 or 0, refused and 1 or 0, result}
  end
  return function(body)
    return report(xcatch(function()
      check()
      return body(own.redis, ${isValkey ? "own.server, " : ""}own._G, own.pcall, own.xpcall)
    end, function(failure) return table_of(failure, 'ERR ') end))
  end
end)()`;
