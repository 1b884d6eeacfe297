import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { request, type ServerResponse } from "node:http";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { expect, it, onTestFinished, vi } from "vitest";
import { openDatabase } from "./index.ts";
import { startServer } from "./lock-service-server.ts";

const KEY = "operator-key-for-tests";
const CLIENT_COUNT = 12;

setFlagsFromString("--expose-gc");
const collectGarbage: () => void = runInNewContext("gc");

it("the server frees an event stream's response if the client disconnects before the headers are sent", async () => {
  const database = await openDatabase();
  onTestFinished(() => database.close());
  const server = await startServer({
    host: "127.0.0.1",
    port: 0,
    site: new URL(".", import.meta.url),
    variables: { ...database.variables, HOLDFAST_API_KEY: KEY, HOLDFAST_LOGS: "off" },
  });
  onTestFinished(() => server.stop());
  const responses: WeakRef<ServerResponse>[] = [];
  function disconnectAfterRequestBody(message: unknown): void {
    const { response } = message as { response: ServerResponse };
    if (response.req.url !== "/v1/watch") return;
    responses.push(new WeakRef(response));
    response.req.once("end", () => response.req.socket.destroy());
  }
  subscribe("http.server.request.start", disconnectAfterRequestBody);
  onTestFinished(() => void unsubscribe("http.server.request.start", disconnectAfterRequestBody));

  const options = { method: "POST", agent: false, headers: { authorization: `Bearer ${KEY}` } };
  for (let i = 0; i < CLIENT_COUNT; i++)
    await new Promise((resolve) => {
      request(`${server.url}/v1/watch`, options)
        .on("error", resolve)
        .end(JSON.stringify({ names: [`document:${i}`] }));
    });

  expect(responses).toHaveLength(CLIENT_COUNT);
  await vi.waitFor(
    () => {
      collectGarbage();
      // Shared connections and timers may refer to a few responses.
      expect(responses.filter((response) => response.deref()).length).toBeLessThan(CLIENT_COUNT / 3);
    },
    { timeout: 20_000, interval: 500 },
  );
});
