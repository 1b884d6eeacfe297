import {
  type Context,
  createContext,
  createElement,
  type FunctionComponentElement,
  type ProviderProps,
  type ReactNode,
  useContext,
} from "react";
import { invalid } from "../../core/errors.ts";
import type { Locks } from "../../core/index.ts";

const LocksContext: Context<Locks | undefined> = /* @__PURE__ */ createContext<Locks | undefined>(undefined);

/** Props for `LocksProvider`. */
export interface LocksProviderProps {
  /**
   * The signed-in user's client. Create it outside rendering and close it on sign-out, because the provider doesn't
   * close it. Changing the client resets all hooks.
   */
  readonly client: Locks;
  /** Components that can use the hooks. */
  readonly children?: ReactNode;
}

/**
 * Provides the client for `useLock` and `useWatchedLocks`.
 *
 * @example
 * ```tsx
 * <LocksProvider client={client}><Editor /></LocksProvider>
 * ```
 */
export function LocksProvider({
  client,
  children,
}: LocksProviderProps): FunctionComponentElement<ProviderProps<Locks | undefined>> {
  return createElement(LocksContext.Provider, { value: client }, children);
}

export function useProvidedLocks(hookName: string): Locks {
  const locks = useContext(LocksContext);
  if (!locks) throw invalid(`${hookName} needs a <LocksProvider client={…}> around it.`);
  return locks;
}
