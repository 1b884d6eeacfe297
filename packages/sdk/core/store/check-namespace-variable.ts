import { type HoldfastError, invalid } from "../errors.ts";
import { processEnv } from "../platform-and-env.ts";
import { isWorkerd } from "../request-scope.ts";
import { DEFAULT_NAMESPACE, NAMESPACE_VARIABLE, readNamespaceVariable } from "./env-vars.ts";
import type { Store } from "./store.ts";

/**
 * Wraps a client's store so that it rejects every request if the client would ignore `HOLDFAST_NAMESPACE`. Such a client
 * wouldn't exclude the CLI or clients that read the variable, and in staging, it would use production's records. It
 * can't switch to the variable either, because that would move its locks in the middle of a deployment.
 *
 * The check waits for the first request, because builds create clients too, and apps may load their variables later.
 *
 * @param apiName - The public function that was called.
 * @param workerEnv - A Worker's variables, if known. Without Node.js compatibility, there's no other way to read them.
 */
export function withNamespaceCheck(
  apiName: string,
  store: Store,
  namespaceOption: string | undefined,
  workerEnv?: object,
): Store {
  if (namespaceOption !== undefined || store.defaultNamespace) return store;
  // A client that has sent a request may hold locks, so it must stay able to renew and release them.
  let hasPassed = false;
  const checked =
    <Args extends unknown[], Result>(send: (...args: Args) => Promise<Result>) =>
    (...args: Args): Promise<Result> => {
      hasPassed ||= !isVariableSet(workerEnv);
      return hasPassed ? send.apply(store, args) : Promise.reject(ignoredVariableError(apiName));
    };
  const wrapper: Store = {
    ...store,
    run: checked((...args) => store.run(...args)),
    ...(store.scan && { scan: checked(store.scan) }),
    ...(store.subscribe && { subscribe: checked(store.subscribe) }),
    ...(store.slotOf && { slotOf: store.slotOf.bind(store) }),
    defaultNamespace: () => DEFAULT_NAMESPACE,
  };
  // Spreading doesn't copy inherited members, such as a class's getters.
  return new Proxy(wrapper, {
    get: (own, key) => Reflect.get(key in own ? own : store, key),
    has: (own, key) => key in own || key in store,
  });
}

/** For a call that has no client. @throws HoldfastError `invalid-argument` if it would ignore the variable. */
export function checkedDefaultNamespace(apiName: string, workerEnv?: object): string {
  if (isVariableSet(workerEnv)) throw ignoredVariableError(apiName);
  return DEFAULT_NAMESPACE;
}

function isVariableSet(workerEnv: object | undefined): boolean {
  // In a Worker, the first read of `process` takes about 4 ms of the free plan's 10, so it's only a fallback.
  const sources = workerEnv && isWorkerd() ? [workerEnv] : [workerEnv ?? {}, processEnv()];
  return sources.some((env) => !["", DEFAULT_NAMESPACE].includes(readNamespaceVariable(env)));
}

function ignoredVariableError(apiName: string): HoldfastError {
  // Only the compatibility classes, such as `Redlock`, are capitalized. They have no namespace option.
  const fix = /^[A-Z]/.test(apiName) ? "a createLocks({ store, namespace }) client" : "the namespace option";
  return invalid(
    `${NAMESPACE_VARIABLE} is set, but ${apiName} would ignore it because its database is set in code. Pass ${fix} ` +
      `with the variable's value. If production already ran without it, keep its locks and records by using ` +
      `"${DEFAULT_NAMESPACE}" in production only, never in staging or previews.`,
  );
}
