import process from "node:process";
import { createInterface } from "node:readline";
import { Redis } from "@upstash/redis";
import { createLocks, type LockEvent, type Locks, restStore } from "holdfast";
import { createClient } from "holdfast/client";
import { upstashStore } from "holdfast/upstash";

// Holds a lock while the test breaks its connections. It prints each step, and waits for a line in reply.

export interface HolderConfig {
  readonly kind: keyof typeof FACTORIES;
  readonly url: string;
  readonly token: string;
  readonly name: string;
  readonly ttlMs: number;
  /** How many calls run at once beforehand. Over HTTP/1.1, each leaves an idle connection in the pool. */
  readonly burstSize: number;
}

let onRenewal = () => {};
const onEvent = ({ type }: LockEvent) => type === "extended" && onRenewal();

const FACTORIES = {
  restStore: (url: string, token: string) => createLocks({ store: restStore({ url, token }), onEvent }),
  upstashStore(url: string, token: string) {
    const redis = new Redis({ url, token, enableTelemetry: false });
    redis.use((request, next) => next(request));
    return createLocks({ store: upstashStore(redis), onEvent });
  },
  createClient: (url: string, token: string) => createClient({ url, token, onEvent }),
};

const { kind, url, token, name, ttlMs, burstSize }: HolderConfig = JSON.parse(process.argv[2] ?? "");
const connect = (): Pick<Locks, "request"> => FACTORIES[kind](url, token);
const input = createInterface({ input: process.stdin });
const lines = input[Symbol.asyncIterator]();

async function report(step: string): Promise<void> {
  console.log(step);
  await lines.next();
}

const locks = connect();
await Promise.all(Array.from({ length: burstSize }, (_, i) => locks.request(`${name}:${i}`, () => {})));
let waiter: Promise<string> | undefined;
await locks.request(name, { ttlMs }, async ({ signal }) => {
  for (const step of ["acquired", "renewed"]) {
    await report(step);
    await new Promise<void>((resolve, reject) => {
      onRenewal = resolve;
      signal.addEventListener("abort", () => reject(signal.reason));
    });
  }
  // A new client, as in an app that creates one for each request.
  waiter = connect().request(name, () => "handed over");
  await report("waiting");
});
console.log(await waiter);
// The process must now exit on its own.
input.close();
