"use client";

export type { LockState } from "./lock-state.ts";
export type { LockOthers } from "./lock-store.ts";
export { LocksProvider, type LocksProviderProps } from "./provider.ts";
export { type UseLock, type UseLockOptions, useLock } from "./use-lock.ts";
export { useWatchedLocks } from "./use-watched-locks.ts";
