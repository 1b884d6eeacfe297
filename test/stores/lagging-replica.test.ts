import { expect, it } from "vitest";
import { createLocks, restStore } from "../../packages/sdk/core/index.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";

onEveryEngine("a database whose replicas lag", (f) => {
  /** Responds to read-only commands with the initial value, as a replica that has received nothing since would. */
  const withStaleReads: typeof fetch = async (url, init) => {
    const body = JSON.parse(String(init?.body ?? "[]"));
    const isPipeline = Array.isArray(body[0]);
    const commands: string[][] = isPipeline ? body : [body];
    if (!commands.every(([name]) => /^(get|eval(sha)?_ro)$/i.test(name ?? ""))) return fetch(url, init);
    return Response.json(isPipeline ? commands.map(() => ({ result: 10 })) : { result: 10 });
  };

  it("update keeps every write if a replica serves plain reads", async () => {
    const store = restStore({ url: f.gateway.url, token: TOKEN, fetch: withStaleReads });
    const locks = createLocks({ store });
    const key = f.name();
    const sell = () => locks.update(key, (stock) => String(Number(stock) - 1));
    await locks.update(key, () => "10");
    await Promise.all([sell(), sell()]);
    await locks.close();
    expect(await f.gateway.command("GET", key)).toBe("8");
  });
});
