import { MAX_METADATA_LENGTH } from "../../core/argument-limits.ts";
import { HoldfastError, type Json } from "../../core/index.ts";
import { processEnv } from "../../core/platform-and-env.ts";
import { DEFAULT_NAMESPACE, readNamespaceVariable } from "../../core/store/env-vars.ts";
import type { RunsClientContext } from "../../runs/client-context.ts";
import type { JobTask } from "../schedule/occurrence.ts";

// Two deliveries can have the same job and occurrence without being duplicates, as when staging and production share a
// database. So a run records its source in its metadata, which the store returns when it tells a delivery to skip.

/** A field is `undefined` or empty if the platform didn't provide it. */
export type SourceFields = Readonly<Record<string, string | undefined>>;

/** Where a delivery came from. */
export interface RunSource {
  /** Sources on different platforms aren't compared, because one can be a backup trigger for the other. */
  readonly platform: string;
  /** Shown in the history, so they must be short and contain no secrets. */
  readonly fields: SourceFields;
  /** If this delivery isn't a duplicate of the other run, returns the difference and the remedy, as full sentences. */
  findConflict(other: OtherSource): string | undefined;
}

/** The source of the run that makes a delivery look like a duplicate. */
export interface OtherSource {
  readonly fields: SourceFields;
  /** Whether both sources have the field, with different values. */
  differs(field: string): boolean;
  /** Whether the app chose a namespace, which means that anyone else who uses it shares its jobs on purpose. */
  readonly isNamespaceExplicit: boolean;
}

/** The key of the source in `cron.run`'s options. It survives spreading, even if the app then sets `metadata`. */
export const RUN_SOURCE: unique symbol = Symbol.for("holdfast.runSource");

export interface WithRunSource {
  readonly [RUN_SOURCE]?: RunSource | undefined;
}

const METADATA_KEY = "holdfastSource";

/** Metadata that isn't a plain object moves to `value`. If the fields don't fit, the metadata is unchanged. */
export function addToMetadata(metadata: Json, fields: Readonly<Record<string, Json>>): Json {
  const json: Json = JSON.parse(JSON.stringify(metadata));
  const withFields = {
    ...(typeof json === "object" && !Array.isArray(json) ? (json as Record<string, Json>) : { value: json }),
    ...fields,
  };
  return JSON.stringify(withFields).length <= MAX_METADATA_LENGTH ? withFields : metadata;
}

export function addSource(metadata: Json, source: RunSource | undefined): Json {
  if (!source) return metadata;
  const knownFields = Object.entries(source.fields).flatMap(([name, value]) =>
    value ? [[name, value] as const] : [],
  );
  return addToMetadata(metadata, {
    [METADATA_KEY]: { platform: source.platform, ...Object.fromEntries(knownFields) },
  });
}

/** Returns the source in a run's metadata, if the run came from this platform. */
export function readSource(metadata: unknown, platform: string): SourceFields | undefined {
  const fields: SourceFields | undefined = Object(metadata)[METADATA_KEY];
  return fields?.platform === platform ? fields : undefined;
}

/** Returns the difference and the remedy if the other run came from another source. */
export function findSourceConflict(
  { namespace }: RunsClientContext,
  source: RunSource | undefined,
  otherRunMetadata: unknown,
): string | undefined {
  const fields = source && readSource(otherRunMetadata, source.platform);
  if (!fields) return undefined;
  return source.findConflict({
    fields,
    differs: (field) => !!fields[field] && !!source.fields[field] && fields[field] !== source.fields[field],
    // The variable counts even if it names the default, so that apps can share without moving their records.
    isNamespaceExplicit:
      (namespace?.current() ?? DEFAULT_NAMESPACE) !== DEFAULT_NAMESPACE ||
      readNamespaceVariable(processEnv()) !== "",
  });
}

/** @throws HoldfastError `kind-mismatch` if the run whose work this delivery would skip came from another source. */
export function rejectOtherSource(
  context: RunsClientContext,
  { job, occurrence }: JobTask,
  source: RunSource | undefined,
  otherRunMetadata: unknown,
): void {
  const conflict = findSourceConflict(context, source, otherRunMetadata);
  if (conflict !== undefined)
    throw new HoldfastError(
      "kind-mismatch",
      `the job ${JSON.stringify(job)} didn't run, because another source has claimed ${occurrence}. ${conflict}`,
    );
}
