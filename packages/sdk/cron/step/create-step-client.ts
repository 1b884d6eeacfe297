import { createOnceFor, createOnceOver, type Once } from "../../once/create-once.ts";
import type { RunsClientContext } from "../../runs/client-context.ts";
import type { Closable } from "../../runs/graceful-shutdown.ts";

/**
 * Creates a `once` client on a job's database. A step can't use the job's own client, which rejects new calls as soon as
 * `close()` is called, although the job has until the deadline to finish.
 */
export function createStepClient({ settings, namespace, clock }: RunsClientContext): Once & Closable {
  if ("backend" in settings) return createOnceOver(settings.backend, settings.options);
  const { env: _env, ...options } = settings.options;
  return createOnceFor("step", { ...options, store: settings.store, namespace: namespace?.current(), clock });
}
