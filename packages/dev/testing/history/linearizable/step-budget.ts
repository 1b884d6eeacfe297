export class StepBudget {
  spent = 0;
  readonly #maxSteps: number;

  constructor(maxSteps: number) {
    this.#maxSteps = maxSteps;
  }

  /** Returns false if the budget is exhausted, leaving results incomplete. */
  spend(): boolean {
    return ++this.spent <= this.#maxSteps;
  }
}
