import { systemClock } from "@holdfast/sdk";
import type { Client } from "@holdfast/sdk/client";
import { cronCommands } from "@holdfast/sdk/client/cron";
import type { CronCommands } from "@holdfast/sdk/cron";
import {
  type ClientInternals,
  clientInternals,
  type ExplainedKey,
  explainKey,
  type ForgetAsk,
  type ForgetResult,
  forgetKey,
  hasCode,
  NOT_FORGOTTEN_MESSAGES,
  randomToken,
} from "@holdfast/sdk/internal";
import { type AllowedNames, canAccessName } from "@holdfast/service/internal";

/** `once` keys, stored alongside the locks. */
export interface OnceKeys {
  /** Returns only the keys that aren't free. */
  inspect(keys: readonly string[], options?: { withResult: boolean }): Promise<ExplainedKey[]>;
  /**
   * Clears a key. If `fence` is given, clears only the attempt with that fencing token. The lock service records
   * `reason`.
   */
  forget(key: string, reason: string, fence: number | undefined): Promise<ForgetResult>;
  /**
   * Whether the API key can read this lock or its `once` key. Call this before reading, because the service records
   * denied reads in its audit log.
   */
  canRead(name: string): Promise<boolean>;
}

export function databaseOnceKeys(commands: CronCommands): OnceKeys {
  return {
    inspect: createKeyInspector(commands),
    forget: (key, _reason, fence) => forgetKey(commands, createForgetRequest(key, fence), {}),
    canRead: async () => true,
  };
}

export function serviceOnceKeys(client: Client): OnceKeys {
  const { transport } = clientInternals.get(client) as ClientInternals;
  let allowedNames: Promise<AllowedNames> | undefined;
  const fetchAllowedNames = () =>
    transport.call({ method: "GET", path: "v1/me" }, {}, ({ body: { scopes, prefixes, names } }) => {
      if (!Array.isArray(scopes) || !Array.isArray(prefixes)) return undefined;
      return scopes.includes("locks:read") ? ({ prefixes, names } as AllowedNames) : { prefixes: [] };
    });
  return {
    inspect: createKeyInspector(cronCommands(client)),
    forget: (key, reason, fence) =>
      transport.call(
        {
          path: "v1/once/forget",
          headers: { "idempotency-key": crypto.randomUUID() },
          body: { ...createForgetRequest(key, fence), reason },
        },
        {},
        ({ body: { state } }) => (isForgetResult(state) ? state : undefined),
      ),
    canRead(name) {
      // A proxy might not forward `v1/me`. In that case, assume that every name is allowed, and leave it to the service
      // to reject reads.
      allowedNames ??= fetchAllowedNames().catch((error: unknown) =>
        hasCode(error, "unavailable") ? Promise.reject(error) : { prefixes: [""] },
      );
      return allowedNames.then((names) => canAccessName(names, name));
    },
  };
}

function createKeyInspector(commands: CronCommands): OnceKeys["inspect"] {
  return async (keys, options) => {
    const explainedKeys = await Promise.all(keys.map((key) => explainKey(commands, key, options)));
    return explainedKeys.filter((report) => report !== undefined);
  };
}

function createForgetRequest(key: string, fence: number | undefined): ForgetAsk {
  return { once: key, id: randomToken(systemClock), ...(fence !== undefined && { fence }) };
}

function isForgetResult(state: unknown): state is ForgetResult {
  return state === "forgotten" || Object.hasOwn(NOT_FORGOTTEN_MESSAGES, String(state));
}
