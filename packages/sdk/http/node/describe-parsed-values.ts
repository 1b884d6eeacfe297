import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { type HoldfastError, invalid } from "../../core/errors.ts";
import { Problem } from "../problem-details.ts";

/** `partial` is the description in a89e7559's format, which leaves out collections and files on disk. */
interface Descriptions<T> {
  readonly whole: T;
  readonly partial: T;
}

export function incomparableBodyError(cause: string): HoldfastError {
  return invalid(
    `idempotent: ${cause}, so the body can't be compared with the first request's. Parse it into plain data or local ` +
      'files, or set compareBody to false. With @fastify/multipart, set attachFieldsToBody to "keyValues".',
  );
}

/**
 * Serializes a parsed body. Bytes stay bytes unless they're a form, whose description is text.
 *
 * @throws Problem 413 if it's nested too deeply; HoldfastError `invalid-argument` if it isn't data.
 */
export function bodyToText(parsedBody: unknown, isForm: boolean): Descriptions<string | Uint8Array> {
  if (typeof parsedBody === "string" || (parsedBody instanceof Uint8Array && !isForm))
    return { whole: parsedBody, partial: parsedBody };
  try {
    const partial = toJson(parsedBody);
    const collections = findCollections(parsedBody);
    return { whole: collections.length > 0 ? toJson([partial, collections]) : partial, partial };
  } catch (error) {
    // `JSON.parse` accepts any depth, but `JSON.stringify` can overflow the stack.
    if (error instanceof RangeError)
      throw new Problem(
        "body-too-large",
        "The request body is nested too deeply. Use fewer levels of nesting.",
      );
    throw incomparableBodyError("the parsed body isn't plain data");
  }
}

/** Tries without a replacer first, because a replacer would be called for every byte of an uploaded Buffer. */
function toJson(value: unknown): string {
  try {
    return JSON.stringify(value) ?? "";
  } catch {
    // A validator may have produced a BigInt, which JSON doesn't support.
    return JSON.stringify(value, (_, field) => (typeof field === "bigint" ? `${field}n` : field));
  }
}

/**
 * Returns the entries of each `Map`, `Set`, `URLSearchParams`, or similar collection, which JSON would show as `{}`.
 *
 * @throws TypeError for other objects with hidden contents, such as a `Blob` or a stream.
 */
function findCollections(parsedBody: unknown): string[] {
  const collections: string[] = [];
  const objects = [parsedBody];
  // JSON has already rejected other cycles, but it doesn't look inside collections.
  const seenCollections = new Set<unknown>();
  for (const value of objects) {
    if (typeof value !== "object" || value === null) continue;
    let members: unknown[];
    if (Array.isArray(value)) members = value;
    else if (typeof Object(value).toJSON === "function" || ArrayBuffer.isView(value)) continue;
    else if (Object.getPrototypeOf(value) === Object.prototype) members = Object.values(value);
    else if (Symbol.iterator in value) {
      if (seenCollections.has(value)) continue;
      seenCollections.add(value);
      members = [...(value as Iterable<unknown>)];
      // Serializing them rejects any cycle among them.
      collections.push(toJson(members));
    } else if (
      Object.prototype.toString.call(value) === "[object Object]" &&
      !(Symbol.asyncIterator in value)
    )
      members = Object.values(value);
    else throw new TypeError("not plain data");
    for (const member of members) if (typeof member === "object") objects.push(member);
  }
  return collections;
}

/**
 * Describes each file by its field, name, size, and contents. Paths are left out, because they change on every retry.
 *
 * @throws HoldfastError `invalid-argument` if a file is neither in memory nor on disk.
 */
export async function describeUploads(uploads: unknown): Promise<Descriptions<unknown[]>> {
  const descriptions = { whole: [] as unknown[], partial: [] as unknown[] };
  for (const [upload, field] of findUploads(uploads)) {
    const { name, originalname = name, size, data, buffer = data } = upload;
    const bufferHash =
      buffer instanceof Uint8Array ? createHash("sha256").update(buffer).digest("hex") : null;
    // With temporary files, express-fileupload sets an empty buffer.
    const isInMemory = buffer instanceof Uint8Array && (buffer.length > 0 || size === 0);
    const hash = isInMemory
      ? bufferHash
      : await hashFile(upload.tempFilePath ?? upload.filepath ?? upload.path);
    descriptions.whole.push([originalname ?? upload.originalFilename, size, hash, ...(field ? [field] : [])]);
    descriptions.partial.push([originalname, size, bufferHash]);
  }
  return descriptions;
}

/** Finds files in lists and maps. Some storage engines report no size, but multer always sets `originalname`. */
function findUploads(uploads: unknown, field?: unknown): [upload: Record<string, unknown>, field: unknown][] {
  if (typeof uploads !== "object" || uploads === null) return [];
  const fields = uploads as Record<string, unknown>;
  const isFile = typeof fields.size === "number" || typeof fields.originalname === "string";
  if (isFile) return [[fields, fields.fieldname ?? field]];
  return Object.entries(fields).flatMap(([key, value]) =>
    findUploads(value, Array.isArray(uploads) ? field : key),
  );
}

async function hashFile(path: unknown): Promise<string> {
  try {
    const hash = createHash("sha256");
    for await (const chunk of createReadStream(path as string)) hash.update(chunk);
    return hash.digest("hex");
  } catch {
    throw incomparableBodyError("an uploaded file is neither in memory nor on this machine's disk");
  }
}
