import { randomInt } from "node:crypto";
import { createServer } from "node:net";

// Stay below the ephemeral port range, which starts at 32,768 on Linux and 49,152 on macOS. In that range, an outgoing
// connection could take our port before the server listens or while it restarts.
const MIN_PORT = 20_000;
const MAX_PORT = 32_767;
const MAX_ATTEMPTS = 50;

/** Finds a local port that is free now. Another process may still take it before the caller uses it. */
export async function freePort(): Promise<number> {
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    const port = randomInt(MIN_PORT, MAX_PORT + 1);
    if (await canListen(port)) return port;
  }
  throw new Error(`no free port between ${MIN_PORT} and ${MAX_PORT} in ${MAX_ATTEMPTS} attempts`);
}

function canListen(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const probeServer = createServer();
    probeServer.once("error", () => resolve(false));
    probeServer.listen(port, "127.0.0.1", () => probeServer.close(() => resolve(true)));
  });
}
