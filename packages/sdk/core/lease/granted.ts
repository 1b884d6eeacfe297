import type { Claim, LockKind } from "../commands/target.ts";
import type { Json, LeaseMode } from "../values.ts";
import type { LeaseJSON } from "./lease.ts";

/** What was granted. */
export interface LeaseTerms {
  readonly names: readonly string[];
  readonly kind: LockKind;
  readonly weight: number;
  readonly mode: LeaseMode;
  readonly claim: Claim;
  /** One for each name. */
  readonly fences: readonly number[];
  readonly metadata: Json | undefined;
  readonly ttlMs: number;
  readonly acquiredAt: number;
}

/** The part of a lease that time does not change. */
export abstract class Granted {
  #terms: LeaseTerms;

  constructor(terms: LeaseTerms) {
    this.#terms = terms;
  }

  abstract get expiresAt(): number;

  get name(): string {
    return this.#terms.names[0] ?? "";
  }
  get names(): readonly string[] {
    return this.#terms.names;
  }
  get mode(): LeaseMode {
    return this.#terms.mode;
  }
  get owner(): string {
    return this.#terms.claim.owner;
  }
  get fence(): number {
    return Math.max(...this.#terms.fences);
  }
  get metadata(): Json | undefined {
    return this.#terms.metadata;
  }
  get acquiredAt(): number {
    return this.#terms.acquiredAt;
  }
  /** @internal */
  get parts(): { name: string; fence: number }[] {
    return this.#terms.names.map((name, i) => ({ name, fence: this.#terms.fences[i] ?? 0 }));
  }
  /** @internal */
  get ttlMs(): number {
    return this.#terms.ttlMs;
  }
  /** @internal */
  get claim(): Claim {
    return this.#terms.claim;
  }

  toJSON(): LeaseJSON {
    const { names, kind, weight, mode, claim, fences, metadata, acquiredAt, ttlMs } = this.#terms;
    const { name, fence, expiresAt } = this;
    return {
      version: 1,
      name,
      mode,
      owner: claim.owner,
      attemptId: claim.attempt,
      fence,
      ...(names.length > 1 && { names, fences }),
      ...(kind !== "mutex" && { kind, weight }),
      ...(metadata !== undefined && { metadata }),
      acquiredAt,
      expiresAt,
      ttlMs,
    };
  }

  /** @internal Changes mode and weight, and the fencing token if there is a new one. */
  convert(mode: LeaseMode, weight: number, fence: number = this.fence): void {
    this.#terms = { ...this.#terms, mode, weight, fences: [fence] };
  }

  /** @internal Whether a lease of this kind and weight can be nested in this one. */
  covers(name: string, kind: LockKind, weight: number): boolean {
    const terms = this.#terms;
    return terms.names.includes(name) && terms.kind === kind && terms.weight >= weight;
  }
}
