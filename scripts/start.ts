import { once as firstEvent } from "node:events";
import type * as Gateway from "../packages/dev/gateway/index.ts";
import { type Client, httpClient, runContentionDemo, sdkClient } from "./start/contention-demo.ts";
import {
  createShutdownSignal,
  findProblems,
  GRANT_HEADER,
  grantLine,
  nextSteps,
  resultTable,
} from "./start/demo-report.ts";
import {
  describePortConflicts,
  HOST,
  readOptions,
  type StartOptions,
  startService,
  USAGE,
} from "./start/lock-service.ts";

// `npm start` runs the whole service locally and shows clients competing for a lock.

const TOKEN = "local-token";
const CLIENTS_PER_TRANSPORT = 10;

process.exit(await main());

async function main(): Promise<number> {
  const stopSignal = createShutdownSignal();
  try {
    const options = readOptions(process.argv.slice(2), process.env);
    if (options === "help") {
      print(USAGE);
      return 0;
    }
    const portConflicts = await describePortConflicts(options);
    if (portConflicts !== undefined) return fail(portConflicts);
    return await start(options, stopSignal);
  } catch (error) {
    // Any error during shutdown is caused by the signal.
    if (stopSignal.aborted) return 130;
    return fail(error instanceof Error ? error.message : String(error));
  }
}

/** @returns the exit code, once all child processes have exited. */
async function start(
  { gatewayPort, workerPort, once }: StartOptions,
  stopSignal: AbortSignal,
): Promise<number> {
  print("Starting the gateway and the lock service …");
  // Import from dist. Unlike the source, the compiled gateway can start its database on any Node version.
  const { startGateway }: typeof Gateway = await import(new URL("../dist/gateway.js", import.meta.url).href);
  const gateway = await startGateway({ host: HOST, port: gatewayPort, tokens: TOKEN });
  await using _gateway = { [Symbol.asyncDispose]: () => gateway.close() };
  stopSignal.throwIfAborted();
  // The service is never closed; it exits with this process. A graceful shutdown would wait for a database that Ctrl-C
  // already stopped.
  const service = await startService(workerPort, gateway.url, TOKEN);
  const addresses = { gatewayUrl: gateway.url, workerUrl: service.url, token: TOKEN };
  print(`
  gateway  ${gateway.url}  Upstash's REST protocol
  database ${gateway.database.replace(`${process.cwd()}/`, "")}
  service  ${service.url}  locks over HTTP, the same as holdfast serve
           ${service.url}/ and /docs: dashboard, API
  token    ${TOKEN.padEnd(gateway.url.length)}  bearer token for the gateway and the service

${2 * CLIENTS_PER_TRANSPORT} clients compete for one lock, ${CLIENTS_PER_TRANSPORT} over HTTP and ${CLIENTS_PER_TRANSPORT} with the SDK. Each holder
reads a shared counter, works briefly, and writes back the value plus one.

${GRANT_HEADER}`);

  const clients: Client[] = [];
  for (let i = 1; i <= CLIENTS_PER_TRANSPORT; i++)
    clients.push(
      httpClient(`http-${i}`, addresses.workerUrl, TOKEN),
      sdkClient(`sdk-${i}`, addresses.gatewayUrl, TOKEN),
    );
  const stopped = stopSignal.aborted ? Promise.resolve() : firstEvent(stopSignal, "abort");
  const demo = runContentionDemo(clients, gateway.meter, stopSignal, (grant) => print(grantLine(grant)));
  // On shutdown, don't wait for clients to release their locks.
  await Promise.race([demo, stopped]);
  stopSignal.throwIfAborted();
  const result = await demo;
  print(`\n${resultTable(result)}\n`);
  const problems = findProblems(result);
  if (problems.length > 0) return fail(`Unexpected result: ${problems.join("; ")}.`);
  if (once) return 0;

  print(nextSteps(addresses));
  await stopped;
  print("Stopping …");
  return 0;
}

function print(text: string): void {
  process.stdout.write(`${text}\n`);
}

function fail(message: string): number {
  process.stderr.write(`\n${message}\n`);
  return 1;
}
