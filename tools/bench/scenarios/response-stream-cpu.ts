import { once } from "node:events";
import { get, type IncomingMessage } from "node:http";
import { createLocks, restStore } from "../../../packages/sdk/core/index.ts";
import { serveExport } from "../../../test/support/csv-export-app.ts";
import { type Bench, beginMeasurement } from "../benchmark-runner.ts";

const PATHS = ["unwrapped", "lockedResponse", "lockRoute"];

/** Measures the CPU time to serve and download a CSV export, with and without a lock. */
export async function streamCpu(bench: Bench, rows: number): Promise<void> {
  const { url, token } = bench.network;
  await bench.network.call("setRtt", 0);
  const locks = createLocks({ store: restStore({ url, token }) });
  await using server = await serveExport(locks, rows);

  async function cpuMs(path: string): Promise<number> {
    const before = process.cpuUsage();
    const [response] = (await once(get(`${server.url}/${path}`), "response")) as [IncomingMessage];
    await once(response.resume(), "end");
    if (response.statusCode !== 200) throw new Error(`${path} returned ${response.statusCode}.`);
    const { user, system } = process.cpuUsage(before);
    return (user + system) / 1000;
  }

  // The first download includes compilation.
  for (const path of PATHS) await cpuMs(path);
  for (let run = 0; run < bench.runs; run++) {
    let unwrappedMs: number | undefined;
    for (const path of PATHS) {
      const add = beginMeasurement(bench, `streaming ${rows.toLocaleString("en")} CSV rows`, path);
      const ms = await cpuMs(path);
      unwrappedMs ??= ms;
      add("CPU", "ms", ms);
      add("CPU vs. unwrapped", "ratio", ms / unwrappedMs);
    }
  }
  await locks.close();
}
