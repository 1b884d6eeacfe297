import type { CommandEngine } from "../../gateway/engine/engine.ts";
import { Executor, readServerFacts } from "../../gateway/execution/executor.ts";
import { readCommands, readTarget } from "../../gateway/http/body.ts";
import { RequestProblem } from "../../gateway/http/request-problem.ts";
import { answerOf, errorBody, plainValue, type Reply } from "../../gateway/reply.ts";
import type { FindScriptFault } from "../../gateway/scripts/fault-injector.ts";
import type { ReadRequest } from "../fetch-request.ts";
import { type CarriedOut, createCarryOut } from "./deprecated.ts";
import { bootValkey, type ServerReply, type Valkey, type ValkeyConnection } from "./valkey.ts";
import type { VirtualTime } from "./virtual-time.ts";

export const EPOCH_MS: number = Date.UTC(2026, 0, 1);
const ORIGIN = /^\w+:\/\/[^/?#]+/;

/**
 * An in-process serverless Redis with fault injection. Runs the gateway's REST protocol on real Valkey, without
 * sockets.
 */
export interface SimulatedServer {
  /**
   * Executes a request and returns the response, or `undefined` while the server is down.
   *
   * @param inScripts - Faults to inject into the request's scripts.
   */
  execute(request: ReadRequest, inScripts?: FindScriptFault): Promise<ServerAnswer | undefined>;
  /**
   * @deprecated Use `execute`. You can read this method's result directly or `await` it. Don't call `then` on the
   * result, because it's `undefined` while the server is down.
   * @param stopAfter - Stops scripts after this many commands. If it's a function, this behaves like `execute`.
   */
  carryOut(request: ReadRequest, stopAfter?: number | FindScriptFault): CarriedOut;
  /** Stops the next matching script after `after` commands. */
  stopNext(after: number, fits: (command: readonly string[]) => boolean): PlannedStop;
  /**
   * Subscribes until you call the returned function or the server disconnects. Returns `undefined` while the server is
   * down.
   */
  subscribe(
    channel: string,
    onMessage: (message: string) => void,
    onEnd: () => void,
  ): (() => void) | undefined;
  /** Runs a command directly, without a network. */
  command(...args: readonly string[]): ServerReply;
  /** The server's clock in milliseconds since the epoch. */
  wallMs(): number;
  /** Calls the listener after each client command. */
  onCommand(listener: CommandListener, look?: Look): void;
  /** Drops all connections and stops responding for `downMs`. `data` controls what survives the restart. */
  restart(downMs: number, data: "kept" | "lost" | "as copied"): void;
  /** Snapshots the data for a later failover, simulating a lagging replica. */
  copy(): void;
  /** Changes the server's clock by `ms`. */
  stepClock(ms: number): void;
  /** Simulates full memory, rejecting writes for `forMs` or until a restart. */
  fillMemory(forMs: number): void;
  /** Freezes for `forMs` or until a restart, then executes the pending requests. */
  pause(forMs: number): void;
  /** Adds `byMs` of latency to each request for `forMs`. */
  slowDown(byMs: number, forMs: number): void;
  /** How long a request arriving now waits before it runs. */
  waitMs(): number;
  /** Ends any outage, freeze, slowdown, or memory shortage. */
  heal(): void;
}

export interface PlannedStop {
  /** True if the script was stopped, false if it finished first, or `undefined` if none has matched yet. */
  readonly stopped: boolean | undefined;
}

/** How a server's clock differs from the true time. */
export interface ServerClock {
  readonly skewMs: number;
  readonly rate: number;
}

/**
 * Receives each command the simulated server executes, with its reply.
 *
 * @param seen the replies to the listener's `look` commands.
 * @param isDuplicate whether the network already delivered this request. A client's retry is a new request.
 */
export type CommandListener = (
  args: readonly string[],
  reply: ServerReply,
  seen: readonly ServerReply[],
  isDuplicate?: boolean,
) => void;

/** Returns commands to run right after a client's command, before anything else. */
export type Look = (args: readonly string[]) => readonly (readonly string[])[];

/** An HTTP response from the simulated server. */
export interface ServerAnswer {
  readonly status: number;
  readonly body: string;
}

interface Copied {
  readonly key: string;
  readonly value: Buffer;
  readonly expiresAt: string;
}

let facts: ReturnType<typeof readServerFacts> | undefined;

/** @param clock default: the true time. */
export async function startServer(
  time: Pick<VirtualTime, "nowMs" | "at" | "entered">,
  { skewMs, rate }: ServerClock = { skewMs: 0, rate: 1 },
): Promise<SimulatedServer> {
  let offsetMs = EPOCH_MS + skewMs;
  const wallMs = () => offsetMs + time.nowMs * rate;
  const valkey = await bootValkey(wallMs);
  const main = valkey.connect();
  // Run the server's periodic tasks less often. Simulated time jumps from one event to the next, and the tasks don't
  // need to run after every jump.
  main.call("CONFIG", "SET", "hz", "1");
  const subscribers = createSubscribers(valkey);
  const engine = engineOver(main, subscribers);
  facts ??= readServerFacts(engine);
  const executor = new Executor(engine, await facts, { faults: true, strictKeyLocking: false });
  const watchers: { readonly listener: CommandListener; readonly look: Look }[] = [];
  const delivered = new WeakSet<ReadRequest>();
  let upAgainAt = 0;
  let fullUntil = 0;
  let pausedUntil = 0;
  let slow = { byMs: 0, untilMs: 0 };
  let copied: Copied[] = [];
  const stops: {
    readonly after: number;
    readonly fits: (command: readonly string[]) => boolean;
    stopped: boolean | undefined;
  }[] = [];

  function tell(args: readonly string[], reply: Reply, isDuplicate = false): void {
    const looks = watchers.map(({ look }) => look(args));
    const seen = main.calls(looks.flat());
    for (const [i, { listener }] of watchers.entries())
      listener(args, plainValue(reply) as ServerReply, seen.splice(0, looks[i]?.length), isDuplicate);
  }

  /** "0" means no limit. */
  function limitMemory(bytes: string): void {
    main.call("CONFIG", "SET", "maxmemory", bytes);
  }

  function copy(): void {
    const keys = main.call("KEYS", "*") as readonly string[];
    copied = keys.map((key) => ({
      key,
      value: main.send(["DUMP", key]) as Buffer,
      expiresAt: String(main.call("PEXPIRETIME", key)),
    }));
  }

  /** A scheduled stop takes precedence over other script faults. */
  const withStops =
    (inScripts: FindScriptFault | undefined): FindScriptFault =>
    (script) => {
      const planned = stops.find(({ fits }) => fits(script));
      if (!planned) return inScripts?.(script);
      const ended = (outcome: { readonly stopped: boolean } | undefined) => {
        if (!outcome) return;
        planned.stopped = outcome.stopped;
        stops.splice(stops.indexOf(planned), 1);
      };
      return { afterCalls: planned.after, refusesPublish: false, ended };
    };

  const carryOut = createCarryOut({
    table: (await facts).commands,
    time,
    isDown: () => time.nowMs < upAgainAt,
    withStops,
    execute: (request, inScripts) => server.execute(request, inScripts),
    send(sent, args, replyTo) {
      const reply = replyTo(main.send(sent));
      subscribers.deliver();
      tell(args, reply);
      return reply;
    },
  });

  const server: SimulatedServer = {
    carryOut,
    async execute(request, inScripts) {
      const { url, method, body, resend } = request;
      const isDuplicate = delivered.has(request);
      delivered.add(request);
      time.entered();
      if (time.nowMs < upAgainAt) return undefined;
      const find = withStops(inScripts);
      try {
        const target = readTarget(url.replace(ORIGIN, ""));
        const { kind, commands } = readCommands(target, method === "GET" ? undefined : body);
        let outcome: Reply[] | Error = [];
        if (kind === "transaction") outcome = await executor.transaction(commands, "full", find);
        else
          for (const command of commands) {
            const [reply = null] = await executor.run([command], "full", find);
            tell(command.args.map(String), reply, isDuplicate);
            outcome.push(reply);
          }
        const encoding = new Headers(resend.headers).get("upstash-encoding") === "base64" ? "base64" : "utf8";
        const answer = answerOf(kind, outcome, { resp2: false, encoding });
        return { status: answer.status, body: String(answer.body) };
      } catch (error) {
        if (!(error instanceof RequestProblem)) throw error;
        return { status: error.status, body: errorBody(error.message) };
      }
    },
    stopNext(after, fits) {
      const planned = { after, fits, stopped: undefined };
      stops.push(planned);
      return planned;
    },
    subscribe: (...subscription) => (time.nowMs < upAgainAt ? undefined : subscribers.add(...subscription)),
    command(...args) {
      const reply = main.call(...args);
      subscribers.deliver();
      return reply;
    },
    wallMs,
    onCommand: (listener, look = () => []) => void watchers.push({ listener, look }),
    restart(downMs, data) {
      upAgainAt = Math.max(upAgainAt, time.nowMs + downMs);
      fullUntil = time.nowMs;
      pausedUntil = time.nowMs;
      limitMemory("0");
      valkey.renewRunId();
      subscribers.cut();
      main.call("SCRIPT", "FLUSH");
      if (data !== "kept") main.call("FLUSHALL");
      if (data !== "as copied") return;
      for (const { key, value, expiresAt } of copied)
        main.call("RESTORE", key, expiresAt === "-1" ? "0" : expiresAt, value, "ABSTTL");
    },
    copy,
    stepClock(ms) {
      offsetMs += ms;
    },
    fillMemory(forMs) {
      fullUntil = Math.max(fullUntil, time.nowMs + forMs);
      limitMemory("1");
      time.at(fullUntil, () => {
        if (time.nowMs >= fullUntil) limitMemory("0");
      });
    },
    pause(forMs) {
      pausedUntil = Math.max(pausedUntil, time.nowMs + forMs);
    },
    slowDown(byMs, forMs) {
      slow = { byMs, untilMs: time.nowMs + forMs };
    },
    waitMs: () => Math.max(pausedUntil - time.nowMs, 0) + (time.nowMs < slow.untilMs ? slow.byMs : 0),
    heal() {
      upAgainAt = fullUntil = pausedUntil = slow.untilMs = time.nowMs;
      limitMemory("0");
    },
  };
  return server;
}

/** All clients can share the connection because commands run one at a time. */
function engineOver(main: ValkeyConnection, subscribers: Subscribers): CommandEngine {
  const connection = {
    async send(args: Parameters<ValkeyConnection["send"]>[0]) {
      const reply = main.send(args);
      subscribers.deliver();
      return reply;
    },
  };
  return {
    shared: async () => connection,
    isolated: (use) => use(connection),
    own: (_, args) => connection.send(args),
  };
}

type Subscribers = ReturnType<typeof createSubscribers>;

function createSubscribers(valkey: Valkey) {
  const all = new Set<{ connection: ValkeyConnection; onMessage(message: string): void; onEnd(): void }>();
  return {
    add(channel: string, onMessage: (message: string) => void, onEnd: () => void) {
      const subscriber = { connection: valkey.connect(), onMessage, onEnd };
      subscriber.connection.call("SUBSCRIBE", channel);
      all.add(subscriber);
      return () => {
        if (all.delete(subscriber)) subscriber.connection.close();
      };
    },
    /** Call this after each command. */
    deliver() {
      for (const { connection, onMessage } of [...all])
        for (const message of connection.pushed())
          if (Array.isArray(message) && message[0] === "message") onMessage(String(message[2]));
    },
    cut() {
      for (const subscriber of [...all]) {
        all.delete(subscriber);
        subscriber.connection.close();
        subscriber.onEnd();
      }
    },
  };
}
