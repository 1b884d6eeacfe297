import { createMutexes, restStore } from "holdfast/mutex";
import { createOnce } from "holdfast/once";
import { createWorker, TTL_MS } from "./create-worker.ts";

const WAIT_OPTIONS = { ttlMs: TTL_MS, waitMs: 60_000 };

export default createWorker(({ url, token }, waitUntil) => {
  const options = { store: restStore({ url, token }), waitUntil };
  return {
    locked: (name, fn) =>
      createMutexes(options).request(name, { ...WAIT_OPTIONS, release: "background" }, fn),
    update: (key, change) => createMutexes(options).update(key, change, WAIT_OPTIONS),
    once: async (key, compute) => (await createOnce(options)(key, compute, WAIT_OPTIONS)).result,
  };
});
