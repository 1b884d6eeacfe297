import { type ChildProcess, fork, spawn } from "node:child_process";
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { SignJWT } from "jose";
import { vi } from "vitest";
import { freePort } from "../../packages/dev/testing/node/free-port.ts";
import { type RunningServer, serve } from "../support/http-server.ts";

export interface SiteOptions {
  readonly folder: string;
  /** The lock service URL that the site's pages use. */
  readonly serviceUrl: () => string;
  /** The secret that signs user tokens, shared with the service. */
  readonly secret: string;
}

/** The service's HOLDFAST_JWT settings for the site's tokens. */
export const JWT_SETTINGS = {
  issuer: "https://app.example",
  audience: "locks",
  algorithms: ["HS256"],
  prefixes: ["document:"],
};

const FILES: Record<string, [file: string, type: string]> = {
  "/": ["index.html", "text/html"],
  "/editor.js": ["editor.js", "text/javascript"],
};

/** Serves a page that uses locks. See `docs/guides/service/client.md` for how it signs tokens. */
export function startSite({ folder, serviceUrl, secret }: SiteOptions): Promise<RunningServer> {
  return serve(async (request, response) => {
    const { pathname } = new URL(request.url ?? "/", "http://site");
    const [file, type] = FILES[pathname] ?? [];
    if (file) {
      const text = await readFile(join(folder, file), "utf8");
      return response
        .writeHead(200, { "content-type": type })
        .end(text.replace("https://locks.example", serviceUrl()));
    }
    if (pathname !== "/lock-token" || request.method !== "POST") return response.writeHead(404).end();
    const token = await new SignJWT({ scope: "locks:acquire" })
      .setProtectedHeader({ alg: "HS256" })
      .setIssuer(JWT_SETTINGS.issuer)
      .setAudience(JWT_SETTINGS.audience)
      .setSubject("ann")
      .setExpirationTime("10 minutes")
      .sign(new TextEncoder().encode(secret));
    return response.writeHead(200, { "content-type": "text/plain" }).end(token);
  });
}

/**
 * A mock payment service that the examples call while holding their lock. `GET /invoices/1` returns whether the invoice
 * is paid, and `POST` pays it slowly. All charges are recorded.
 */
export interface Payments extends RunningServer {
  /** How many times an invoice was charged. */
  charges(invoice: string): number;
  /**
   * Resolves when a charge for the invoice starts. Call {@link Payments.stall} first, or the charge may have already
   * finished.
   */
  chargeStarted(invoice: string): Promise<void>;
  /** Resolves when the caller disconnects before its charge gets a response. */
  callerDisconnected(invoice: string): Promise<void>;
  /** Makes all charges for this invoice hang. */
  stall(invoice: string): void;
  /** Peak concurrent charges for any one invoice. */
  readonly peakConcurrency: number;
}

const CHARGE_DURATION_MS = 40;

export async function startPayments(): Promise<Payments> {
  const chargeCounts = new Map<string, number>();
  const inFlight = new Map<string, number>();
  const stalled = new Set<string>();
  const abandoned = new Set<string>();
  let peakConcurrency = 0;
  const increment = (counts: Map<string, number>, invoice: string, delta: number) =>
    counts.set(invoice, (counts.get(invoice) ?? 0) + delta);

  const server = await serve((request, response) => {
    const invoice = request.url?.split("/").at(-1) ?? "";
    if (request.method === "GET") return response.end(JSON.stringify({ paid: chargeCounts.has(invoice) }));
    increment(inFlight, invoice, 1);
    peakConcurrency = Math.max(peakConcurrency, inFlight.get(invoice) ?? 0);
    response.once("close", () => {
      increment(inFlight, invoice, -1);
      if (!response.writableFinished) abandoned.add(invoice);
    });
    if (stalled.has(invoice)) return;
    setTimeout(() => {
      if (response.destroyed) return;
      increment(chargeCounts, invoice, 1);
      response.writeHead(201, { "content-type": "application/json" }).end("{}");
    }, CHARGE_DURATION_MS);
  });

  const until = (condition: () => boolean) =>
    vi.waitUntil(condition, { timeout: 15_000, interval: 10 }).then(() => {});
  return {
    ...server,
    charges: (invoice) => chargeCounts.get(invoice) ?? 0,
    chargeStarted: (invoice) => until(() => (inFlight.get(invoice) ?? 0) > 0),
    callerDisconnected: (invoice) => until(() => abandoned.has(invoice)),
    stall: (invoice) => void stalled.add(invoice),
    get peakConcurrency() {
      return peakConcurrency;
    },
  };
}

/** A running example. */
export interface App {
  readonly url: string;
  stop(): Promise<void>;
}

export interface AppProcess extends App {
  /** Sends a signal and kills the app five seconds later, as a platform would. Resolves when the app exits. */
  end(signal: NodeJS.Signals): Promise<void>;
}

const EXAMPLES_DIR = join(import.meta.dirname, "../../examples");

export const examplePath = (name: string): string => join(EXAMPLES_DIR, name);

/**
 * Starts an example in its own process, passing the port as `PORT`, and waits until it responds.
 *
 * @param command - A path, or a program in the example's `node_modules/.bin`.
 */
export async function startApp(
  name: string,
  command: string,
  args: readonly string[],
  env: Record<string, string>,
): Promise<AppProcess> {
  const port = await freePort();
  const cwd = examplePath(name);
  const path = `${join(cwd, "node_modules/.bin")}:${process.env.PATH}`;
  const child = spawn(command, args, {
    cwd,
    env: { ...process.env, ...env, PATH: path, PORT: String(port) },
    stdio: ["ignore", "pipe", "pipe"],
    // Use a process group, because an npm executable may be a wrapper script around the real one.
    detached: true,
  });
  const output: string[] = [];
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (data) => output.push(String(data)));
  const exited = once(child, "exit");
  // A signal kills a wrapper script immediately, so detect the app's exit by its output closing.
  const closed = once(child, "close");

  const url = `http://127.0.0.1:${port}`;
  const kill = (signal: NodeJS.Signals) => {
    try {
      if (child.pid !== undefined) process.kill(-child.pid, signal);
    } catch {
      // The process group already exited.
    }
  };
  const end = async (signal: NodeJS.Signals, until = closed) => {
    kill(signal);
    const deadline = setTimeout(() => kill("SIGKILL"), 5000);
    await until;
    clearTimeout(deadline);
  };
  const stop = async () => {
    await end("SIGTERM", exited);
    kill("SIGKILL");
  };
  const waitUntilReady = async () => {
    await vi.waitFor(() => fetch(url).then((response) => response.body?.cancel()), {
      timeout: 30_000,
      interval: 50,
    });
  };
  const earlyExit = exited.then(() => {
    throw new Error(`${name} has ended: ${output.join("")}`);
  });
  await Promise.race([waitUntilReady(), earlyExit]);
  return { url, end, stop };
}

export interface LambdaFunction {
  /** Returns the handler's result, or `null` if it threw. */
  invoke(event: object): Promise<unknown>;
  stop(): void;
}

/**
 * Runs a Lambda handler as AWS does. Each execution environment handles one event at a time, is reused when it is free,
 * and is frozen (`SIGSTOP`) after each result.
 *
 * @param file - The bundle that exports `handler`.
 */
export function lambdaFunction(file: string, env: Record<string, string>): LambdaFunction {
  const script = join(import.meta.dirname, "lambda-environment-emulator.ts");
  const frozenInstances: ChildProcess[] = [];
  const instances: ChildProcess[] = [];

  async function newInstance(): Promise<ChildProcess> {
    const child = fork(script, [file], { env: { ...process.env, ...env }, execArgv: [] });
    instances.push(child);
    await once(child, "message");
    return child;
  }

  return {
    async invoke(event) {
      const child = frozenInstances.pop() ?? (await newInstance());
      child.kill("SIGCONT");
      const resultMessage = once(child, "message");
      child.send({ event, timeoutMs: 30_000 });
      const [result] = await resultMessage;
      child.kill("SIGSTOP");
      frozenInstances.push(child);
      return result;
    },
    stop() {
      for (const child of instances) child.kill("SIGKILL");
    },
  };
}
