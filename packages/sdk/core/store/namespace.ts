import { checkNamespace } from "../names.ts";
import { processVariables } from "../platform.ts";
import { isWorkerd } from "../request-scope.ts";
import { warnOnce } from "../warn.ts";
import type { Store } from "./store.ts";
import { DEFAULT_NAMESPACE, NAMESPACE_VARIABLE, readNamespaceVariable } from "./variables.ts";

/**
 * The namespace of a client. One that comes from a variable is final only when the store has found its database: a
 * program may create its clients first and load its variables afterwards.
 */
export interface Namespace {
  /** The namespace for a request that is sent now. */
  current(): string;
  /** Creates an object for the namespace, such as commands. Its members are always those for the current one. */
  bind<T extends object>(create: (namespace: string) => T): T;
}

/**
 * Returns the namespace that was given, or else that of the variables in which the store finds its database, or else
 * the default. `maker` is the public function that was called.
 *
 * @throws HoldfastError `invalid-argument` for an invalid namespace.
 */
export function chooseNamespace(maker: string, store: Store, given: string | undefined): Namespace {
  if (given !== undefined) return fixed(given);
  if (store.defaultNamespace) return following(store.defaultNamespace);
  warnOfUnusedVariable(maker);
  return fixed(DEFAULT_NAMESPACE);
}

function fixed(namespace: string): Namespace {
  checkNamespace(namespace);
  return { current: () => namespace, bind: (create) => create(namespace) };
}

function following(current: () => string): Namespace {
  return {
    current,
    bind(create) {
      let namespace = current();
      let bound = create(namespace);
      return new Proxy(bound, {
        get(_first, member) {
          if (current() !== namespace) {
            namespace = current();
            bound = create(namespace);
          }
          return Reflect.get(bound, member);
        },
      });
    },
  };
}

/** The command line obeys the variable, so it would not see the locks of this client. */
function warnOfUnusedVariable(maker: string): void {
  // workerd loads `process` at its first use, which takes most of the CPU that the free plan allows a request.
  if (isWorkerd()) return;
  const variable = readNamespaceVariable(processVariables());
  if (variable === "" || variable === DEFAULT_NAMESPACE) return;
  const isClass = /^[A-Z]/.test(maker);
  const where = isClass ? `give ${maker} createLocks({ store, namespace })` : "pass the option namespace";
  warnOnce(
    `${NAMESPACE_VARIABLE} is set, but ${maker} was given its database in code, so it uses the namespace ` +
      `"${DEFAULT_NAMESPACE}". To say which one you mean, ${where}.`,
  );
}
