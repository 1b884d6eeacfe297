/** An error raised before a command runs. Its message becomes the JSON response's `error`. */
export class HttpError extends Error {
  override readonly name = "HttpError";
  readonly status: number;

  constructor(message: string, status = 400) {
    super(message);
    this.status = status;
  }
}
