import { atMost, type Clock, type Instant, instant } from "../clock.ts";
import { withCaller } from "../errors.ts";
import type { Acks } from "./acks.ts";
import type { NextCommand, Replies } from "./replies.ts";
import { forgiveDelay, runningMs } from "./running-time.ts";
import { type Loaders, ScriptLoading } from "./script-loading.ts";
import { serverError } from "./server-error.ts";
import { KEY_LOCKING, type Reply, type RunOptions, type Script } from "./store.ts";
import type { ServerTraits } from "./traits.ts";

/** What running a script needs to know of its server. */
export interface ScriptServer {
  readonly clock: Clock;
  /** Sends commands of a call that began at `started`, from when its time limits count. */
  ask(
    command: readonly string[],
    options: RunOptions,
    started: Instant,
    next: NextCommand | undefined,
  ): Promise<Replies>;
  readonly traits: ServerTraits;
  readonly acks: Acks | undefined;
  readonly loaders: () => Loaders;
}

/**
 * How servers refuse the line {@link KEY_LOCKING}: Redis 7, Valkey and Kvrocks name the flag, older servers fail to compile
 * the script.
 */
export const REFUSES_KEY_LOCKING: RegExp =
  /unexpected flag in script shebang|unknown flag given|error compiling script/i;

/** How Upstash refuses a key that is not in KEYS, whether or not it shares a hash tag with one that is. */
const REFUSES_KEY = /dynamic keys are not allowed/i;

/** How long a call waits for another one to load a script, since that one may never be answered. */
const MAX_LOAD_WAIT_MS = 1000;

/** Runs a script by its digest, and sends the source only to a server that lacks it (NOSCRIPT). */
export async function runScript(
  server: ScriptServer,
  script: Script,
  keys: readonly string[],
  args: readonly string[],
  options: RunOptions,
): Promise<Reply> {
  const { clock, ask, traits, acks } = server;
  const started = instant(clock);
  const loading = new ScriptLoading(server.loaders(), script.digest, async (loader) => {
    const atMs = runningMs(clock, started);
    const limitMs = Math.min(((options.budgetMs ?? Number.POSITIVE_INFINITY) - atMs) / 2, MAX_LOAD_WAIT_MS);
    const hasEnded = await atMost(clock, limitMs, loader, options.signal, options.background);
    forgiveDelay(clock, started, atMs + limitMs);
    return hasEnded;
  });
  const isLoaded = () => traits.loaded?.has(script.digest) === true;
  try {
    const ack =
      script.acknowledged &&
      acks &&
      (await acks.begin((command, next) => ask(command, options, started, next), traits));
    const send = (verb: string, text: string) =>
      ask([verb, text, String(keys.length), ...keys, ...args], options, started, ack?.command);

    const following = isLoaded() ? undefined : loading.follow();
    if (following) await following;
    for (;;) {
      const wasLoaded = isLoaded();
      const locksKeys = mayLockKeys(traits, script);
      let [reply, next] = await send("EVALSHA", locksKeys ? script.keyLockingDigest : script.digest);
      if ("error" in reply && reply.error.includes("NOSCRIPT")) {
        // Another call has loaded it while this request was on its way.
        if (isLoaded() && !wasLoaded) continue;
        // A server that has forgotten one script has forgotten all.
        if (isLoaded()) traits.loaded?.clear();
        if (!(await loading.mustSendSource())) continue;
        [reply, next] = await send("EVAL", locksKeys ? KEY_LOCKING + script.source : script.source);
      }
      if (!("error" in reply)) {
        traits.loaded ??= new Set();
        traits.loaded.add(script.digest);
        ack?.check(next, script.acknowledged?.(reply.result, args) === true, options);
        return reply.result;
      }
      if (!locksKeys || !noteKeyLockingRefusal(traits, script, reply.error))
        throw serverError(script.name, reply.error, [...keys, ...args]);
      // The script has run up to that key.
      if (REFUSES_KEY.test(reply.error)) options.onRetry?.({ attempt: 1, delayMs: 0, reason: "status" });
    }
  } catch (error) {
    throw withCaller(error, options);
  } finally {
    loading.end();
  }
}

function mayLockKeys(traits: ServerTraits, script: Script): boolean {
  return !script.plain && !(traits.refusesKeyLocking ?? traits.plain) && !traits.unlocked?.has(script.digest);
}

/** Returns whether the error refuses key locking, for this script or for all, and remembers that. */
function noteKeyLockingRefusal(traits: ServerTraits, script: Script, error: string): boolean {
  if (REFUSES_KEY.test(error)) traits.unlocked = new Set(traits.unlocked).add(script.digest);
  else if (REFUSES_KEY_LOCKING.test(error)) traits.refusesKeyLocking = true;
  else return false;
  return true;
}
