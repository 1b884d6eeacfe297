import { type ChildProcess, fork, spawn } from "node:child_process";
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { SignJWT } from "jose";
import { vi } from "vitest";
import { freePort } from "../../packages/dev/testing/node/free-port.ts";
import { type Serving, serve } from "../support/serve.ts";

export interface SiteOptions {
  readonly folder: string;
  /** The lock service URL that the site's pages use. */
  readonly serviceUrl: () => string;
  /** The secret that signs user tokens, shared with the service. */
  readonly secret: string;
}

/** The service's HOLDFAST_JWT settings for the site's tokens. */
export const ISSUER = {
  issuer: "https://app.example",
  audience: "locks",
  algorithms: ["HS256"],
  prefixes: ["document:"],
};

const FILES: Record<string, [file: string, type: string]> = {
  "/": ["index.html", "text/html"],
  "/editor.js": ["editor.js", "text/javascript"],
};

/** Serves a page that uses locks. See `docs/start/platforms/browser-tab.md` for how it signs tokens. */
export function startSite({ folder, serviceUrl, secret }: SiteOptions): Promise<Serving> {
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
      .setIssuer(ISSUER.issuer)
      .setAudience(ISSUER.audience)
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
export interface Payments extends Serving {
  /** How many times an invoice was charged. */
  charges(invoice: string): number;
  /**
   * Resolves when a charge for the invoice starts. Call {@link Payments.stall} first, or the charge may have already
   * finished.
   */
  begun(invoice: string): Promise<void>;
  /** Resolves when the caller disconnects before its charge gets a response. */
  hungUp(invoice: string): Promise<void>;
  /** Makes all charges for this invoice hang. */
  stall(invoice: string): void;
  /** Peak concurrent charges for any one invoice. */
  readonly mostAtOnce: number;
}

const TAKES_MS = 40;

export async function startPayments(): Promise<Payments> {
  const charged = new Map<string, number>();
  const underWay = new Map<string, number>();
  const stalled = new Set<string>();
  const abandoned = new Set<string>();
  let mostAtOnce = 0;
  const add = (to: Map<string, number>, invoice: string, by: number) =>
    to.set(invoice, (to.get(invoice) ?? 0) + by);

  const serving = await serve((request, response) => {
    const invoice = request.url?.split("/").at(-1) ?? "";
    if (request.method === "GET") return response.end(JSON.stringify({ paid: charged.has(invoice) }));
    add(underWay, invoice, 1);
    mostAtOnce = Math.max(mostAtOnce, underWay.get(invoice) ?? 0);
    response.once("close", () => {
      add(underWay, invoice, -1);
      if (!response.writableFinished) abandoned.add(invoice);
    });
    if (stalled.has(invoice)) return;
    setTimeout(() => {
      if (response.destroyed) return;
      add(charged, invoice, 1);
      response.writeHead(201, { "content-type": "application/json" }).end("{}");
    }, TAKES_MS);
  });

  const until = (condition: () => boolean) =>
    vi.waitUntil(condition, { timeout: 15_000, interval: 10 }).then(() => {});
  return {
    ...serving,
    charges: (invoice) => charged.get(invoice) ?? 0,
    begun: (invoice) => until(() => (underWay.get(invoice) ?? 0) > 0),
    hungUp: (invoice) => until(() => abandoned.has(invoice)),
    stall: (invoice) => void stalled.add(invoice),
    get mostAtOnce() {
      return mostAtOnce;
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

const EXAMPLES = fileURLToPath(new URL("../../examples", import.meta.url));

export const example = (name: string): string => join(EXAMPLES, name);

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
  const cwd = example(name);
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
  const gone = once(child, "exit");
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
    await end("SIGTERM", gone);
    kill("SIGKILL");
  };
  const answers = async () => {
    await vi.waitFor(() => fetch(url).then((response) => response.body?.cancel()), {
      timeout: 30_000,
      interval: 50,
    });
  };
  const ended = gone.then(() => {
    throw new Error(`${name} has ended: ${output.join("")}`);
  });
  await Promise.race([answers(), ended]);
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
  const script = fileURLToPath(new URL("lambda-instance.ts", import.meta.url));
  const frozen: ChildProcess[] = [];
  const all: ChildProcess[] = [];

  async function newInstance(): Promise<ChildProcess> {
    const child = fork(script, [file], { env: { ...process.env, ...env }, execArgv: [] });
    all.push(child);
    await once(child, "message");
    return child;
  }

  return {
    async invoke(event) {
      const child = frozen.pop() ?? (await newInstance());
      child.kill("SIGCONT");
      const answered = once(child, "message");
      child.send({ event, timeoutMs: 30_000 });
      const [result] = await answered;
      child.kill("SIGSTOP");
      frozen.push(child);
      return result;
    },
    stop() {
      for (const child of all) child.kill("SIGKILL");
    },
  };
}
