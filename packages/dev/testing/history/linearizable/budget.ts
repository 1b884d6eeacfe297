/** Limits the steps of a search. */
export class Budget {
  spent = 0;
  readonly #steps: number;

  constructor(steps: number) {
    this.#steps = steps;
  }

  /** Counts a step. Returns false if the budget is exhausted, leaving results incomplete. */
  spend(): boolean {
    return ++this.spent <= this.#steps;
  }
}
