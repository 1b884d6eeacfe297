"use client";

export type { LockState } from "./lock-state.ts";
export { LocksProvider, type LocksProviderProps } from "./locks-provider.ts";
export { type UseLock, type UseLockOptions, useLock } from "./use-lock.ts";
export type { LockOthers } from "./use-lock-external-store.ts";
export { useWatchedLocks } from "./use-watched-locks.ts";
