import type { LockKind } from "../../core/commands/acquire-attempt-fields.ts";

// The request and response fields the client uses. The service depends on the SDK, so its schemas can't be imported
// here. `test/client/protocol-types.test.ts` type-checks the two against each other.

interface AcquireParams {
  ttlMs: number;
  metadata?: unknown;
  attemptId: string;
  owner: string;
  claimMs: number;
  lockDelayMs: number;
  waitMs?: number;
}

export interface RequestedLockKind {
  kind: "mutex" | "read" | "write" | "semaphore";
  permits?: number;
  weight?: number;
}

export interface AcquireRequest extends RequestedLockKind, AcquireParams {
  inQueue?: { channel: string; nonce: string; forMs: number; waitedMs?: number };
}

export interface AcquireAllRequest extends AcquireParams {
  names: string[];
}

export interface ExtendAllRequest {
  leases: {
    name: string;
    owner: string;
    attemptId: string;
    ttlMs: number;
    minFence?: number | undefined;
    waitedMs?: number | undefined;
  }[];
}

export interface ReleaseAllRequest {
  owner: string;
  attemptId: string;
  leases: { name: string; fence: number }[];
  waitedMs?: number;
}

export interface LeaseBody {
  fence: number;
  fences?: number[] | undefined;
  owner: string;
  remainingMs: number;
  storeTime?: number | undefined;
}

export interface QueuedAnswer {
  queued: { position: number; hash: string; freeInMs: number; heldForMs: number; storeTime: number };
}

interface LockParticipant {
  hash: string;
  weight: number;
  mode: string;
  metadata?: unknown;
  since: number;
}

interface Holder extends LockParticipant {
  fence: number;
  renewedAt?: number | undefined;
  expiresAt: number;
  user?: string | undefined;
  issuer?: string | undefined;
}

interface NodeVote {
  node: string;
  state: "voting" | "barred" | "silent" | "refused";
  latencyMs: number;
  barredForMs: number;
  fence: number;
  holder?: string | undefined;
}

export type InspectionBody = {
  name: string;
  kind?: LockKind | undefined;
  hasSeveralIssuers?: true | undefined;
  capacity: number;
  used: number;
  holders: Holder[];
  waiters: (LockParticipant & { gone?: boolean | undefined })[];
  waiting: number;
  lastFence: number;
  nodes?: NodeVote[] | undefined;
  asOf: number;
};

export interface LockPageBody {
  locks: { name: string }[];
  inspections?: InspectionBody[] | undefined;
  cursor?: string | undefined;
}

export interface ProblemBody {
  type: string;
  title: string;
  code: string;
  detail: string;
  errors?: { field: string; detail: string }[] | undefined;
  maxTtlMs?: number | undefined;
  reason?: string | undefined;
  position?: number | undefined;
  freeInMs?: number | undefined;
  heldForMs?: number | undefined;
  blocked?: number | undefined;
  retryInMs?: number | undefined;
  storeTime?: number | undefined;
}
