import { canWorkInBackground, createBackgroundRunner, warnWithoutWaitUntil } from "../background-work.ts";
import { type Clock, checkClock, systemClock } from "../clock.ts";
import { checkPlainKeysNamespace } from "../commands/check-key-namespace.ts";
import type { LeaseCommands } from "../commands/lease-commands.ts";
import { type Connection, subscribeTo } from "../commands/lock-client-connection.ts";
import type { LockCommands } from "../commands/lock-commands.ts";
import { wakeUpChannel } from "../commands/notification-channels.ts";
import { invalid } from "../errors.ts";
import { createEmitter, type Emit, type EventListener } from "../events.ts";
import type { DefaultOptions } from "../lease/acquire-options.ts";
import { LeaseManager } from "../lease/manager.ts";
import { type ParsedDefaults, parseDefaults } from "../lease/parse-options.ts";
import type { WaitContext } from "../queue/wait-context.ts";
import { WakeUpStream } from "../queue/wake-up-stream.ts";
import { randomToken } from "../random-token.ts";
import { captureAsyncContext, isWorkerd, perRequest } from "../request-scope.ts";
import { withNamespaceCheck } from "../store/check-namespace-variable.ts";
import { chooseStore, STORE_OPTION_NAMES, type StoreOption } from "../store/choose-store.ts";
import { chooseNamespace } from "../store/namespace.ts";
import { defaultClock } from "../store/shared-clock.ts";
import type { Store, Subscribe } from "../store/store.ts";
import { checkKnown } from "../validate-arguments.ts";
import { BackgroundReleases } from "./background-releases.ts";
import { CloseController } from "./close-controller.ts";
import { shutdown } from "./shutdown.ts";

/** Options for a lock client, whether it uses a store or a custom connection. */
export interface ClientOptions {
  /** Overrides the built-in defaults for all of this client's calls. */
  readonly defaults?: DefaultOptions;
  /** Receives events about this client's locks. */
  readonly onEvent?: EventListener;
  /**
   * Like a Worker's `waitUntil`: lets `request` calls, renewals, and cleanup of failed calls continue after the
   * response is sent. Defaults to the platform's implementation on Vercel, Netlify, and Supabase.
   */
  readonly waitUntil?: (work: Promise<unknown>) => void;
  /** Replaces the platform's clock and random number source in tests. */
  readonly clock?: Clock;
}

/** Options for `createLocks` and `createMutexes`. */
export interface LocksOptions extends ClientOptions, StoreOption {
  /**
   * Isolates applications that share a database. Must be 1 to 64 characters from A-Z a-z 0-9 _ . : - . Default: the
   * `HOLDFAST_NAMESPACE` environment variable if the database is also configured through the environment, otherwise
   * `holdfast`. Calls reject with `invalid-argument` if that default would ignore the variable.
   */
  readonly namespace?: string | undefined;
  /**
   * The one namespace in which `update` and `transaction` can use any Redis key. In every other namespace, they reject
   * a key that doesn't contain that namespace between separators (`:`, `/`, a brace, or either end). The namespace can also
   * be in a Redis client's `keyPrefix`. Pass production's namespace as a constant, so that staging still rejects
   * production's keys. Memory stores and Durable Objects accept any key. Default: `holdfast`.
   */
  readonly plainKeysNamespace?: string | undefined;
}

export const CLIENT_OPTIONS: readonly string[] = ["defaults", "onEvent", "waitUntil", "clock"];

export interface ClientContext<Commands extends LeaseCommands = LeaseCommands> {
  readonly clock: Clock;
  /** @throws HoldfastError `invalid-argument` when the client is closed. */
  readonly commands: Commands;
  readonly subscribe: Subscribe | undefined;
  readonly defaults: ParsedDefaults;
  readonly plainKeysNamespace: string | undefined;
  readonly closeController: CloseController;
  readonly backgroundReleases: BackgroundReleases;
  canWorkInBackground(): boolean;
  /** The context for waiting and renewing. In a Worker, each request gets its own, with separate streams and timers. */
  readonly current: WaitContext<Commands>;
}

export type LocksContext = ClientContext<LockCommands>;

/** Performs no I/O. Assumes option names are already validated. */
export function createClientContext<Commands extends LeaseCommands>(
  connection: Connection<Commands>,
  { onEvent, waitUntil, clock = connection.defaultClock ?? systemClock, ...options }: ClientOptions,
): ClientContext<Commands> {
  const {
    maker: apiName = "createLocksOver",
    commands: commandsOrFactory,
    subscribe,
    owner,
    onHandOver,
  } = connection;
  checkClock(clock);
  for (const [name, fn] of Object.entries({ onEvent, waitUntil }))
    if (fn !== undefined && typeof fn !== "function") throw invalid(`${name} must be a function.`);
  const emit = createEmitter(onEvent);
  const commands = typeof commandsOrFactory === "function" ? commandsOrFactory(emit) : commandsOrFactory;
  const background = createBackgroundRunner(apiName, waitUntil);
  // Work that's shared between calls runs in the async context where the client was created. In a Worker, that context
  // is captured below instead, once per request.
  const clientAsyncContext = isWorkerd() ? undefined : captureAsyncContext();
  const getWaitContext = perRequest((): WaitContext<Commands> => {
    warnWithoutWaitUntil(apiName, waitUntil);
    const shared = clientAsyncContext ?? captureAsyncContext();
    const manager = new LeaseManager(clock, emit, commands, background, shared);
    const channel = wakeUpChannel(randomToken(clock));
    manager.onHandOver = onHandOver;
    return {
      clock,
      emit,
      commands,
      manager,
      awaitedNames: new Set(),
      health: {},
      wakeUps: new WakeUpStream(clock, subscribe, channel, {
        isHoldingLock: () => manager.leases.size > 0,
        shared,
      }),
      channel: subscribe && channel,
      owner,
    };
  });
  const closeController = new CloseController(
    () => invalid("this lock client is closed. Create a new one."),
    async (until) => shutdown(getWaitContext().manager, until),
  );
  return {
    clock,
    subscribe,
    defaults: parseDefaults(options.defaults, closeController.signal),
    plainKeysNamespace: connection.plainKeysNamespace,
    closeController,
    backgroundReleases: new BackgroundReleases(clock),
    canWorkInBackground: () => canWorkInBackground(waitUntil),
    get commands() {
      closeController.check();
      return commands;
    },
    get current() {
      return getWaitContext();
    },
  };
}

/** `apiName` is the name of the public function that was called. */
export function connectToStore<Commands extends LeaseCommands>(
  apiName: string,
  options: LocksOptions,
  createCommands: (store: Store, namespace: string, emit: Emit) => Commands,
): Connection<Commands> {
  const store = withNamespaceCheck(apiName, chooseStore(apiName, options), options.namespace);
  const optionNames = [...STORE_OPTION_NAMES, "namespace", "plainKeysNamespace", ...CLIENT_OPTIONS];
  const { plainKeysNamespace } = checkKnown(options, optionNames, `${apiName} option`);
  checkPlainKeysNamespace(plainKeysNamespace);
  const namespace = chooseNamespace(store, options.namespace);
  return {
    maker: apiName,
    defaultClock: defaultClock(store),
    plainKeysNamespace,
    // A guard that's given a lease reads `lockNamespace` from the lease's commands.
    commands: (emit) =>
      namespace.bind((name) => Object.assign(createCommands(store, name, emit), { lockNamespace: name })),
    subscribe:
      store.subscribe && ((...args) => (subscribeTo(store, namespace.current()) as Subscribe)(...args)),
  };
}
