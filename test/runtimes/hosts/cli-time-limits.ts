import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { notificationsCheck } from "../../../packages/cli/doctor/checks/waiter-notifications.ts";
import type { Check } from "../../../packages/cli/doctor/checks-and-findings.ts";
import type { DoctorDatabase } from "../../../packages/cli/doctor/database-client.ts";
import { runChecks } from "../../../packages/cli/doctor/run-checks.ts";
import { tcpStore } from "../../../packages/cli/redis-tcp-store.ts";

// Prints how each CLI timeout stops a hung operation during garbage collection. Requires `--expose-gc`.

const hang = () => new Promise<never>(() => {});

/** Accepts every command and subscription, but never delivers a message. */
const database = {
  ask: async () => ({ result: 1 }),
  newStore: async () => ({ subscribe: async () => {} }),
} as unknown as DoctorDatabase;

async function lastFinding(...checks: Check[]): Promise<string | undefined> {
  const options = { namespace: "holdfast", scriptLimit: false, signal: new AbortController().signal };
  return (await runChecks(database, checks, options)).findings.at(-1)?.found;
}

/** Passes after four seconds, well within the limit for one check. */
const slowCheck = (): Check => ({
  id: "slow",
  isolated: true,
  run: () =>
    new Promise((resolve) =>
      setTimeout(resolve, 4000, { status: "fine", severity: "none", found: "passed" }),
    ),
});

async function connectToSilentServer(): Promise<string> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const url = `redis://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return tcpStore(url).then(String, (error: Error) => error.message);
}

setInterval(() => globalThis.gc?.(), 500);
const [oneCheck, allChecks, message, connection] = await Promise.all([
  lastFinding({ id: "hangs", run: hang }),
  lastFinding(...Array.from({ length: 5 }, slowCheck)),
  lastFinding(notificationsCheck),
  connectToSilentServer(),
]);
process.stdout.write(JSON.stringify({ oneCheck, allChecks, message, connection }), () => process.exit());
