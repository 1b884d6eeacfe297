import type { Client } from "../../packages/sdk/client/index.ts";

/** Closes a client as a web worker would. Unlike on a server, that doesn't wait for holders to stop. */
export function closeAsInBrowser(client: Pick<Client, "close">): Promise<void> {
  Reflect.set(globalThis, "crossOriginIsolated", false);
  try {
    return client.close();
  } finally {
    Reflect.deleteProperty(globalThis, "crossOriginIsolated");
  }
}
