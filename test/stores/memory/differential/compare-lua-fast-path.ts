import { createHash } from "node:crypto";
import type { Reply, Script } from "../../../../packages/sdk/core/index.ts";
import { createLinker } from "../../../../scripts/lua/linker.ts";
import {
  FOLDERS,
  listScripts,
  pathOfModule,
  type ReadFile,
  readFile,
} from "../../../../scripts/lua/source-files.ts";
import { MismatchError } from "./compare-stores.ts";
import { type RedisStorePair, startStorePair } from "./memory-and-redis-stores.ts";

// Runs each script on two servers, with and without its fast path. Both must issue identical commands in the same order
// and return the same reply, so they leave the same bytes and TTLs wherever they're interrupted.

const FAST_PATH = pathOfModule("locks.uncontended-mutex-path");
const FAST_READ_HEADER = "local function read()\n";
const GENERAL_READ_HEADER = "function Lock.read(keys, kind, capacity)\n";

/** Replaces `search`, which must occur exactly once. */
export function replaceOnce(text: string, search: string, replacement: string): string {
  if (text.split(search).length !== 2)
    throw new Error(`the Lua does not have exactly one ${JSON.stringify(search)}`);
  return text.replace(search, () => replacement);
}

/** The wrapped script returns `[reply, commands as string arrays, 1 if the general path read a lock]`. */
const withTracing = (source: string) => `
local commands, is_general, real = {}, 0, redis
local function noting(call)
  return function(...)
    local command = { ... }
    for i, word in ipairs(command) do command[i] = tostring(word) end
    table.insert(commands, command)
    return call(...)
  end
end
local redis = setmetatable({ call = noting(real.call), pcall = noting(real.pcall) }, { __index = real })
local function note_general_way() is_general = 1 end
local function body()
${source}
end
local reply = body()
return { reply, commands, is_general }`;

/** Builds traced versions of the scripts with a fast path, keyed by name. */
function buildScripts(read: ReadFile): Map<string, Script> {
  const link = createLinker((path) =>
    path === pathOfModule("locks.lock")
      ? replaceOnce(read(path), GENERAL_READ_HEADER, `${GENERAL_READ_HEADER}note_general_way()\n`)
      : read(path),
  );
  const scripts = new Map<string, Script>();
  for (const path of Object.values(FOLDERS).flatMap(listScripts)) {
    const parts = link(path);
    if (!parts.some(({ origins }) => origins.some((origin) => origin.path === FAST_PATH))) continue;
    const name = path.replace(/^.*\/|\.lua$/g, "");
    const source = withTracing(parts.map(({ text }) => text).join(""));
    const digest = createHash("sha1").update(source).digest("hex");
    scripts.set(name, { name, source, digest, keyLockingDigest: digest });
  }
  return scripts;
}

export interface FastPathPair {
  /** Sides for the differential test. `server` wraps both servers and fails if they differ. */
  emptySides(): RedisStorePair;
  /** How many requests the fast path handled, per script. */
  readonly fastPathHits: ReadonlyMap<string, number>;
}

/** The returned function builds the fast-path scripts from the files that `read` returns. */
export async function startFastPathPair(): Promise<(read?: ReadFile) => FastPathPair> {
  const [createFastPair, createGeneralPair] = [await startStorePair(), await startStorePair()];
  const generalScripts = buildScripts((path) =>
    path === FAST_PATH
      ? replaceOnce(readFile(path), FAST_READ_HEADER, `${FAST_READ_HEADER}do return nil end\n`)
      : readFile(path),
  );

  return (read = readFile) => {
    const fastScripts = buildScripts(read);
    const fastPathHits = new Map([...fastScripts.keys()].map((name) => [name, 0]));

    function emptySides(): RedisStorePair {
      const [sides, general] = [createFastPair(), createGeneralPair()];
      const fast = { ...sides };

      async function run(script: Script, keys: readonly string[], args: readonly string[]): Promise<Reply> {
        general.now = sides.now;
        const { name } = script;
        const expected = await general.server.store.run(generalScripts.get(name) ?? script, keys, args);
        const actual = await fast.server.store.run(fastScripts.get(name) ?? script, keys, args);
        if (!fastScripts.has(name)) return actual;
        const [reply = null, commands, isGeneral] = actual as Reply[];
        const dumpRecord = ({ call }: RedisStorePair) =>
          ["DUMP", "PEXPIRETIME"].map((commandName) => call(commandName, keys[0] ?? ""));
        const results = {
          fast: [reply, commands, dumpRecord(fast)],
          general: [...(expected as Reply[]).slice(0, 2), dumpRecord(general)],
        };
        if (JSON.stringify(results.fast) !== JSON.stringify(results.general))
          throw new MismatchError(`The two ways of ${name} differ: ${JSON.stringify(results)}`);
        const hasSaved = (commands as string[][]).some(
          ([command, key]) => command === "SET" && key === keys[0],
        );
        if (hasSaved && !isGeneral) fastPathHits.set(name, (fastPathHits.get(name) ?? 0) + 1);
        return reply;
      }

      const overrides: Pick<RedisStorePair, "server" | "call"> = {
        server: {
          store: { run },
          async listen(channel, isOpen) {
            await general.server.listen(channel, isOpen);
            await fast.server.listen(channel, isOpen);
          },
          received: () => general.server.received().then(fast.server.received),
        },
        call(...command) {
          general.now = sides.now;
          general.call(...command);
          return fast.call(...command);
        },
      };
      return Object.assign(sides, overrides);
    }
    return { emptySides, fastPathHits };
  };
}
