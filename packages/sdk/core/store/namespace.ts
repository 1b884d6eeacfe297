import { checkNamespace } from "../lock-names-and-keys.ts";
import { DEFAULT_NAMESPACE } from "./env-vars.ts";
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
 * `store` must come from `withNamespaceCheck`.
 *
 * @throws HoldfastError `invalid-argument` for an invalid namespace.
 */
export function chooseNamespace(store: Store, namespaceOption: string | undefined): NamespaceProvider {
  if (namespaceOption !== undefined) return fixedNamespace(namespaceOption);
  return store.defaultNamespace
    ? dynamicNamespace(store.defaultNamespace)
    : fixedNamespace(DEFAULT_NAMESPACE);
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
