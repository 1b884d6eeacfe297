import { readFile } from "node:fs/promises";
import { freePort } from "../../packages/dev/testing/node/free-port.ts";
import { startRedisServer } from "../../packages/dev/testing/node/index.ts";
import { type RemoteProcess, startRemoteProcess } from "../../test/support/child-process-rpc.ts";
import { descendants } from "../../test/support/list-processes.ts";
import { deployedCompatibility } from "../../test/support/start-built-worker.ts";
import { startWorkerd } from "../../test/support/workerd.ts";
import { getInspectorUrl } from "../support/v8-inspector.ts";
import type { ClientsCalls, ClientsOptions } from "./clients-process-main.ts";
import type { GatewayCalls } from "./gateway-process-main.ts";
import type { LoadOptions } from "./options.ts";

export const TOKEN = "load-token-0123456789abcdef";

export type Processes = Awaited<ReturnType<typeof startProcesses>>;

/** Starts the gateway, the service, and idle clients. Disposing `stack` stops them. */
export async function startProcesses(
  options: Pick<LoadOptions, "clients" | "history" | "rate" | "redisServer" | "sdk">,
  stack: AsyncDisposableStack,
  signal: AbortSignal,
) {
  const { clients, history, rate, redisServer, sdk } = options;
  const redis = redisServer ? stack.use(await startRedisServer()) : undefined;
  const gateway = stack.use(
    await startRemoteProcess<GatewayCalls>(
      new URL("./gateway-process-main.ts", import.meta.url),
      "the gateway",
      {
        args: [TOKEN, ...(redis ? [redis.url] : [])],
      },
    ),
  );
  const gatewayUrl = await gateway.call("url");
  signal.throwIfAborted();
  const service = stack.use(await startService(gatewayUrl, history));

  const hosts = new Map<string, RemoteProcess<ClientsCalls>>();
  const sdkClientCount = Math.round(clients * sdk);
  for (const [via, count] of [
    ["sdk", sdkClientCount] as const,
    ["http", clients - sdkClientCount] as const,
  ]) {
    if (count === 0) continue;
    signal.throwIfAborted();
    const clientsOptions: ClientsOptions = {
      via,
      clients: count,
      rate: (rate * count) / clients,
      totalRate: rate,
      url: via === "sdk" ? gatewayUrl : service.url,
      token: TOKEN,
    };
    const file = new URL("./clients-process-main.ts", import.meta.url);
    const args = [JSON.stringify(clientsOptions)];
    hosts.set(via, stack.use(await startRemoteProcess<ClientsCalls>(file, `the process ${via}`, { args })));
  }

  const failure = Promise.race([gateway.failure, ...[...hosts.values()].map((host) => host.failure)]);
  failure.catch(() => {});
  const engine = redis?.pid ?? embeddedEnginePid(gateway.pid);
  return {
    gateway,
    gatewayUrl,
    service,
    /** Keyed by `sdk` and `http`. */
    clients: hosts,
    /** Process IDs by name, including `gateway`, `engine`, and `workerd`. */
    pids: {
      ...Object.fromEntries([...hosts].map(([name, { pid }]) => [name, pid])),
      gateway: gateway.pid,
      ...(engine !== undefined && { engine }),
      workerd: service.pid,
    } as Readonly<Record<string, number>>,
    /** Rejects when one of the processes exits. */
    failure,
  };
}

function embeddedEnginePid(gatewayPid: number): number | undefined {
  return descendants(gatewayPid).find(({ command }) => /embedded-process/.test(command))?.pid;
}

/**
 * Runs the deployed service and a baseline handler, which only makes one database request, in the same isolate. The
 * `x-history` header overrides HOLDFAST_HISTORY.
 */
const ENTRY = `
import service from "./index.js";
let envs;
async function bare(request, { UPSTASH_REDIS_REST_URL: url, UPSTASH_REDIS_REST_TOKEN: token }) {
  await request.json().catch(() => {});
  const headers = { authorization: "Bearer " + token, "content-type": "application/json" };
  const answer = await fetch(url, { method: "POST", headers, body: '["SET","bare","1","PX","1000"]' });
  return Response.json(await answer.json());
}
export default {
  fetch(request, env, ctx) {
    // The service expects the same object for every request, as on Cloudflare.
    envs ??= { on: { ...env, HOLDFAST_HISTORY: "on" }, off: { ...env, HOLDFAST_HISTORY: "off" } };
    if (new URL(request.url).pathname === "/bare") return bare(request, env);
    return service.fetch(request, envs[request.headers.get("x-history") ?? env.HOLDFAST_HISTORY], ctx);
  },
};
`;

async function startService(gatewayUrl: string, history: boolean) {
  const inspectorPort = await freePort();
  const index = new URL("../../apps/worker/dist/index.js", import.meta.url);
  const worker = await startWorkerd({
    name: "holdfast",
    modules: new Map([
      ["entry.js", ENTRY],
      ["index.js", await readFile(index, "utf8")],
    ]),
    compatibility: await deployedCompatibility(),
    env: {
      UPSTASH_REDIS_REST_URL: gatewayUrl,
      UPSTASH_REDIS_REST_TOKEN: TOKEN,
      HOLDFAST_API_KEY: TOKEN,
      HOLDFAST_HISTORY: history ? "on" : "off",
      // Per-request logging would skew the measurements.
      HOLDFAST_LOGS: "off",
    },
    inspectorPort,
  });
  const pid = descendants(process.pid).find(({ command }) => /workerd serve/.test(command))?.pid ?? 0;
  return {
    url: worker.url,
    /** workerd's process ID. */
    pid,
    /** The isolate's inspector URL. */
    inspector: await getInspectorUrl(inspectorPort),
    [Symbol.asyncDispose]: () => worker.stop(),
  };
}
