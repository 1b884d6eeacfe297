import { HoldfastError, hasCode, invalid } from "../../core/errors.ts";
import { COMMANDS, type CommandCall, executeCommand } from "../memory/command-registry.ts";
import { checkStorage, isQuotaFailure } from "./classify-errors.ts";
import type { DurableObjectState, Socket } from "./cloudflare-types.ts";
import { SqliteDatabase } from "./storage/sqlite-database.ts";
import { ensureSweepScheduled, sweepExpiredRecords } from "./storage/sweep-expired-records.ts";
import { decodeTaggedJson } from "./type-preserving-json.ts";
import { acceptSubscriber, createBufferedChannels } from "./websocket-channels.ts";
import {
  type Answer,
  encodeResponse,
  PROTOCOL_VERSION,
  protocolVersionOf,
  versionMismatchError,
} from "./wire-protocol.ts";

/**
 * The Durable Object behind {@link durableObjectStore}. Export it from your Worker's main module, and declare it in the
 * Worker's configuration with SQLite storage. Only Cloudflare's runtime calls its methods.
 *
 * Each object holds one namespace. It responds only after changes are stored, so leases survive restarts and
 * deployments. It hibernates after ten seconds without a request, but a caller waiting for a lock keeps it awake by
 * polling every five seconds. It deletes expired data within a day, reading each row at most four times a day to do so.
 *
 * The class doesn't import `cloudflare:workers`, so tests in Node can still import your Worker.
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
   * A type-only brand required by Cloudflare's `DurableObjectNamespace<T>`.
   *
   * @internal
   */
  declare readonly __DURABLE_OBJECT_BRAND: never;
  readonly #objectState: DurableObjectState;

  /** Called by the runtime with the object's `DurableObjectState`. */
  constructor(state: object, _env?: unknown) {
    this.#objectState = state as DurableObjectState;
  }

  /** Runs a command or opens a subscription for {@link durableObjectStore}. */
  async fetch(request: Request): Promise<Response> {
    try {
      const body = await request.text();
      checkCallerVersion(request);
      const channel = new URL(request.url).searchParams.get("channel");
      if (channel !== null) return acceptSubscriber(this.#objectState, channel);
      return encodeResponse(await this.#runCommand(decodeTaggedJson(body) as CommandCall));
    } catch (error) {
      // Rethrow anything but a HoldfastError. The runtime logs it and tells the caller whether to retry.
      if (!(error instanceof HoldfastError)) throw error;
      return encodeResponse(toErrorResult(error));
    }
  }

  /** Deletes expired records. */
  async alarm(): Promise<void> {
    await sweepExpiredRecords(this.#objectState.storage, Date.now());
  }

  /** Completes the close handshake when a subscriber disconnects. */
  webSocketClose(socket: object): void {
    (socket as Socket).close();
  }

  /** Nothing is awaited between the first read and the last message, so commands can't interleave. */
  async #runCommand(commandCall: CommandCall): Promise<Answer> {
    if (!Object.hasOwn(COMMANDS, commandCall.command))
      throw versionMismatchError("the Worker", "its Durable Object");
    const { storage } = this.#objectState;
    checkStorage(storage);
    const now = Date.now();
    const channels = createBufferedChannels(this.#objectState);
    const database = new SqliteDatabase(storage, channels);
    let commandResult: Answer;
    try {
      commandResult = { reply: executeCommand(database, now, commandCall) };
    } catch (error) {
      // A command can grant the lock to waiters before it throws `kind-mismatch`, so its changes must still be saved.
      // Any other error discards the changes.
      if (!hasCode(error, "kind-mismatch")) throw error;
      commandResult = toErrorResult(error);
    }
    const hasSavedChanges = database.save();
    // The runtime holds back messages and the response until the writes are durable.
    channels.flush();
    if (!hasSavedChanges) return commandResult;
    // Ignore quota errors, because the command is already stored. A later write sets the alarm.
    await ensureSweepScheduled(storage, now).catch((error) => {
      if (!isQuotaFailure(error)) throw error;
    });
    return commandResult;
  }
}

function checkCallerVersion(request: Request): void {
  const version = protocolVersionOf(request);
  if (version === 0) throw invalid("HoldfastObject only accepts requests from durableObjectStore(binding).");
  if (version > PROTOCOL_VERSION) throw versionMismatchError("the Worker", "its Durable Object");
}

function toErrorResult({ code, message }: HoldfastError): Answer {
  return { error: { code, message } };
}
