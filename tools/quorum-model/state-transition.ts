import type { State } from "./protocol-state.ts";

export interface Transition {
  kind:
    | "begin"
    | "vote"
    | "expire"
    | "withdraw"
    | "fix"
    | "raise"
    | "count"
    | "end"
    | "lose"
    | "wait over"
    | "read"
    | "admit";
  /** The try's index, or ENDED. */
  attempt: number;
  node: number;
  fence: number;
  /**
   * For a vote or write-back, whether the client gets the response. For a grant, whether it's tracked. For a
   * readmission, whether it's late.
   */
  told: boolean;
}

export type Visit = (transition: Transition, next: State) => void;
