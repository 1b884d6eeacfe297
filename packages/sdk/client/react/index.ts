"use client";

export type { LockState } from "./run-lock.ts";
export {
  LocksProvider,
  type LocksProviderProps,
  type UseLock,
  type UseLockOptions,
  useLock,
} from "./use-lock.ts";
