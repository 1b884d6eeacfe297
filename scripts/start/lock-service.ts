import { createServer } from "node:net";
import { parseArgs } from "node:util";
import type * as Serve from "../../packages/cli/serve/index.ts";
import { freePort } from "../../packages/dev/testing/node/free-port.ts";

/** @param token - Used as both the gateway token and the service's API key. */
export async function startService(port: number, gatewayUrl: string, token: string) {
  const serveModuleUrl = new URL("../../dist/serve.js", import.meta.url);
  const { LOOPBACK_ORIGINS, SITE, startServer }: typeof Serve = await import(serveModuleUrl.href);
  const server = await startServer({
    host: HOST,
    port,
    site: SITE,
    variables: {
      UPSTASH_REDIS_REST_URL: gatewayUrl,
      UPSTASH_REDIS_REST_TOKEN: token,
      HOLDFAST_API_KEY: token,
      HOLDFAST_ALLOWED_ORIGINS: LOOPBACK_ORIGINS,
      // Request logs would drown out the demo.
      HOLDFAST_LOGS: "off",
    },
  });
  return { url: server.url };
}

export interface StartOptions {
  readonly gatewayPort: number;
  readonly workerPort: number;
  /** Exit after the lock contention demo, with code 0 if it passed. */
  readonly once: boolean;
}

const PORTS = {
  gatewayPort: { flag: "port", variable: "HOLDFAST_GATEWAY_PORT", defaultPort: 8079, label: "gateway" },
  workerPort: { flag: "worker-port", variable: "HOLDFAST_WORKER_PORT", defaultPort: 8787, label: "service" },
} as const;

export const USAGE = `Usage: npm start -- [options]

Starts the gateway and the lock service, lets 20 clients compete for one lock, and
keeps running so you can try it.

  --port <number>         gateway port (default 8079,
                          or HOLDFAST_GATEWAY_PORT)
  --worker-port <number>  service port (default 8787,
                          or HOLDFAST_WORKER_PORT)
  --once                  exit after the demo, with code 0 if its result
                          was correct
  --help                  show this help
`;

/** @throws TypeError naming the invalid option. */
export function readOptions(args: string[], env: NodeJS.ProcessEnv): StartOptions | "help" {
  const { values } = parseArgs({
    args,
    options: {
      port: { type: "string" },
      "worker-port": { type: "string" },
      once: { type: "boolean", default: false },
      help: { type: "boolean", default: false },
    },
  });
  if (values.help) return "help";
  const port = (key: keyof typeof PORTS): number => {
    const { flag, variable, defaultPort } = PORTS[key];
    if (values[flag] !== undefined) return checkPort(`--${flag}`, values[flag]);
    return env[variable] ? checkPort(variable, env[variable]) : defaultPort;
  };
  const options = { gatewayPort: port("gatewayPort"), workerPort: port("workerPort"), once: values.once };
  if (options.gatewayPort === options.workerPort)
    throw new TypeError(`The gateway and the service cannot share port ${options.gatewayPort}.`);
  return options;
}

function checkPort(source: string, text: string): number {
  const port = Number(text);
  if (/^\d+$/.test(text) && port >= 1 && port <= 65_535) return port;
  throw new TypeError(`${source} must be a port from 1 to 65535, not "${text}".`);
}

export const HOST = "127.0.0.1";

/**
 * Returns a message listing unavailable ports and suggesting a command with free ones, or undefined if both are free.
 */
export async function describePortConflicts(options: StartOptions): Promise<string | undefined> {
  const lines: string[] = [];
  const flags: string[] = [];
  for (const key of ["gatewayPort", "workerPort"] as const) {
    const { label, flag, defaultPort } = PORTS[key];
    const problem = await findPortProblem(options[key]);
    if (problem !== undefined) lines.push(`Port ${options[key]}, for the ${label}, ${problem}.`);
    const port = problem === undefined ? options[key] : await freePort();
    if (port !== defaultPort) flags.push(`--${flag} ${port}`);
  }
  if (lines.length === 0) return undefined;
  return `${lines.join("\n")}\nIs npm start already running? To use other ports:\n\n  npm start -- ${flags.join(" ")}\n`;
}

function findPortProblem(port: number): Promise<string | undefined> {
  return new Promise((resolve) => {
    const probe = createServer();
    probe.once("error", ({ code, message }: NodeJS.ErrnoException) =>
      resolve(
        code === "EADDRINUSE"
          ? "is in use"
          : code === "EACCES"
            ? "needs admin privileges"
            : `is unusable: ${message}`,
      ),
    );
    probe.listen(port, HOST, () => probe.close(() => resolve(undefined)));
  });
}
