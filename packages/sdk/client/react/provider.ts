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

/** The properties of `LocksProvider`. */
export interface LocksProviderProps {
  /**
   * The client of the user who is signed in. Create it outside of rendering, and close it when that user signs out; the
   * provider does not. With another client, all hooks start afresh.
   */
  readonly client: Locks;
  /** The components that may use the hooks. */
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

export function useProvidedLocks(hook: string): Locks {
  const locks = useContext(LocksContext);
  if (!locks) throw invalid(`${hook} needs a <LocksProvider client={…}> around it.`);
  return locks;
}
