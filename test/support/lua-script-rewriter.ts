import { createHash } from "node:crypto";
import { KEY_LOCKING, type Store } from "../../packages/sdk/core/store/index.ts";

const sha1 = (text: string) => createHash("sha1").update(text).digest("hex");

/** Wraps a store to rewrite each script, so Redis can emulate another server's behavior. */
export function withRewrittenScripts(store: Store, rewrite: (source: string) => string): Store {
  return {
    ...store,
    run(script, ...rest) {
      const source = rewrite(script.source);
      const digests = { digest: sha1(source), keyLockingDigest: sha1(KEY_LOCKING + source) };
      return store.run({ ...script, source, ...digests }, ...rest);
    },
  };
}

/** Lua expressions that another engine's `redis.pcall` might return for the error `text`. */
export const LUA_ERROR_EXPRESSIONS = ["text", "{ error = text }", "false", "nil"];

export const withPcallErrorsAs = (errorExpression: string) => (luaSource: string) =>
  `
  local real = redis
  local redis = { call = real.call, sha1hex = real.sha1hex, pcall = function(...)
    local reply = real.pcall(...)
    local text = type(reply) == 'table' and reply.err
    if text then return ${errorExpression} end
    return reply
  end }
  ${luaSource}`;
