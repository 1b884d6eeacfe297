// A handler reports a failure by returning a response with a status of 500 or more, so that its caller tries again.
// The work is not done then. Jobs and `once` follow this one rule.

/** Also recognizes the platform's responses where a server has replaced the global class by its own. */
export function isResponse(value: unknown): value is Response {
  return value instanceof Response || Object.prototype.toString.call(value) === "[object Response]";
}

export function isFailedResponse(value: unknown): value is Response {
  return isResponse(value) && value.status >= 500;
}

/** Thrown in the place of such a response, so that the attempt is recorded as failed. Its caller gets the response. */
export class FailedResponse extends Error {
  override readonly name = "FailedResponse";
  readonly response: Response;

  constructor(response: Response) {
    super(`the function returned a response with the status ${response.status}.`);
    this.response = response;
  }
}
