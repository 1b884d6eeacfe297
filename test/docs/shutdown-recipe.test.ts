import { createServer } from "node:http";
import { expect, it, vi } from "vitest";
import { onEveryEngine } from "../support/fixture.ts";
import { sleep } from "../support/virtual-time/sleep.ts";
import { mockEnvironment } from "./fault-injection/platform-mocks.ts";
import { Caller } from "./fault-injection/simulated-callers.ts";
import { Shutdown } from "./fault-injection/simulated-shutdown.ts";
import { loadSample, startRecipe, useEmptyDatabase } from "./recipe-helpers.ts";

const closeClients = await loadSample("shutdown-close-clients");
const shipments = await loadSample("examples/node-servers/src/shipments.ts");

onEveryEngine("the shutdown guide's handler", (f) => {
  useEmptyDatabase(f);

  async function start() {
    const shutdown = new Shutdown();
    const app = await closeClients(mockEnvironment(() => {}, shutdown));
    app.closeOnSigterm(createServer());
    return { app, shutdown };
  }

  it("finishes a job that calls once and locks after SIGTERM", async () => {
    const { app, shutdown } = await start();
    const send = vi.fn();
    const running = app.cron.run({ job: "digest", occurrence: "today" }, async () => {
      await sleep(10_000);
      await app.once("digest:ann", () => sleep(1000).then(() => app.locks.request("mailbox:ann", send)));
    });
    await sleep(1000);
    const [outcome] = await Promise.all([running, shutdown.terminate()]);
    expect(outcome).toMatchObject({ outcome: "ran" });
    expect(send).toHaveBeenCalledOnce();
  });

  it("doesn't abort a request that ends within 24 seconds", async () => {
    const { app, shutdown } = await start();
    const paying = app.locks.request("invoice:42", ({ signal }: Request) =>
      sleep(23_000).then(() => (signal.aborted ? "aborted" : "paid")),
    );
    shutdown.calls.push(paying);
    await sleep(100);
    await shutdown.terminate();
    expect(await paying).toBe("paid");
  });

  it("releases every lock within 30 seconds if all of its work hangs", async () => {
    const { app, shutdown } = await start();
    const hang = () => new Promise<never>(() => {});
    const calls = [
      app.cron.run({ job: "digest", occurrence: "today" }, hang),
      app.once("digest:ann", hang),
      app.locks.request("invoice:42", hang),
    ];
    shutdown.calls.push(Promise.allSettled(calls));
    await sleep(1000);
    const countHeld = async () => (await f.client().locks.list()).locks.filter(({ held }) => held).length;
    expect(await countHeld()).toBeGreaterThan(0);

    const startedAt = Date.now();
    await shutdown.terminate();
    expect(Date.now() - startedAt).toBeLessThan(30_000);
    expect(await countHeld()).toBe(0);
  });
});

onEveryEngine("the shipments server", (f) => {
  useEmptyDatabase(f);

  it("books a parcel for each user if two users send the same order number", async () => {
    const book = vi.fn(async (_order: string, user: string) => `for ${user}`);
    const server = (await startRecipe(shipments)).serve(3000, book);
    async function ship(user: string) {
      const caller = new Caller();
      const request = caller.request();
      request.headers.set("authorization", `Bearer ${user}`);
      vi.spyOn(caller, "request").mockReturnValue(request);
      const response = await caller.send(server, "/shipments");
      return response.ok ? (await response.json()).parcel : response.status;
    }

    expect([await ship("ann"), await ship("bob"), await ship("mallory")]).toEqual([
      "for ann",
      "for bob",
      401,
    ]);
    const stored = await f.gateway.command("MGET", "parcel-of:ann:42", "parcel-of:bob:42");
    expect(stored).toEqual(["for ann", "for bob"]);
  });
});
