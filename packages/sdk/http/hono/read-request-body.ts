import type { Context } from "hono";
import { HoldfastError } from "../../core/errors.ts";
import type { Bytes } from "../body-streams.ts";
import {
  type BodyLimits,
  bodyTooLargeProblem,
  describeBody,
  type RequestBody,
  readFormFields,
} from "../request-head-and-body.ts";
import { bufferBody } from "./buffer-request-body.ts";

/** Later handlers can read the body again. */
export async function readBody(c: Context, limits: BodyLimits): Promise<RequestBody> {
  const { formData, arrayBuffer, text } = c.req.bodyCache;
  // If Hono cached only the parsed form, use its fields. Asking for bytes would make Hono encode the form again, with a
  // different boundary each time.
  if (formData && !arrayBuffer && !text)
    return { bytes: new Uint8Array(), fields: await readFormFields(await formData) };
  const { bodyUsed } = c.req.raw;
  const maxBytes = bodyUsed ? limits.parsed : limits.unread;
  const bytes = bodyUsed ? await readCachedBody(c) : await bufferBody(c, maxBytes);
  if (bytes === undefined || bytes.length > maxBytes) {
    c.req.raw.body?.cancel().catch(() => {});
    throw bodyTooLargeProblem(maxBytes);
  }
  return describeBody(c.req.raw, bytes);
}

/** Returns a body already read by other middleware, such as a validator. Hono caches reads through `c.req`. */
async function readCachedBody(c: Context): Promise<Bytes> {
  try {
    return new Uint8Array(await c.req.arrayBuffer());
  } catch (cause) {
    throw new HoldfastError(
      "invalid-argument",
      "idempotency: the body was already consumed from c.req.raw. Use a c.req method such as " +
        "c.req.json(), read from c.req.raw.clone(), or register this middleware earlier.",
      { cause },
    );
  }
}
