import { expect, it } from "vitest";
import { throwing } from "../cron/client-helpers.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { compileSample, passTime, useNewNamespace } from "./recipe-helpers.ts";

const startBasic = await compileSample("token-refresh-call-api");
const startRotation = await compileSample("token-refresh-rotation");

/** A provider whose refresh tokens, such as `ann/0`, work only once. Its access tokens name the account. */
function rotatingProvider() {
  const spent = new Set<string>();
  return async (sent: string) => {
    if (spent.has(sent)) throw new Error("invalid_grant");
    spent.add(sent);
    const [account, count] = sent.split("/");
    return { access_token: account, refresh_token: `${account}/${Number(count) + 1}`, expires_in: 3600 };
  };
}

onEveryEngine("the token refresh samples", (f) => {
  useNewNamespace(f);

  type Refresh = () => Promise<object>;
  const SAMPLES: Record<string, (refresh: Refresh) => Promise<() => Promise<string>>> = {
    async basic(refresh) {
      const { accessToken } = await startBasic();
      return () => accessToken(refresh);
    },
    async rotation(refresh) {
      const { accessToken, signIn } = await startRotation();
      await signIn("ann", "first");
      return () => accessToken("ann", refresh);
    },
  };

  for (const [name, start] of Object.entries(SAMPLES))
    it.each([
      [10, 5],
      [60, 30],
      [120, 60],
      [3600, 3540],
      [5_184_000, 5_183_940],
    ])(`the ${name} sample reuses a token that lasts %i seconds for %i`, async (expires_in, keptSeconds) => {
      let count = 0;
      const getToken = await start(async () => ({ access_token: `token-${++count}`, expires_in }));
      const tokens: string[] = [];
      for (const delayMs of [0, keptSeconds * 1000 - 500, 1000])
        tokens.push(await passTime(delayMs).then(getToken));
      expect(tokens).toEqual(["token-1", "token-1", "token-2"]);
    });

  it.each([undefined, null, ""])(
    "the stored refresh token is kept if the provider returns %j",
    async (refresh_token) => {
      const getToken = await SAMPLES.rotation?.(async () => ({
        access_token: "a",
        refresh_token,
        expires_in: 60,
      }));
      await getToken?.();
      expect(await f.gateway.command("GET", "crm:refresh-token:ann")).toBe("first");
    },
  );

  it("a refresh token that the database failed to save is still used after another user's refresh", async () => {
    const [{ accessToken, signIn }, exchange] = [await startRotation(), rotatingProvider()];
    for (const user of ["ann", "bob"]) await signIn(user, `${user}/0`);
    const refused = accessToken("ann", (sent: string) => {
      const error = "ERR max requests limit exceeded";
      f.gateway.faults.inject({ action: "status", status: 400, error, times: Number.POSITIVE_INFINITY });
      return exchange(sent);
    });
    await expect(refused).rejects.toMatchObject({ code: "refused" });
    f.gateway.faults.clear();
    await passTime(60_000);
    expect([await accessToken("bob", exchange), await accessToken("ann", exchange)]).toEqual(["bob", "ann"]);
  });

  it("callers get the new account's token after a user signs in again", async () => {
    const [{ accessToken, signIn }, exchange] = [await startRotation(), rotatingProvider()];
    for (const account of ["old", "new"]) {
      await signIn("ann", `${account}/0`);
      expect(await accessToken("ann", exchange)).toBe(account);
    }
  });

  it("callers get the new account's token if a user signs in before a refresh has stored its result", async () => {
    const [one, other, exchange] = [await startRotation(), await startRotation(), rotatingProvider()];
    await one.signIn("ann", "old/0");
    const exchanged = Promise.withResolvers<void>();
    const slowRefresh = async () => {
      const token = await one.refresh("ann", exchange);
      exchanged.resolve();
      return passTime(2000).then(() => token);
    };
    const refreshing = one.once("token:crm:ann", slowRefresh);
    await exchanged.promise;
    await other.signIn("ann", "new/0");
    expect((await refreshing).result.access_token).toBe("old");
    expect(await one.accessToken("ann", exchange)).toBe("new");
  });

  it("callers get the new account's token if a user signs in during a 25-second refresh", async () => {
    const [{ accessToken, signIn }, exchange] = [await startRotation(), rotatingProvider()];
    await signIn("ann", "old/0");
    const refreshing = accessToken("ann", (sent: string) => passTime(25_000).then(() => exchange(sent)));
    await passTime(1000);
    await Promise.all([refreshing, signIn("ann", "new/0")]);
    expect(await accessToken("ann", exchange)).toBe("new");
  });

  it("a sign-in succeeds if the previous account's refresh fails meanwhile", async () => {
    const { accessToken, signIn, once } = await startRotation();
    const failing = once("token:crm:ann", () => passTime(15_000).then(throwing("invalid_grant")));
    await passTime(1000);
    await Promise.all([expect(failing).rejects.toThrow("invalid_grant"), signIn("ann", "new/0")]);
    expect(await accessToken("ann", rotatingProvider())).toBe("new");
  });

  it("the stored refresh token is kept if a sign-in provides none", async () => {
    const { signIn } = await startRotation();
    await signIn("ann", "first");
    await expect(signIn("ann", null)).rejects.toThrow("are required");
    expect(await f.gateway.command("GET", "crm:refresh-token:ann")).toBe("first");
  });
});
