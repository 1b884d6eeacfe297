/** Limits the steps of a search. */
export class Budget {
  spent = 0;
  readonly #steps: number;

  constructor(steps: number) {
    this.#steps = steps;
  }

  /** Counts a step. False if there was none left; results are incomplete then. */
  spend(): boolean {
    return ++this.spent <= this.#steps;
  }
}
