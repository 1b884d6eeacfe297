import { createLockManager } from "holdfast/web-locks";
import { check, equal, rejection, type Scenario, until } from "./scenario.ts";

/** A client only notices that its lock was stolen at its next renewal. */
const TTL_MS = 1500;

export const webLocks: Scenario = {
  name: "holdfast/web-locks",
  async run({ name, first, second }) {
    const [firstManager, secondManager] = [first, second].map(({ locks }) =>
      createLockManager(locks, { ttlMs: TTL_MS }),
    );
    if (!firstManager || !secondManager) return;
    const order: string[] = [];
    let finishFirst = (): void => {};
    const firstRequest = firstManager.request(name, () => {
      order.push("first");
      return new Promise<void>((resolve) => {
        finishFirst = resolve;
      });
    });
    await until(() => order.length === 1, "the first request is granted");
    equal(
      await secondManager.request(name, { ifAvailable: true }, (lock) => lock),
      null,
      "ifAvailable of a held lock",
    );
    const secondRequest = secondManager.request(name, { mode: "shared" }, ({ mode, fence }) => {
      order.push("second");
      return [mode, Number.isSafeInteger(fence)];
    });
    const pendingCount = async () =>
      (await firstManager.query()).pending.filter((lock) => lock.name === name).length;
    await until(async () => (await pendingCount()) === 1, "the second request waits");
    finishFirst();
    await firstRequest;
    equal(await secondRequest, ["shared", true], "the callback's result");
    equal(order, ["first", "second"], "order");

    const stolen = rejection(
      firstManager.request(
        name,
        ({ signal }) => new Promise((_, reject) => signal.addEventListener("abort", reject)),
      ),
      "a request whose lock was stolen",
    );
    await until(
      async () => (await secondManager.query()).held.some((lock) => lock.name === name),
      "the lock is held",
    );
    equal(await secondManager.request(name, { steal: true }, (lock) => lock?.mode), "exclusive", "steal");
    const error = await stolen;
    check(error instanceof DOMException && error.name === "AbortError", `${error} is not an AbortError`);
  },
};
