import { listNames } from "../../core/commands/list-keys.ts";
import type { StoreCommands } from "../../core/commands/lock-commands.ts";
import { noLock } from "../../core/commands/lock-scripts.ts";
import { checkValueKey } from "../../core/commands/value-commands.ts";
import type { Store } from "../../core/store/store.ts";
import type { Step } from "./database/database.ts";
import { stepRunner } from "./database/run.ts";
import { latch } from "./latch.ts";
import { acquire } from "./lock/acquire.ts";
import { acquireAll } from "./lock/acquire-all.ts";
import { inspect } from "./lock/inspect.ts";
import { cancel, convert, extend, release } from "./lock/leases.ts";
import { forceRelease, resize } from "./lock/operate.ts";
import { acquireAndRead, writeAndRelease } from "./update.ts";

/** The commands of locks in one namespace. `store` is a memory store, or a wrapper of one. */
export function lockCommands(store: Store, namespace: string): StoreCommands {
  const run = stepRunner(store, namespace);
  return {
    slotOf: () => 0,
    acquire: (target, claim, terms, mode, maxWaiters, options) =>
      run("acquire", options, (step) => acquire(step, { target, claim, terms }, mode, maxWaiters)),
    acquireAll: (names, claim, terms, options) =>
      run("acquire-all", options, (step) => acquireAll(step, names, claim, terms)),
    extend: (leases, options) => run("extend", options, (step) => leases.map((lease) => extend(step, lease))),
    release: (leases, claim, options) =>
      run("release", options, (step) => leases.map(({ name }) => release(step, name, claim)).every(Boolean)),
    takeBack: (targets, claim, _terms, options) =>
      run("cancel", options, (step) => {
        for (const target of targets) cancel(step, target, claim);
      }),
    convert: (name, claim, fence, mode, weight, options) =>
      run("convert", options, (step) => convert(step, name, claim, { fence, mode, weight })),
    resize: (target, call, options) => run("resize", options, (step) => resize(step, target, call)),
    forceRelease: (name, call, options, only) =>
      run("force-release", options, (step) => forceRelease(step, name, call, only)),
    inspect: (name, limit, options) => run("inspect", options, (step) => inspect(step, name, limit)),
    inspectAll: (names, limit, options) =>
      run("inspect", options, (step) => names.map((name) => inspectIfLock(step, name, limit))),
    latch: (name, ask, options) => run("latch", options, (step) => latch(step, name, ask)),
    list: (query, options) => listNames(store, namespace, query, options),
    values: {
      reportsRetries: true,
      async acquireAndRead(key, target, claim, terms, mode, maxWaiters, options) {
        checkValueKey(namespace, key);
        const request = { target, claim, terms };
        return run("acquire-and-read", options, (step) =>
          acquireAndRead(step, key, request, mode, maxWaiters),
        );
      },
      writeAndRelease: (key, write, lease, claim, options) =>
        run("write-and-release", options, (step) =>
          writeAndRelease(step, key, write, { ...lease, ...claim }),
        ),
    },
  };
}

function inspectIfLock(step: Step, name: string, limit: number) {
  try {
    return inspect(step, name, limit);
  } catch (error) {
    return noLock(error);
  }
}
