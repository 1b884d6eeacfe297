import { once as firstEvent } from "node:events";
import type * as Gateway from "../packages/dev/gateway/index.ts";
import { type Client, httpClient, runContest, sdkClient } from "./start/demo.ts";
import { faultsOf, GRANT_HEADER, grantLine, nextSteps, resultTable, watchForEnd } from "./start/report.ts";
import { HOST, readOptions, type StartOptions, startService, takenPorts, USAGE } from "./start/service.ts";

// `npm start` runs the whole service locally and shows clients competing for a lock.

const TOKEN = "local-token";
const CLIENTS_EACH_WAY = 10;

process.exit(await main());

async function main(): Promise<number> {
  const ending = watchForEnd();
  try {
    const options = readOptions(process.argv.slice(2), process.env);
    if (options === "help") {
      print(USAGE);
      return 0;
    }
    const taken = await takenPorts(options);
    if (taken !== undefined) return fail(taken);
    return await start(options, ending);
  } catch (error) {
    // Any error during shutdown is caused by the signal.
    if (ending.aborted) return 130;
    return fail(error instanceof Error ? error.message : String(error));
  }
}

/** @returns the exit code, once all child processes have exited. */
async function start({ gatewayPort, workerPort, once }: StartOptions, ending: AbortSignal): Promise<number> {
  print("Starting the gateway and the lock service …");
  // Import from dist. Unlike the source, the compiled gateway can start its database on any Node version.
  const { startGateway }: typeof Gateway = await import(new URL("../dist/gateway.js", import.meta.url).href);
  const gateway = await startGateway({ host: HOST, port: gatewayPort, tokens: TOKEN });
  await using _gateway = { [Symbol.asyncDispose]: () => gateway.close() };
  ending.throwIfAborted();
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

${2 * CLIENTS_EACH_WAY} clients compete for one lock, ${CLIENTS_EACH_WAY} over HTTP and ${CLIENTS_EACH_WAY} with the SDK. Each holder
reads a shared counter, works briefly, and writes back the value plus one.

${GRANT_HEADER}`);

  const clients: Client[] = [];
  for (let i = 1; i <= CLIENTS_EACH_WAY; i++)
    clients.push(
      httpClient(`http-${i}`, addresses.workerUrl, TOKEN),
      sdkClient(`sdk-${i}`, addresses.gatewayUrl, TOKEN),
    );
  const ended = ending.aborted ? Promise.resolve() : firstEvent(ending, "abort");
  const contest = runContest(clients, gateway.meter, ending, (grant) => print(grantLine(grant)));
  // On shutdown, don't wait for clients to release their locks.
  await Promise.race([contest, ended]);
  ending.throwIfAborted();
  const result = await contest;
  print(`\n${resultTable(result)}\n`);
  const faults = faultsOf(result);
  if (faults.length > 0) return fail(`Unexpected result: ${faults.join("; ")}.`);
  if (once) return 0;

  print(nextSteps(addresses));
  await ended;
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
