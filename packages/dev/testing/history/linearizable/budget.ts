export class Budget {
  spent = 0;
  readonly #steps: number;

  constructor(steps: number) {
    this.#steps = steps;
  }

  /** Returns false if the budget is exhausted, leaving results incomplete. */
  spend(): boolean {
    return ++this.spent <= this.#steps;
  }
}
