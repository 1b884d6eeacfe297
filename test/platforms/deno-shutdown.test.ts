import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { type Gateway, startGateway } from "../../packages/dev/gateway/index.ts";
import { createLocks, type Locks, restStore } from "../../packages/sdk/core/index.ts";
import { type AppProcess, type Payments, startApp, startPayments } from "./start-example-apps.ts";

const TOKEN = "test-token";

describe("the Deno Deploy example on SIGINT, with 5 seconds before it's killed", { timeout: 60_000 }, () => {
  let gateway: Gateway;
  let payments: Payments;
  let locks: Locks;
  let app: AppProcess;

  beforeEach(async () => {
    [gateway, payments] = await Promise.all([startGateway({ port: 0, tokens: TOKEN }), startPayments()]);
    locks = createLocks({ store: restStore({ url: gateway.url, token: TOKEN }) });
  });
  afterEach(async () => {
    await app?.stop();
    await payments?.stop();
    await gateway?.close();
  });

  async function start(): Promise<(invoice: string) => Promise<number>> {
    const { url } = gateway;
    const env = { UPSTASH_REDIS_REST_URL: url, UPSTASH_REDIS_REST_TOKEN: TOKEN, PAYMENTS_URL: payments.url };
    app = await startApp("deno-deploy", "deno", ["run", "--allow-net", "--allow-env", "main.ts"], env);
    const at = app.url;
    return (invoice) =>
      fetch(`${at}/invoices/${invoice}/pay`, { method: "POST" }).then(
        ({ status }) => status,
        () => 0,
      );
  }

  it("finishes the payment in progress, and returns 500 to requests waiting for a lock", async () => {
    const pay = await start();
    await using _busy = await locks.acquire("invoice:busy");
    const waiting = pay("busy");
    await vi.waitFor(async () => expect((await locks.inspect("invoice:busy")).waiting).toBe(1), 5000);
    const paying = pay("paid");
    await payments.chargeStarted("paid");
    await app.end("SIGINT");
    expect(await Promise.all([paying, waiting])).toEqual([200, 500]);
    expect(payments.charges("paid")).toBe(1);
    expect(await locks.inspect("invoice:paid")).toMatchObject({ held: false });
    expect(await locks.inspect("invoice:busy")).toMatchObject({ waiting: 0 });
  });

  it("releases the lock of a payment that hangs", async () => {
    const pay = await start();
    payments.stall("slow");
    const paying = pay("slow");
    await payments.chargeStarted("slow");
    await app.end("SIGINT");
    await paying;
    expect(await locks.inspect("invoice:slow")).toMatchObject({ held: false });
  });
});
