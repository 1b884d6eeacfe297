import { createMutexes, restStore } from "holdfast/mutex";
import { createOnce } from "holdfast/once";
import { TTL_MS, worker } from "./worker.ts";

const PATIENT = { ttlMs: TTL_MS, waitMs: 60_000 };

export default worker(({ url, token }, waitUntil) => {
  const options = { store: restStore({ url, token }), waitUntil };
  return {
    locked: (name, work) => createMutexes(options).request(name, { ...PATIENT, release: "background" }, work),
    update: (key, change) => createMutexes(options).update(key, change, PATIENT),
    once: async (key, compute) => (await createOnce(options)(key, compute, PATIENT)).result,
  };
});
