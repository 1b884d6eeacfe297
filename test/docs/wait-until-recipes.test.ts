import { expect, it, vi } from "vitest";
import { refreshSession } from "../../examples/recipes/src/tokens/cookie-session.ts";
import { createTokens } from "../../examples/recipes/src/tokens/rotation.ts";
import { createBot } from "../../examples/recipes/src/webhooks/acknowledge-first.ts";
import { answerOnce } from "../../examples/recipes/src/webhooks/answer-once.ts";
import { createLocks } from "../../packages/sdk/core/index.ts";
import { createOnce } from "../../packages/sdk/once/index.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { compileSample, useNewNamespace } from "./recipe-helpers.ts";

// A sample that creates its own clients without `waitUntil` loses its background work in a Worker.

const startRoute = await compileSample("webhook-is-signed");
const startTokens = await compileSample("token-refresh-call-api");

const EVENT = {
  type: "checkout.paid",
  account: "acme",
  id: "1",
  payment: "1",
  customer: "ann",
  thread: "7",
  credits: 1,
};
const refresh = async () => ({ access_token: "access", expires_in: 3600 });
const respond = async () => new Response();

type Platform = Parameters<typeof createTokens>[0];
const SAMPLES: Record<string, (platform: Platform) => Promise<unknown>> = {
  async "the webhook handler"(platform) {
    const { receive } = await startRoute({ verifiedEvent: async () => EVENT, addCredits() {} });
    return receive(new Request("https://shop.test"), createOnce(platform), createLocks(platform));
  },
  answerOnce: (platform) => answerOnce(createOnce(platform), "orders", EVENT, respond),
  replyOnce: (platform) => createBot(createOnce(platform), createLocks(platform), respond).replyOnce(EVENT),
  accessToken: async (platform) => (await startTokens()).accessToken(createOnce(platform), "ann", refresh),
  refreshSession(platform) {
    // Hashing takes real time, which virtual time doesn't wait for.
    vi.spyOn(crypto.subtle, "digest").mockResolvedValue(new ArrayBuffer(32));
    return refreshSession(createOnce(platform), "first", refresh);
  },
  async "token rotation"(platform) {
    const { signIn, accessToken } = createTokens(platform);
    await signIn("ann", "first");
    return accessToken("ann", refresh);
  },
};

onEveryEngine("the webhook and token samples in a Worker", (f) => {
  useNewNamespace(f);

  it.each(Object.entries(SAMPLES))("%s uses waitUntil and logs no warning", async (_, run) => {
    vi.stubGlobal(
      "WebSocketPair",
      class {
        0 = {};
      },
    );
    const waitUntil = vi.fn();
    await run({ env: { ...process.env }, waitUntil });
    expect(waitUntil).toHaveBeenCalled();
    expect(console.warn).not.toHaveBeenCalled();
  });
});
