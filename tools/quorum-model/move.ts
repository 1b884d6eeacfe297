import type { State } from "./state.ts";

export interface Move {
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
  /** Whether the client gets the response (vote or write-back), the grant is tracked, or the readmission is late. */
  told: boolean;
}

export type Visit = (move: Move, next: State) => void;
