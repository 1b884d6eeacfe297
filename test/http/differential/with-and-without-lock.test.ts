import * as fc from "fast-check";
import { beforeAll, expect, it, vi } from "vitest";
import { type Locks, lockedResponse } from "../../../packages/sdk/core/index.ts";
import { lockRoute } from "../../../packages/sdk/http/hono/index.ts";
import { onRealEngine } from "../../support/fixture.ts";
import { fetchApp, type Wrappers } from "./fetch-app.ts";
import { plans } from "./random-handler-behaviors.ts";
import {
  expectSameResponse,
  FRAMING_HEADERS,
  INCOMPLETE_RESPONSE,
  send,
  sendFirst,
  serveScenarios,
  WAIT_OPTIONS,
  withoutHeaders,
} from "./send-and-compare-responses.ts";
import { ScenarioState } from "./state-shared-with-handler.ts";

// Each generated handler must respond the same way with and without a lock.

const nameOf = ({ headers }: Request) => `scene:${headers.get("x-scene")}`;

function withLockedResponse(locks: Locks, cancelOnDisconnect: boolean): Wrappers {
  let wrappers = 0;
  return {
    wrap(handler) {
      // Some plans nest two wrappers, which would deadlock on one lock.
      const suffix = wrappers++ === 0 ? "" : ":outer";
      return (request) => {
        const options = { signal: request.signal, cancelOnDisconnect };
        return lockedResponse(locks, nameOf(request) + suffix, options, () => handler(request));
      };
    },
  };
}

const FORMS: Record<string, (locks: Locks) => Wrappers> = {
  lockedResponse: (locks) => withLockedResponse(locks, false),
  "lockedResponse with cancelOnDisconnect": (locks) => withLockedResponse(locks, true),
  lockRoute: (locks) => ({ wrapRoute: (handler) => lockRoute((c) => nameOf(c.req.raw), { locks }, handler) }),
};

beforeAll(() => void vi.spyOn(console, "error").mockImplementation(() => {}));

onRealEngine("an HTTP handler wrapped in a lock", (f) => {
  it.each(Object.entries(FORMS))(
    "sends the same response with and without %s, and releases the lock",
    async (_, create) => {
      const { locks } = f.client();
      await using plain = await serveScenarios(fetchApp({}));
      await using wrapped = await serveScenarios(fetchApp(create(locks)));

      const property = fc.property(plans, async (plan) => {
        const expected = await send(plain.url, new ScenarioState({ ...plan, leaves: "never" }));
        const scene = new ScenarioState(plan);
        const isHeld = async () => (await locks.inspect(`scene:${scene.id}`)).held;
        const seen = await sendFirst(wrapped.url, scene);
        if (!seen || seen === INCOMPLETE_RESPONSE) await expect.poll(isHeld, WAIT_OPTIONS).toBe(false);
        else expect(await isHeld(), "the lock is held after a complete response").toBe(false);
        if (!seen) return;
        // The server computes a Content-Length only if the body ends right away, but the end waits for the release.
        expectSameResponse(
          plan,
          withoutHeaders(FRAMING_HEADERS, seen),
          withoutHeaders(FRAMING_HEADERS, expected),
        );
        expect(scene.runs).toBe(1);
      });
      await fc.assert(property, { numRuns: 150, endOnFailure: true });
    },
  );
});
