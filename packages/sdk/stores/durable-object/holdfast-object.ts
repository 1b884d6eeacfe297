import { HoldfastError, hasCode, invalid } from "../../core/errors.ts";
import { type Call, COMMANDS, execute } from "../memory/commands.ts";
import { checkStorage, isQuotaFailure } from "./failures.ts";
import { decode } from "./json.ts";
import type { ObjectState, Socket } from "./platform.ts";
import { type Answer, encodeAnswer, PROTOCOL_VERSION, versionOf, versionsDiffer } from "./protocol.ts";
import { acceptSubscriber, commandChannels } from "./sockets.ts";
import { StoredDatabase } from "./storage/stored-database.ts";
import { ensureSweep, sweep } from "./storage/sweep.ts";

/**
 * The Durable Object behind {@link durableObjectStore}. Export it from your Worker's main module, and declare it in the
 * Worker's configuration with SQLite storage. Only Cloudflare's runtime calls its methods.
 *
 * One object holds one namespace. It answers only when a change is stored, so a restart or a deployment loses no lease.
 * It hibernates after ten seconds without a request, and deletes what has expired within a day.
 *
 * The class imports nothing from `cloudflare:workers`, so tests under Node can still import your Worker.
 *
 * @example
 * ```ts
 * export { HoldfastObject } from "holdfast/durable-object";
 * ```
 *
 * In `wrangler.jsonc`:
 *
 * ```jsonc
 * {
 *   "durable_objects": { "bindings": [{ "name": "HOLDFAST", "class_name": "HoldfastObject" }] },
 *   "exports": { "HoldfastObject": { "type": "durable-object", "storage": "sqlite" } }
 * }
 * ```
 */
export class HoldfastObject {
  /**
   * Only a type, which Cloudflare's `DurableObjectNamespace<T>` requires of a class.
   *
   * @internal
   */
  declare readonly __DURABLE_OBJECT_BRAND: never;
  readonly #state: ObjectState;

  /** The runtime creates each object with its `DurableObjectState`. */
  constructor(state: object, _env?: unknown) {
    this.#state = state as ObjectState;
  }

  /** Runs a command of {@link durableObjectStore}, or opens its subscription. */
  async fetch(request: Request): Promise<Response> {
    try {
      const body = await request.text();
      checkCaller(request);
      const channel = new URL(request.url).searchParams.get("channel");
      if (channel !== null) return acceptSubscriber(this.#state, channel);
      return encodeAnswer(await this.#run(decode(body) as Call));
    } catch (error) {
      // The runtime logs any other error, and tells the caller whether to try again.
      if (!(error instanceof HoldfastError)) throw error;
      return encodeAnswer(describe(error));
    }
  }

  /** Deletes what has expired. */
  async alarm(): Promise<void> {
    await sweep(this.#state.storage, Date.now());
  }

  /** Confirms that a subscriber has left. */
  webSocketClose(socket: object): void {
    (socket as Socket).close();
  }

  /** Nothing is awaited from the first read to the last message, so no other command runs meanwhile. */
  async #run(call: Call): Promise<Answer> {
    if (!Object.hasOwn(COMMANDS, call.command)) throw versionsDiffer("the Worker", "its Durable Object");
    const { storage } = this.#state;
    checkStorage(storage);
    const now = Date.now();
    const channels = commandChannels(this.#state);
    const database = new StoredDatabase(storage, channels);
    let answer: Answer;
    try {
      answer = { reply: execute(database, now, call) };
    } catch (error) {
      // This one is the result of a whole command, which may have served waiters. Any other error leaves no trace.
      if (!hasCode(error, "kind-mismatch")) throw error;
      answer = describe(error);
    }
    const hasWritten = database.save();
    // The runtime holds messages and the answer back until the writes are durable.
    channels.flush();
    if (!hasWritten) return answer;
    // The command is stored, so its caller must not hear that it was refused. A later write sets the alarm.
    await ensureSweep(storage, now).catch((error) => {
      if (!isQuotaFailure(error)) throw error;
    });
    return answer;
  }
}

function checkCaller(request: Request): void {
  const version = versionOf(request);
  if (version === 0) throw invalid("HoldfastObject takes only the requests of durableObjectStore(binding).");
  if (version > PROTOCOL_VERSION) throw versionsDiffer("the Worker", "its Durable Object");
}

function describe({ code, message }: HoldfastError): Answer {
  return { error: { code, message } };
}
