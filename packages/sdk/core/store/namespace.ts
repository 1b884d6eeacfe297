import { checkNamespace } from "../lock-names-and-keys.ts";
import { processEnv } from "../platform-and-env.ts";
import { isWorkerd } from "../request-scope.ts";
import { warnOnce } from "../warn-once.ts";
import { DEFAULT_NAMESPACE, NAMESPACE_VARIABLE, readNamespaceVariable } from "./env-vars.ts";
import type { Store } from "./store.ts";

/**
 * A client's namespace. If it comes from an environment variable, it can change until the store finds its database,
 * because an app may create clients before loading its environment.
 */
export interface NamespaceProvider {
  current(): string;
  /** Creates a namespaced object, such as a command set, whose members always use the current namespace. */
  bind<T extends object>(createForNamespace: (namespace: string) => T): T;
}

/**
 * `apiName` is the public function that was called.
 *
 * @throws HoldfastError `invalid-argument` for an invalid namespace.
 */
export function chooseNamespace(
  apiName: string,
  store: Store,
  namespaceOption: string | undefined,
): NamespaceProvider {
  if (namespaceOption !== undefined) return fixedNamespace(namespaceOption);
  if (store.defaultNamespace) return dynamicNamespace(store.defaultNamespace);
  warnIfVariableIgnored(apiName);
  return fixedNamespace(DEFAULT_NAMESPACE);
}

function fixedNamespace(namespace: string): NamespaceProvider {
  checkNamespace(namespace);
  return { current: () => namespace, bind: (createForNamespace) => createForNamespace(namespace) };
}

function dynamicNamespace(current: () => string): NamespaceProvider {
  return {
    current,
    bind(createForNamespace) {
      let namespace = current();
      let namespacedObject = createForNamespace(namespace);
      return new Proxy(namespacedObject, {
        get(_target, propertyKey) {
          if (current() !== namespace) {
            namespace = current();
            namespacedObject = createForNamespace(namespace);
          }
          return Reflect.get(namespacedObject, propertyKey);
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
  const envNamespace = readNamespaceVariable(processEnv());
  if (envNamespace === "" || envNamespace === DEFAULT_NAMESPACE) return;
  // Only the compatibility classes, such as `Redlock`, are capitalized. They have no namespace option.
  const isClassName = /^[A-Z]/.test(apiName);
  const advice = isClassName
    ? `pass ${apiName} a createLocks({ store, namespace }) client`
    : "pass the namespace option";
  warnOnce(
    `${NAMESPACE_VARIABLE} is ignored because ${apiName}'s database is set in code. The namespace is ` +
      `"${DEFAULT_NAMESPACE}". To set it, ${advice}.`,
  );
}
