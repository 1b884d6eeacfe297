import { checkNamespace } from "../names.ts";
import { processEnv } from "../platform.ts";
import { isWorkerd } from "../request-scope.ts";
import { warnOnce } from "../warn.ts";
import { DEFAULT_NAMESPACE, NAMESPACE_VARIABLE, readNamespaceVariable } from "./env-vars.ts";
import type { Store } from "./store.ts";

/**
 * A client's namespace. If it comes from an environment variable, it can change until the store finds its database,
 * because an app may create clients before loading its environment.
 */
export interface Namespace {
  current(): string;
  /** Creates a namespaced object, such as a command set, whose members always use the current namespace. */
  bind<T extends object>(create: (namespace: string) => T): T;
}

/**
 * `apiName` is the public function that was called.
 *
 * @throws HoldfastError `invalid-argument` for an invalid namespace.
 */
export function chooseNamespace(apiName: string, store: Store, input: string | undefined): Namespace {
  if (input !== undefined) return fixedNamespace(input);
  if (store.defaultNamespace) return dynamicNamespace(store.defaultNamespace);
  warnIfVariableIgnored(apiName);
  return fixedNamespace(DEFAULT_NAMESPACE);
}

function fixedNamespace(namespace: string): Namespace {
  checkNamespace(namespace);
  return { current: () => namespace, bind: (create) => create(namespace) };
}

function dynamicNamespace(current: () => string): Namespace {
  return {
    current,
    bind(create) {
      let namespace = current();
      let instance = create(namespace);
      return new Proxy(instance, {
        get(_target, member) {
          if (current() !== namespace) {
            namespace = current();
            instance = create(namespace);
          }
          return Reflect.get(instance, member);
        },
      });
    },
  };
}

/**
 * Warns if this client ignores `HOLDFAST_NAMESPACE`. The CLI does use that variable, so it would look in a different
 * namespace and miss this client's locks.
 */
function warnIfVariableIgnored(apiName: string): void {
  // Skip the check in Workers. It reads `process`, and loading that uses most of the free plan's per-request CPU limit.
  if (isWorkerd()) return;
  const variable = readNamespaceVariable(processEnv());
  if (variable === "" || variable === DEFAULT_NAMESPACE) return;
  const isClass = /^[A-Z]/.test(apiName);
  const advice = isClass
    ? `pass ${apiName} a createLocks({ store, namespace }) client`
    : "pass the namespace option";
  warnOnce(
    `${NAMESPACE_VARIABLE} is ignored because ${apiName}'s database is set in code. The namespace is ` +
      `"${DEFAULT_NAMESPACE}". To set it, ${advice}.`,
  );
}
