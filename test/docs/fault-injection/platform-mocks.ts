import { Server } from "node:http";
import { createRequire } from "node:module";
import { vi } from "vitest";
import { createLocks, restStore } from "../../../packages/sdk/core/index.ts";
import * as standalone from "../../../packages/sdk/standalone/index.ts";
import { sleep } from "../../support/virtual-time/sleep.ts";
import type { RecipeEnvironment, RecipeExports } from "./load-recipe.ts";
import { callProvider, work, workWithStatusCode } from "./mock-external-service.ts";
import { SvelteKitRedirect } from "./simulated-callers.ts";
import type { Shutdown } from "./simulated-shutdown.ts";

const require = createRequire(import.meta.url);
/** Express 4 is stricter: an error that a route doesn't forward becomes an unhandled rejection. */
const express = require("express-4");

const noop = () => {};
const identity = <T>(value: T) => value;

/**
 * Mocks the platforms and anything that needs a socket, since virtual time doesn't wait for them. test/platforms,
 * test/cron/platforms, and test/package/install run the same code without mocks.
 *
 * @param register - Receives the handler or server that the recipe passes to its platform.
 * @param shutdown - Simulates process signals and exit.
 */
export function mockEnvironment(
  register: (handler: RecipeExports) => void,
  shutdown: Shutdown,
): RecipeEnvironment {
  const env = { ...process.env };
  const registerLast = (...args: unknown[]) => register(args.at(-1));
  // Like the stores it replaces, this store is configured in code, so it doesn't read a namespace from the environment.
  const createMockStore = () =>
    restStore({ url: env.UPSTASH_REDIS_REST_URL, token: env.UPSTASH_REDIS_REST_TOKEN });
  class TcpClient {
    on = noop;
    connect = noop;
    destroy = noop;
    disconnect = noop;
    quit = noop;
  }
  class Croner {
    constructor(_pattern: string, ...args: RecipeExports[]) {
      // Without the `catch` option, Croner leaves the rejection unhandled.
      const onError = args[0].catch ?? ((error: unknown) => void Promise.reject(error));
      register(() =>
        args
          .at(-1)()
          .catch((error: unknown) => {
            onError(error);
            return { status: 500 };
          }),
      );
    }
  }
  vi.spyOn(Server.prototype, "address").mockReturnValue({ address: "127.0.0.1", family: "IPv4", port: 3000 });
  vi.spyOn(Server.prototype, "listen").mockImplementation(function (this: Server, ...args: unknown[]) {
    const onListening = args.at(-1);
    if (typeof onListening === "function") this.once("listening", () => onListening());
    register(this);
    process.nextTick(() => this.emit("listening"));
    return this;
  });
  vi.spyOn(Server.prototype, "close").mockImplementation(function (this: Server, onClosed) {
    void shutdown.drained().then(() => onClosed?.());
    return this;
  });
  function serveInBun(options: unknown) {
    register(options);
    return { stop: shutdown.drained };
  }

  return {
    modules: {
      express,
      ioredis: { Redis: TcpClient },
      redis: { createClient: () => new TcpClient() },
      "holdfast/redis/ioredis": { ioredisStore: createMockStore },
      "holdfast/redis/node-redis": { nodeRedisStore: createMockStore },
      "holdfast/durable-object": { durableObjectStore: createMockStore },
      "node:timers/promises": { setTimeout: sleep },
      "cloudflare:workers": { env, waitUntil: noop, WorkflowEntrypoint: class {} },
      "$app/env/private": env,
      "astro:env/server": { getSecret: (name: string) => env[name] },
      "@sveltejs/kit": {
        json: Response.json,
        fail: (status: number, data: unknown) => ({ status, data }),
        redirect(status: number, location: string) {
          throw new SvelteKitRedirect(status, location);
        },
      },
      "next/navigation": {
        redirect(location: string) {
          // A redirect back to the form with its key tells the customer that the order failed.
          if (location.includes("?key=")) throw new Error(location);
        },
      },
      "next/server": { connection: noop, after: register },
      "@nestjs/schedule": { Cron: () => noop, CronExpression: { EVERY_DAY_AT_3AM: "0 03 * * *" } },
      "@netlify/functions": { schedule: (_schedule: string, handler: unknown) => handler },
      "node-cron": { schedule: registerLast },
      croner: { Cron: Croner },
      "../your-code.js": {
        sendDigest: callProvider,
        sendReminders: workWithStatusCode,
      },
      "../_shared/holdfast.js": standalone,
      "../_shared/your-code.ts": {
        sendDigest: callProvider,
      },
    },
    globals: {
      process: { env, once: shutdown.once, exit: shutdown.exit },
      Bun: { env, serve: serveInBun, sleep },
      Deno: {
        env: { toObject: () => env, get: (name: string) => env[name] },
        serve: registerLast,
        cron: registerLast,
        addSignalListener: noop,
      },
      navigator: {},
      defineEventHandler: identity,
      // Like h3 1, this never settles if the client has already disconnected.
      readBody: ({ request }: { request: Request }) =>
        request.signal.aborted ? new Promise(noop) : request.json(),
      // Names that fragments expect their page or the reader to define.
      idempotent: standalone.idempotent,
      idempotentRun: standalone.idempotentRun,
      locks: createLocks(),
      placeOrder: callProvider,
      sendReminders: work,
      userIdOf: () => "ann",
      work,
    },
  };
}
