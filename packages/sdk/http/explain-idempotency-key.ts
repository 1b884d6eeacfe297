import { inspectKey, type KeyReport, STATE_DESCRIPTIONS } from "../once/admin-inspect-and-forget.ts";
import type { CronCommands, TaskRecord } from "../runs/commands/task-commands.ts";
import { isResponse } from "../runs/results/classify-response.ts";
import { decodeResult } from "../runs/results/serialize-result.ts";
import { Problem } from "./problem-details.ts";
import { mayBeRequestKey, type ResponseSummary, summarizeResponse } from "./response-summary.ts";
import { replayResponse, type StoredResponse, TOO_LARGE_RESPONSE } from "./stored-response.ts";

// Describes a key for the CLI and dashboard. The key's `once` state isn't enough, because `once` reports success as
// soon as anything is stored, even an interruption marker. So this module also calls `replayResponse` to see what a
// retry would get.

export interface ExplainedKey extends KeyReport {
  /** What the next call gets, in complete sentences. */
  readonly meaning: string;
  /** Set if the request won't run again. */
  readonly retryStatus?: number;
  /** Set if a result was requested and is stored. */
  readonly readable?: ReadableResult;
}

export interface ReadableResult {
  /** The result, without `body`. */
  readonly text: string;
  /** The response body, if it's text. */
  readonly body?: string;
}

/**
 * After a crash, nothing is stored until the first retry. The result depends on that retry's options, which aren't
 * known here, so this message describes both possibilities.
 */
const INTERRUPTED_DESCRIPTION =
  'The request was interrupted, so its effects are unknown. A retry gets status 409 unless the "remember" option allows a rerun.';

export async function explainKey(
  commands: Pick<CronCommands, "look">,
  key: string,
  { withResult = false } = {},
): Promise<ExplainedKey | undefined> {
  let keyRecord: TaskRecord | null | undefined;
  const look: CronCommands["look"] = async (request, options) => {
    let reply = await commands.look(request, options);
    // The lock service includes an outline of the response even if results weren't requested. Databases don't,
    // so in that case, request the full response.
    if (!request.results && lacksStoredResponse(key, reply.records[0]) && reply.records[0]?.remembered)
      reply = await commands.look({ ...request, results: true }, options);
    [keyRecord] = reply.records;
    return reply;
  };
  const keyReport = await inspectKey({ look }, key, { withResult });
  if (!keyReport || !keyRecord) return undefined;
  const explanation = { ...keyReport, meaning: STATE_DESCRIPTIONS[keyReport.state] };
  if (keyReport.state === "interrupted" && mayBeRequestKey(key))
    return { ...keyReport, meaning: INTERRUPTED_DESCRIPTION };
  if (keyReport.state !== "remembered") return explanation;
  const isResultDropped = lacksStoredResponse(key, keyRecord) && !keyRecord.remembered;
  const responseSummary = isResultDropped ? TOO_LARGE_RESPONSE : summarizeResponse(key, keyRecord.result);
  return {
    ...explanation,
    ...(responseSummary && (await explainRetry(responseSummary))),
    ...(keyReport.result && {
      readable: await toReadableResult(keyReport.result, keyRecord.once?.resultTypes, responseSummary),
    }),
  };
}

function lacksStoredResponse(key: string, keyRecord: TaskRecord | null | undefined): boolean {
  return mayBeRequestKey(key) && keyRecord?.state === "succeeded" && keyRecord.result === null;
}

async function explainRetry(
  responseSummary: ResponseSummary,
): Promise<Pick<ExplainedKey, "state" | "meaning" | "retryStatus">> {
  try {
    const { status } = await replayDecompressed({ ...responseSummary, headers: [] });
    const meaning = `A retry skips the handler and gets the stored response (status ${status}).`;
    return { state: "remembered", retryStatus: status, meaning };
  } catch (error) {
    if (!(error instanceof Problem)) throw error;
    return {
      state: responseSummary.notKept === "interrupted" ? "interrupted" : "remembered",
      retryStatus: error.status,
      meaning: `A retry skips the handler and gets status ${error.status}: "${error.message}"`,
    };
  }
}

/** Omits `Accept-Encoding` so a compressed body is decompressed. */
function replayDecompressed(storedResponse: StoredResponse): Promise<Response> {
  return replayResponse(storedResponse, { headers: new Headers() });
}

async function toReadableResult(
  json: string,
  resultTypes: string | undefined,
  responseSummary: ResponseSummary | undefined,
): Promise<ReadableResult> {
  try {
    const { status, headers } = JSON.parse(json);
    const result = decodeResult(json, resultTypes);
    const response = responseSummary ? await replayDecompressed(result as StoredResponse) : result;
    if (!isResponse(response) || response.body === null) return { text: json };
    const body = new TextDecoder("utf-8", { fatal: true }).decode(await response.arrayBuffer());
    return { text: JSON.stringify({ status, headers }), body };
  } catch {
    // Binary bodies and results that aren't complete responses are shown as stored.
    return { text: json };
  }
}
