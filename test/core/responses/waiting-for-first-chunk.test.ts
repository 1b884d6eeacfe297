import { Hono } from "hono";
import { expect, it, vi } from "vitest";
import { LockLostError, lockedResponse } from "../../../packages/sdk/core/index.ts";
import { lockRoute } from "../../../packages/sdk/http/hono/index.ts";
import { gate } from "../../support/event-order.ts";
import { onEveryEngine } from "../../support/fixture.ts";

/** A fetched response that never sends a chunk. On Node, only zstd needs to be inspected. */
function silentOrigin(type = "text/csv") {
  const [reading, cancel] = [gate(), vi.fn()];
  const body = new ReadableStream({ pull: () => reading.open(), cancel }, { highWaterMark: 0 });
  const response = new Response(body, { headers: { "content-encoding": "zstd", "content-type": type } });
  Object.defineProperty(response, "url", { value: "https://origin.test/" });
  return { respond: () => response, reading: reading.opened, cancel };
}

onEveryEngine("waiting for the first chunk of a compressed response", (f) => {
  it("lockedResponse rejects and cancels the source stream if the lease is lost", async () => {
    const [{ locks }, name, origin] = [f.client(), f.name(), silentOrigin()];
    const rejected = expect(lockedResponse(locks, name, origin.respond)).rejects.toThrow(LockLostError);
    await origin.reading;
    await locks.forceRelease(name);
    await rejected;
    expect(origin.cancel).toHaveBeenCalledOnce();
  });

  it("lockRoute responds with 503 and cancels the source stream if the lease is lost", async () => {
    const [{ locks }, name, origin] = [f.client(), f.name(), silentOrigin()];
    const response = new Hono().get("/", lockRoute(name, { locks }, origin.respond)).request("/");
    await origin.reading;
    await locks.forceRelease(name);
    expect((await response).status).toBe(503);
    expect(origin.cancel).toHaveBeenCalledOnce();
  });

  it("cancelOnDisconnect cancels the source stream and releases the lock if the client disconnects", async () => {
    const [{ locks }, name, origin, client] = [f.client(), f.name(), silentOrigin(), new AbortController()];
    const options = { signal: client.signal, cancelOnDisconnect: true };
    const response = lockedResponse(locks, name, options, origin.respond);
    await origin.reading;
    client.abort();
    await expect((await response).text()).rejects.toBe(client.signal.reason);
    expect([origin.cancel.mock.calls.length, (await locks.inspect(name)).held]).toEqual([1, false]);
  });

  it("lockedResponse returns an event stream's headers without waiting for a chunk", async () => {
    const [{ locks }, { respond }] = [f.client(), silentOrigin("text/event-stream")];
    const response = await lockedResponse(locks, f.name(), { cancelOnDisconnect: true }, respond);
    expect(response.headers.has("content-encoding")).toBe(false);
    await response.body?.cancel();
  });
});
