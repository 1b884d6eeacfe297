import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { Miniflare } from "miniflare";

/** A Worker in workerd, Cloudflare's runtime. */
export interface RunningWorker {
  readonly url: string;
  stop(): Promise<void>;
}

export interface WorkerdOptions {
  readonly name: string;
  /** ES modules by path. The first is the main module. */
  readonly modules: ReadonlyMap<string, string>;
  readonly compatibility: WorkerCompatibility;
  readonly env?: Readonly<Record<string, string>>;
  /** The inspector port, or 0 for any free port. Default: no inspector. */
  readonly inspectorPort?: number;
  /** Whether `/cdn-cgi/local/scheduled?cron=…&time=…` triggers the Worker's schedule. Default false. */
  readonly schedulable?: boolean;
  /** Whether to discard what the Worker logs. Default false. */
  readonly discardsLogs?: boolean;
  /** The binding name of a queue that the Worker also consumes. */
  readonly queue?: string;
  /** A Workflow that the Worker exports. */
  readonly workflow?: { readonly binding: string; readonly exportName: string };
  /** A SQLite-backed Durable Object class that the Worker exports. */
  readonly durableObject?: { readonly binding: string; readonly exportName: string };
  /** Other Workers, keyed by service binding name. */
  readonly services?: Readonly<Record<string, WorkerdOptions>>;
  /** Static files, served through the binding. */
  readonly assets?: {
    readonly binding: string;
    readonly files: {
      readonly directory: string;
      readonly htmlHandling: "none";
      readonly runWorkerFirst: boolean;
    };
  };
}

/** The runtime version that a Worker was written for. */
export interface WorkerCompatibility {
  readonly compatibilityDate: string;
  readonly compatibilityFlags: string[];
}

/** Starts a Worker on a free port. */
export async function startWorkerd(options: WorkerdOptions): Promise<RunningWorker> {
  const { inspectorPort, schedulable = false, services = {} } = options;
  const miniflare = new Miniflare({
    host: "127.0.0.1",
    port: 0,
    cf: false,
    ...(inspectorPort !== undefined && { inspectorPort }),
    ...(options.discardsLogs && { handleStructuredLogs() {} }),
    unsafeTriggerHandlers: schedulable,
    workers: [options, ...Object.values(services)].map(toMiniflareWorker),
  });
  const { origin } = await miniflare.ready;
  return { url: origin, stop: () => miniflare.dispose() };
}

function toMiniflareWorker(options: WorkerdOptions) {
  const {
    name,
    modules,
    compatibility,
    env = {},
    assets,
    queue,
    workflow,
    durableObject,
    services = {},
  } = options;
  const [mainModule = ""] = modules.keys();
  return {
    config: {
      name,
      ...compatibility,
      manifest: {
        mainModule,
        // Nothing is read from this folder. Module paths are relative to it.
        modulesRoot: tmpdir(),
        modules: Object.fromEntries(
          [...modules].map(([path, contents]) => [path, { type: "esm" as const, contents }]),
        ),
      },
      env: {
        ...Object.fromEntries(
          Object.entries(env).map(([variable, value]) => [variable, { type: "text" as const, value }]),
        ),
        ...Object.fromEntries(
          Object.entries(services).map(([binding, { name }]) => [
            binding,
            { type: "worker" as const, worker: name },
          ]),
        ),
        ...(assets && { [assets.binding]: { type: "assets" as const } }),
        ...(queue && { [queue]: { type: "queue" as const, name } }),
        ...(workflow && {
          [workflow.binding]: {
            type: "workflow" as const,
            name,
            worker: name,
            exportName: workflow.exportName,
          },
        }),
        ...(durableObject && {
          [durableObject.binding]: {
            type: "durable-object" as const,
            worker: name,
            exportName: durableObject.exportName,
          },
        }),
      },
      ...(queue && { triggers: [{ type: "queue" as const, name, maxBatchTimeout: 0 }] }),
      exports: {
        ...(workflow && { [workflow.exportName]: { type: "workflow" as const, name } }),
        ...(durableObject && {
          [durableObject.exportName]: { type: "durable-object" as const, storage: "sqlite" as const },
        }),
      },
      ...(assets && { assets: { ...assets.files, hasUserWorker: true } }),
    },
  };
}

export function workerdVersion(): string {
  const miniflarePath = createRequire(import.meta.url).resolve("miniflare");
  return createRequire(miniflarePath)("workerd/package.json").version;
}
