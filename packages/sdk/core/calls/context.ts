import { canWorkInBackground, createBackground, warnWithoutWaitUntil } from "../background.ts";
import { checkKnown } from "../check.ts";
import { type Clock, checkClock, systemClock } from "../clock.ts";
import { wakeUpChannel } from "../commands/channels.ts";
import { type Connection, subscribeTo } from "../commands/connection.ts";
import type { LeaseCommands } from "../commands/lease-commands.ts";
import type { LockCommands } from "../commands/lock-commands.ts";
import { randomToken } from "../commands/target.ts";
import { invalid } from "../errors.ts";
import { type Emit, type EventListener, emitter } from "../events.ts";
import { LeaseKeeper } from "../lease/keeper.ts";
import { type DefaultOptions, type ParsedDefaults, parseDefaults } from "../lease/options.ts";
import type { WaitContext } from "../queue/context.ts";
import { WakeUps } from "../queue/wake-ups.ts";
import { captureContext, isWorkerd, perRequest } from "../request-scope.ts";
import { chooseNamespace } from "../store/namespace.ts";
import { defaultClock } from "../store/shared-clock.ts";
import type { Store, Subscribe } from "../store/store.ts";
import { chooseStore, STORE_OPTION, type StoreOption } from "../store/store-option.ts";
import { BackgroundReleases } from "./background-releases.ts";
import { Closing } from "./closing.ts";
import { windDown } from "./wind-down.ts";

/** Options of a client of locks, over a store or over another connection. */
export interface ClientOptions {
  /** Replaces the built-in defaults for all calls of this client. */
  readonly defaults?: DefaultOptions;
  /** Receives events about this client's locks. */
  readonly onEvent?: EventListener;
  /**
   * Keeps work alive after the response, like `waitUntil` of a Worker: `request`, renewal, and the cleanup after
   * failed calls. Default on Vercel, Netlify and Supabase: the platform's own.
   */
  readonly waitUntil?: (work: Promise<unknown>) => void;
  /** Replaces the platform's clock and random numbers, for tests. */
  readonly clock?: Clock;
}

/** The options of `createLocks` and `createMutexes`. */
export interface LocksOptions extends ClientOptions, StoreOption {
  /**
   * Separates applications that share a database: 1 to 64 of A-Z a-z 0-9 _ . : - . Default: the variable
   * `HOLDFAST_NAMESPACE` if the database comes from variables too, and otherwise `holdfast`.
   */
  readonly namespace?: string | undefined;
}

export const CLIENT_OPTIONS: readonly string[] = ["defaults", "onEvent", "waitUntil", "clock"];

/** What the locks of one client share. */
export interface ClientContext<Commands extends LeaseCommands = LeaseCommands> {
  readonly clock: Clock;
  /** @throws HoldfastError `invalid-argument` when the client is closed. */
  readonly commands: Commands;
  readonly subscribe: Subscribe | undefined;
  readonly defaults: ParsedDefaults;
  readonly closing: Closing;
  readonly releases: BackgroundReleases;
  canWorkInBackground(): boolean;
  /** In a Worker, each request has its own streams and timers. */
  readonly current: WaitContext<Commands>;
}

/** The context of a client that has every kind of lock. */
export type LocksContext = ClientContext<LockCommands>;

/** Does no I/O. Option names have been checked already. */
export function createContext<Commands extends LeaseCommands>(
  connection: Connection<Commands>,
  { onEvent, waitUntil, clock = connection.defaultClock ?? systemClock, ...options }: ClientOptions,
): ClientContext<Commands> {
  const { maker = "createLocksOver", commands: given, subscribe, owner, onHandOver } = connection;
  checkClock(clock);
  for (const [name, fn] of Object.entries({ onEvent, waitUntil }))
    if (fn !== undefined && typeof fn !== "function") throw invalid(`${name} must be a function.`);
  const emit = emitter(onEvent);
  const commands = typeof given === "function" ? given(emit) : given;
  const background = createBackground(maker, waitUntil);
  // What several callers share runs in the context in which the client was created. A Worker needs one per request.
  const ownContext = isWorkerd() ? undefined : captureContext();
  const current = perRequest((): WaitContext<Commands> => {
    warnWithoutWaitUntil(maker, waitUntil);
    const shared = ownContext ?? captureContext();
    const keeper = new LeaseKeeper(clock, emit, commands, background, shared);
    const channel = wakeUpChannel(randomToken(clock));
    keeper.onHandOver = onHandOver;
    return {
      clock,
      emit,
      commands,
      keeper,
      awaited: new Set(),
      wakeUps: new WakeUps(clock, subscribe, channel, { isHolding: () => keeper.leases.size > 0, shared }),
      channel: subscribe && channel,
      owner,
    };
  });
  const closing = new Closing(
    () => invalid("these locks are closed. Create new ones to go on."),
    async (until) => windDown(current().keeper, until),
  );
  return {
    clock,
    subscribe,
    defaults: parseDefaults(options.defaults, closing.signal),
    closing,
    releases: new BackgroundReleases(clock),
    canWorkInBackground: () => canWorkInBackground(waitUntil),
    get commands() {
      closing.check();
      return commands;
    },
    get current() {
      return current();
    },
  };
}

/** The connection from the options. `maker` is the public function that was called. */
export function connectToStore<Commands extends LeaseCommands>(
  maker: string,
  options: LocksOptions,
  commandsOf: (store: Store, namespace: string, emit: Emit) => Commands,
): Connection<Commands> {
  const store = chooseStore(maker, options);
  checkKnown(options, [...STORE_OPTION, "namespace", ...CLIENT_OPTIONS], `${maker} option`);
  const namespace = chooseNamespace(maker, store, options.namespace);
  return {
    maker,
    defaultClock: defaultClock(store),
    commands: (emit) => namespace.bind((name) => commandsOf(store, name, emit)),
    subscribe:
      store.subscribe && ((...args) => (subscribeTo(store, namespace.current()) as Subscribe)(...args)),
  };
}
