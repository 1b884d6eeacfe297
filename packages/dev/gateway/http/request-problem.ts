/** An error before a command runs. The text is the `error` of the JSON response. */
export class RequestProblem extends Error {
  override readonly name = "RequestProblem";
  readonly status: number;

  constructor(message: string, status = 400) {
    super(message);
    this.status = status;
  }
}
