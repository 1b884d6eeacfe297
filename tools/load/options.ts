import { parseArgs } from "node:util";

export interface LoadOptions {
  /** Selects the defaults and the docs section to update. */
  readonly command: "load" | "soak";
  readonly minutes: number;
  readonly clients: number;
  /** The fraction of clients that use the SDK, from 0 to 1. */
  readonly sdk: number;
  /** Cycles started per second across all clients. */
  readonly rate: number;
  readonly faults: number;
  readonly redisServer: boolean;
  readonly compare: boolean;
  readonly history: boolean;
  readonly drain: boolean;
  /** Path of the JSON report. */
  readonly report: string;
  /** The docs page to update with the results. */
  readonly page: string | undefined;
}

type Numeric = readonly [load: number, soak: number, what: string, least: number, most: number];
type Switch = readonly [load: boolean, soak: boolean, what: string];

const NUMBERS = {
  minutes: [1, 30, "how long the clients work", 0.05, 1440],
  clients: [200, 200, "how many clients there are", 1, 2000],
  sdk: [0, 0.8, "share of them that use the SDK; the others use the HTTP API", 0, 1],
  rate: [100, 25, "cycles started per second, by all clients", 0.1, 1000],
  faults: [0.1, 0.02, "share of the requests to the database that a fault hits; 0 for none", 0, 0.5],
} as const satisfies Record<string, Numeric>;
const SWITCHES = {
  compare: [true, false, "measure a handler with a single request, too"],
  history: [true, false, "let the service write its history"],
  drain: [false, true, "wait at the end, up to five minutes, until the last key has expired"],
  "redis-server": [false, false, "use redis-server, not the embedded Valkey"],
} as const satisfies Record<string, Switch>;

const rows = Object.entries<Numeric | Switch>({ ...NUMBERS, ...SWITCHES }).map(
  ([name, [load, soak, what]]) => {
    const shown = (value: number | boolean) =>
      String(typeof value === "number" ? value : value ? "yes" : "no").padStart(6);
    return `  --${name.padEnd(14)}${shown(load)}${shown(soak)}   ${what}`;
  },
);

export const USAGE = `Usage: npm run load -- [options]
       npm run load -- --soak [options]

Runs the lock service and many clients, with faults between the service and its
database. Checks that no lock was held twice, that every failure is explained by
a fault, and that memory, timers, sockets and keys do not accumulate. Both
commands run the same program, with different defaults:

                    load  soak
${rows.join("\n")}
  --docs                        replace the results in docs/maintainers/load.md
  --help                        this text

--no-compare, --no-history and --no-drain turn an option off.
Exit code: 0 if no problem was found, 1 if one was, 2 for an invalid option, 130
when interrupted.
`;

/** @throws Error naming the invalid option. */
export function readOptions(args: readonly string[]): LoadOptions | "help" {
  const text = { type: "string" } as const;
  const yes = { type: "boolean" } as const;
  const { values } = parseArgs({
    args: [...args],
    allowNegative: true,
    options: {
      ...{ minutes: text, clients: text, sdk: text, rate: text, faults: text },
      ...{ compare: yes, history: yes, drain: yes, "redis-server": yes },
      ...{ soak: yes, docs: yes, help: yes },
      // Deprecated in favor of `--minutes`, `--rate`, and `--docs`.
      ...{ seconds: text, pause: text, report: text, page: text },
    },
  });
  const { seconds, pause, clients: many = "200" } = values;
  if (seconds !== undefined) values.minutes ??= String(Number(seconds) / 60);
  if (pause !== undefined) values.rate ??= String(Math.min((Number(many) * 1000) / Number(pause), 1000));
  if (values.help) return "help";
  const command = values.soak ? "soak" : "load";
  const column = values.soak ? 1 : 0;
  const number = (name: keyof typeof NUMBERS): number => {
    const { [column]: standard, 3: least, 4: most } = NUMBERS[name];
    const given = values[name] ?? String(standard);
    const value = Number(given);
    if (/^\d+(\.\d+)?$/.test(given) && value >= least && value <= most) return value;
    throw new Error(`--${name} must be a number from ${least} to ${most}, not "${given}".`);
  };
  const isOn = (name: keyof typeof SWITCHES): boolean => values[name] ?? SWITCHES[name][column];

  const clients = number("clients");
  if (!Number.isInteger(clients)) throw new Error(`--clients must be a whole number, not ${clients}.`);
  if (isOn("drain") && isOn("history"))
    throw new Error("--drain needs --no-history, since the history is kept for days.");
  return {
    command,
    minutes: number("minutes"),
    clients,
    sdk: number("sdk"),
    rate: number("rate"),
    faults: number("faults"),
    redisServer: isOn("redis-server"),
    compare: isOn("compare"),
    history: isOn("history"),
    drain: isOn("drain"),
    report: values.report ?? `bench/${command}.json`,
    page: values.page ?? (values.docs ? "docs/maintainers/load.md" : undefined),
  };
}
