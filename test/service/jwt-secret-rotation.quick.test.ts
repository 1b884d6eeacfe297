import { SignJWT } from "jose";
import { expect, it, onTestFinished } from "vitest";
import { type ClientOptions, createClient, isHeldBy } from "../../packages/sdk/client/index.ts";
import { lockService } from "../../packages/service/server/index.ts";
import { OPERATOR_KEY } from "../../packages/service/server/test-service.ts";
import { ISSUER } from "../client/sign-jwt.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { sleep } from "../support/virtual-time/sleep.ts";

// Follows the HS256 rotation steps in docs/guides/service/accounts.md, in virtual time.

const OLD_SECRET = "the-signing-secret-before-the-rotation";
const NEW_SECRET = "the-signing-secret-after-the-rotation";
const NAME = "document:1";
/** The default of `useLock`. */
const TTL_MS = 15_000;
const RENEWAL_INTERVAL_MS = TTL_MS / 3;
const DOCUMENTED_GAP_MS = TTL_MS / 2;

onEveryEngine("rotating an HS256 secret", (fixture) => {
  async function startEditing(tokenLifetime: string) {
    const namespace = fixture.name();
    const startService = (secret: string) =>
      lockService({
        redis: { url: fixture.gateway.url, token: TOKEN },
        namespace,
        operatorKey: OPERATOR_KEY,
        jwt: [{ ...ISSUER, secret }],
        history: false,
      });
    let service = startService(OLD_SECRET);
    let appSecret = OLD_SECRET;
    const connection: Pick<ClientOptions, "url" | "fetch"> = {
      url: "https://service.virtual",
      fetch: async (url, init) => service.fetch(new Request(url, init)),
    };
    const getToken = () =>
      new SignJWT({ iss: ISSUER.issuer, aud: "locks", sub: "ann", scope: "locks:acquire" })
        .setProtectedHeader({ alg: "HS256" })
        .setExpirationTime(tokenLifetime)
        .sign(new TextEncoder().encode(appSecret));
    const server = createClient({ ...connection, token: OPERATOR_KEY });
    const page = createClient({ ...connection, getToken });
    onTestFinished(() => page.close());
    const lease = await page.acquire(NAME, { ttlMs: TTL_MS, renew: true });
    return {
      lease,
      canSave: () => isHeldBy(server, NAME, { user: "ann", fence: lease.fence }),
      switchApp() {
        appSecret = NEW_SECRET;
      },
      switchService() {
        service = startService(NEW_SECRET);
      },
    };
  }

  it("keeps the lease if the app switches first, even if the token is refreshed during the gap", async () => {
    const { lease, canSave, switchApp, switchService } = await startEditing("4 seconds");
    // The worst moment: the lease has the least time left, and its renewal needs a new token.
    await sleep(RENEWAL_INTERVAL_MS - 100);
    switchApp();
    await sleep(DOCUMENTED_GAP_MS);
    await expect(lease.extend()).rejects.toMatchObject({ code: "unauthorized" });
    expect(await canSave()).toBe(true);
    switchService();
    await sleep(2 * TTL_MS);
    expect(await canSave()).toBe(true);
    expect(lease.signal.aborted).toBe(false);
    expect(await lease.release()).toBe("released");
    expect(await canSave()).toBe(false);
  });

  it.each([
    ["keeps", "app", true],
    ["loses", "service", false],
  ])("%s a lease with a fresh token if the %s switches a whole TTL earlier", async (_, first, isKept) => {
    const { lease, canSave, switchApp, switchService } = await startEditing("10 minutes");
    for (const step of first === "app" ? [switchApp, switchService] : [switchService, switchApp]) {
      step();
      await sleep(TTL_MS);
    }
    await sleep(TTL_MS);
    expect(await canSave()).toBe(isKept);
    expect(lease.signal.aborted).toBe(!isKept);
  });
});
