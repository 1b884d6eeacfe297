import { createBackgroundRunner } from "../core/background-work.ts";
import { checkClock } from "../core/clock.ts";
import { invalid } from "../core/errors.ts";
import { createEmitter, type Emit, notify } from "../core/events.ts";
import { type Clock, type LockEvent, type Locks, type Store, systemClock } from "../core/index.ts";
import { createTaskMutexes, type TaskMutexes } from "../core/kinds/mutexes.ts";
import { withNamespaceCheck } from "../core/store/check-namespace-variable.ts";
import { chooseStore, STORE_OPTION_NAMES, type StoreOption } from "../core/store/choose-store.ts";
import { chooseNamespace, type NamespaceProvider } from "../core/store/namespace.ts";
import { defaultClock } from "../core/store/shared-clock.ts";
import { checkKeepsValues } from "../core/store/wrong-redis-client-error.ts";
import { checkKnown } from "../core/validate-arguments.ts";
import type { CronCommands, SkipReason, Task, TaskCommands } from "./commands/task-commands.ts";
import { type InspectsLocks, inspectLocks, type LockState } from "./commands/task-reader.ts";
import {
  type Closable,
  createInFlightRuns,
  type InFlightRuns,
  trackBackgroundWork,
} from "./graceful-shutdown.ts";
import { checkFunction, checkText, TASK_LIMITS } from "./limits-and-validation.ts";

/** An event about this client's runs. Durations are in milliseconds. Events never contain results or secrets. */
export type RunEvent =
  /** The function is about to be called. */
  | { readonly type: "run-began"; readonly task: Task; readonly attempt: number; readonly fence: number }
  /** The function finished. `recorded` indicates whether the store saved the outcome. */
  | {
      readonly type: "run-ended";
      readonly task: Task;
      readonly attempt: number;
      readonly fence: number;
      readonly state: "succeeded" | "failed" | "abandoned";
      readonly recorded: boolean;
      readonly durationMs: number;
    }
  /** This call didn't run the function. */
  | { readonly type: "run-skipped"; readonly task: Task; readonly why: SkipReason };

/** A run or lock event. */
export type CronEvent = LockEvent | RunEvent;

/** An event listener. It can be async; errors are ignored. */
export type CronEventListener = (event: CronEvent) => unknown;

/** Provides access to task state and locks, for both jobs and `once`. */
export interface CronBackend {
  readonly commands: CronCommands;
  readonly locks: Locks;
}

/** Options shared by all cron and `once` clients, regardless of transport. */
export interface CronClientOptions {
  /**
   * This client's name in a job's history and on a running `once` key's lock. Length: 1 to 128 UTF-16 code units.
   * Default: none.
   */
  readonly host?: string;
  /** Receives run events, plus lock events if this client creates its own locks. */
  readonly onEvent?: CronEventListener;
  /**
   * Keeps background work alive after the response, like a Worker's `ctx.waitUntil`. Default on Vercel, Netlify, and
   * Supabase: the platform's implementation.
   */
  readonly waitUntil?: (work: Promise<unknown>) => void;
  /** Replaces the platform's clock and random number source in tests. */
  readonly clock?: Clock;
}

/** Store options for `createOnce` and `createCron`. */
export interface StoreContextOptions extends CronClientOptions, StoreOption {
  /**
   * Isolates apps that share a database. Must be 1 to 64 characters from A-Z a-z 0-9 _ . : - . Default: the
   * `HOLDFAST_NAMESPACE` environment variable if the database is also configured from the environment, otherwise
   * `holdfast`. Calls reject with `invalid-argument` if that default would ignore the variable.
   */
  readonly namespace?: string | undefined;
  /** A locks client with the same store and namespace, to share its event stream. Default: a new client. */
  readonly locks?: Locks;
}

/** A database holding both records and locks, so one script can access both. */
export interface OwnDatabase {
  readonly store: Store;
  readonly namespace: NamespaceProvider;
  readonly locks: TaskMutexes;
  readonly emit: Emit;
}

export interface RunsClientContext<Commands = CronCommands> {
  readonly commands: Commands;
  /** Jobs only need exclusive locks, so this may be a subset of the backend's lock methods. */
  readonly locks: Pick<TaskMutexes, "acquire" | "tryAcquire"> & InspectsLocks;
  /** Set if this client created its own locks. Caller-supplied locks may use another database. */
  readonly database?: OwnDatabase;
  /** Unknown with another backend, such as the lock service. */
  readonly namespace?: NamespaceProvider;
  readonly clock: Clock;
  readonly host: string | null;
  readonly emit: (event: RunEvent) => void;
  readonly background: (work: Promise<unknown>) => void;
  /** Tracks the calls in progress and their leases for `close()`. */
  readonly open: InFlightRuns;
  /** What this client was created from, so a job's steps can use the same database. */
  readonly settings:
    | { readonly store: Store; readonly options: StoreContextOptions }
    | { readonly backend: CronBackend; readonly options: CronClientOptions };
}

/** Omits job commands, which would pull the schedule parser into the bundle. */
export type TaskContext = RunsClientContext<TaskCommands>;

const CLIENT_OPTIONS: readonly string[] = ["host", "onEvent", "waitUntil", "clock"];

export function createStoreContext<Commands extends TaskCommands>(
  apiName: string,
  options: StoreContextOptions,
  createCommands: (store: Store, namespace: string, locks?: InspectsLocks) => Commands,
): RunsClientContext<Commands> {
  const store = withNamespaceCheck(apiName, chooseStore(apiName, options), options.namespace);
  const {
    store: _store,
    env: _env,
    namespace: namespaceOption,
    locks,
    clock = defaultClock(store),
    ...otherOptions
  } = checkKnown(
    options,
    [...STORE_OPTION_NAMES, "namespace", "locks", ...CLIENT_OPTIONS],
    `${apiName} option`,
  );
  const clientOptions = { ...otherOptions, clock };
  checkKeepsValues(apiName, store);
  // Without `store`, records would go to the default store, which may not be the database that `locks` uses.
  if (locks !== undefined && !("store" in options))
    throw invalid(`${apiName}: if you set "locks", set "store" to the store it uses.`);
  const namespace = chooseNamespace(store, namespaceOption);
  const commands = namespace.bind((namespaceName) => createCommands(store, namespaceName, locks));
  const settings = { store, options };
  if (locks !== undefined)
    return { ...createContext(apiName, { commands, locks }, clientOptions), namespace, settings };
  const { host: _, ...lockOptions } = clientOptions;
  const mutexes = createTaskMutexes(apiName, { store, namespace: namespaceOption, ...lockOptions });
  const inspect = async (lockName: string) => {
    const [lockState] = await inspectLocks(store, namespace.current(), [lockName], {});
    return lockState as LockState;
  };
  const clientContext = createContext(
    apiName,
    { commands, locks: { ...mutexes, inspect } },
    clientOptions,
    mutexes,
  );
  return {
    ...clientContext,
    namespace,
    settings,
    database: { store, namespace, locks: mutexes, emit: createEmitter(clientOptions.onEvent) },
  };
}

export function createBackendContext(
  apiName: string,
  backend: CronBackend,
  options: CronClientOptions,
): RunsClientContext {
  checkKnown(backend, ["commands", "locks"], "backend option");
  const clientOptions = checkKnown(options, CLIENT_OPTIONS, `${apiName} option`);
  return { ...createContext(apiName, backend, clientOptions), settings: { backend, options } };
}

function createContext<Commands>(
  apiName: string,
  { commands, locks }: Pick<RunsClientContext<Commands>, "commands" | "locks">,
  { host, onEvent, waitUntil, clock = systemClock }: CronClientOptions,
  ownedLocksClient?: Closable,
): Omit<RunsClientContext<Commands>, "settings"> {
  checkClock(clock);
  checkFunction("onEvent", onEvent);
  checkFunction("waitUntil", waitUntil);
  for (const [name, value] of Object.entries({ commands, locks }))
    if (typeof value !== "object" || value === null) throw invalid(`backend.${name} must be an object.`);
  if (host !== undefined) checkText("host", host, TASK_LIMITS.hostLength);
  const inFlightRuns = createInFlightRuns(apiName, clock, ownedLocksClient);
  return {
    commands,
    locks,
    clock,
    host: host ?? null,
    emit: (event) => notify(onEvent, event),
    background: trackBackgroundWork(inFlightRuns, createBackgroundRunner(apiName, waitUntil)),
    open: inFlightRuns,
  };
}
