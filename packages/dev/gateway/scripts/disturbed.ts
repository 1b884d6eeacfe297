import type { Argument } from "../engine/connection.ts";
import { oneLine, rewritten, SEALED } from "./prologue.ts";

/** How far a script ran. */
export interface ScriptRun {
  /** The number of calls of `redis.call` and `redis.pcall`. */
  calls: number;
  /** Whether it was stopped before its end. */
  stopped: boolean;
}

export interface Disturbance {
  /** The script ends after this many calls; `Infinity` for never. */
  afterCalls: number;
  /** Whether PUBLISH fails. */
  refusesPublish: boolean;
}

/** The outcome of a script with faults. */
export interface ScriptOutcome extends ScriptRun {
  /** Whether a PUBLISH was refused. */
  refused: boolean;
}

const TIMED_OUT = "ERR Error running script: execution timed out";
/** The error of Redis 7 for a user without access to channels. */
const NO_CHANNEL = "ERR The user executing the script can't publish to the channel mentioned in the command";

const SHEBANG = /^#!.*\n/;

/**
 * Adds faults to a script. Its writes before a stop are kept, and neither Lua's `pcall` nor `redis.pcall` catches the
 * stop. Parse the reply with {@link readOutcome}, since the engine cannot report calls in another way.
 *
 * @param server - Whether the engine also offers the API as `server`, as Valkey does.
 */
export const disturbed = (source: Argument, disturbance: Disturbance, server: boolean): Argument => {
  const names = `redis, ${server ? "server, " : ""}_G, pcall, xpcall`;
  const before = oneLine(prologue(disturbance, server));
  return rewritten(source, (text) => {
    const shebang = SHEBANG.exec(text)?.[0] ?? "";
    return `${shebang}${before}(function(${names}, ...) ${text.slice(shebang.length)}\nend)`;
  });
};

/** Parses the reply of a {@link disturbed} script. `undefined` if the engine refused to run it. */
export const readOutcome = <R>(
  reply: R | readonly R[] | null,
): { outcome: ScriptOutcome; reply: R | null } | undefined => {
  if (!Array.isArray(reply)) return undefined;
  // Redis omits a nil at the end of a Lua table.
  const [calls, stopped, refused, result = null] = reply;
  return {
    outcome: { calls: Number(calls), stopped: Number(stopped) === 1, refused: Number(refused) === 1 },
    reply: result,
  };
};

// Redis' `pcall` converts the error table of a failed command to text, but `xpcall` does not. Without a table, the
// engine would add "ERR" before the text.
const prologue = ({ afterCalls, refusesPublish }: Disturbance, server: boolean): string => `
return (function()
  local engine, globals, catch, xcatch = redis, _G, pcall, xpcall
  local calls, stopped, refused = 0, false, false
  ${SEALED}
  local function check()
    if stopped or calls >= ${Number.isFinite(afterCalls) ? afterCalls : "math.huge"} then
      stopped = true
      error('${TIMED_OUT}', 0)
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
        return returned(catch(refuse, {err = "${NO_CHANNEL}"}))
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
  ${server ? "own.server = own.redis" : ""}
  own._G = sealed(own, globals)
  local function report(_, result)
    if stopped then result = {err = '${TIMED_OUT}'} end
    return {calls, stopped and 1 or 0, refused and 1 or 0, result}
  end
  return function(body)
    return report(xcatch(function()
      check()
      return body(own.redis, ${server ? "own.server, " : ""}own._G, own.pcall, own.xpcall)
    end, function(failure) return table_of(failure, 'ERR ') end))
  end
end)()`;
