import { sha256 } from "../core/sha-hashes.ts";
import type { Bytes } from "./body-streams.ts";
import { Problem } from "./problem-details.ts";

/** The subset of `Request` needed before reading the body. */
export interface RequestHead {
  readonly method: string;
  readonly url: string;
  readonly headers: Pick<Headers, "get">;
  /** The unread body, if the framework hasn't parsed it. */
  readonly body?: object | null;
  /** Aborts when the caller disconnects. */
  readonly signal: AbortSignal;
}

/** Multipart forms also include their fields, because the bytes differ on each retry. */
export interface RequestBody {
  readonly bytes: Bytes;
  readonly fields?: readonly unknown[];
  /** The same body in a89e7559's format, if that differs. It leaves out some contents, such as files on disk. */
  readonly partial?: RequestBody;
}

/** Maximum request body sizes, in bytes. */
export interface BodyLimits {
  /** For a body that we read into memory ourselves. */
  readonly unread: number;
  /** For a body that the app's parser has already accepted. Unlimited unless `maxRequestBytes` is set. */
  readonly parsed: number;
}

export function declaresBody({ headers }: RequestHead): boolean {
  return Number(headers.get("content-length")) > 0 || headers.get("transfer-encoding") !== null;
}

export function isMultipart({ headers }: RequestHead): boolean {
  return /^multipart\/form-data\b/i.test(headers.get("content-type") ?? "");
}

export async function describeBody(request: RequestHead, bytes: Bytes): Promise<RequestBody> {
  if (!isMultipart(request)) return { bytes };
  const headers = { "content-type": request.headers.get("content-type") ?? "" };
  const form = await new Response(bytes, { headers }).formData().catch(() => {});
  return form ? { bytes, fields: await readFormFields(form) } : { bytes };
}

type FormField = readonly [name: string, value: string | FileDigest];
type FileDigest = readonly [name: string, type: string, sha256: string];

export async function readFormFields(form: FormData): Promise<FormField[]> {
  return Promise.all(
    [...form].map(async ([name, value]): Promise<FormField> => {
      if (typeof value === "string") return [name, value];
      return [name, [value.name, value.type, await sha256(new Uint8Array(await value.arrayBuffer()))]];
    }),
  );
}

export function bodyTooLargeProblem(maxBytes: number): Problem {
  return new Problem("body-too-large", `The request body must not exceed ${maxBytes} bytes.`);
}
