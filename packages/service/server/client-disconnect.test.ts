import { setImmediate as nextTurn } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { expect, test, vi } from "vitest";
import { OPERATOR_REQUEST_INIT, testApp, WAIT_OPTIONS } from "./test-service.ts";

const { app } = testApp();

setFlagsFromString("--expose-gc");
const collectGarbage = runInNewContext("gc") as () => void;

test.each([
  { method: "GET", path: "/v1/events", body: null },
  { method: "POST", path: "/v1/wake-ups", body: JSON.stringify({ channel: `wake:${"a".repeat(22)}` }) },
])(
  "the $path stream closes when the client disconnects, even after garbage collection",
  async ({ method, path, body }) => {
    const client = new AbortController();
    const headers = { ...OPERATOR_REQUEST_INIT.headers, "content-type": "application/json" };
    const response = await app.request(path, { method, headers, body, signal: client.signal });
    expect(response.status).toBe(200);
    const ended = vi.fn();
    void response.text().then(ended);
    await nextTurn();
    collectGarbage();
    client.abort();
    await vi.waitFor(() => expect(ended).toHaveBeenCalled(), WAIT_OPTIONS);
  },
);
