import { invalid } from "../../../core/errors.ts";
import { processEnv, readVariable } from "../../../core/platform-and-env.ts";
import type { RunSource } from "../../job/run-source.ts";

/** What EventBridge adds to an event, besides its `time`, `resources`, and `detail`. */
const ENVELOPE_FIELDS = ["version", "id", "detail-type", "source", "account", "region", "replay-name"];
/** The usual names for Scheduler's two context attributes that change with each attempt. */
const PER_ATTEMPT_FIELD_PATTERN = /^(execution[-_]?id|attempt([-_]?number)?)$/i;

/**
 * @param event - An event that identifies a run.
 * @param functionArn - Without it, the function is read from Lambda's variables, and the account from the event.
 * @throws HoldfastError `invalid-argument` if the event is nested too deeply.
 */
export function describeSource(event: object, functionArn = ""): RunSource {
  const { time: _time, resources, ...otherFields } = event as Record<string, unknown>;
  const [, , , ruleRegion, ruleAccount] = String(Object(resources)[0]).split(":");
  const [, , , region, account = ruleAccount, , name] = functionArn.split(":");
  return {
    platform: "aws",
    fields: {
      account,
      region: region ?? readVariable(processEnv(), "AWS_REGION"),
      function: name ?? readVariable(processEnv(), "AWS_LAMBDA_FUNCTION_NAME"),
      input: digestTargetInput(otherFields, { account: ruleAccount, region: ruleRegion }),
    },
    findConflict,
  };
}

const findConflict: RunSource["findConflict"] = ({ fields, differs, isNamespaceExplicit }) => {
  if (differs("account") && !isNamespaceExplicit)
    return (
      `It ran in the AWS account ${fields.account}. Give the account that isn't production its own ` +
      "HOLDFAST_NAMESPACE. If they share the job on purpose, set that variable to holdfast in both."
    );
  // Deployment tools often give a function another name and input in each region and account.
  if (differs("region") || differs("account")) return undefined;
  if (differs("function"))
    return (
      `It ran in the function ${fields.function}. Give each function its own job name, or give a staging function ` +
      "its own HOLDFAST_NAMESPACE."
    );
  if (differs("input"))
    return (
      "It ran with a different input. Give each target its own job name, such as by passing withEventBridge a " +
      "function that builds the name from the event, and remove any value that changes between attempts."
    );
  return undefined;
};

function digestTargetInput(event: Record<string, unknown>, rule: Record<string, unknown>): string {
  try {
    return digest(findTargetInput(event, rule));
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    throw invalid(
      "the EventBridge event is nested too deeply to compare with other deliveries. Flatten the target's input, or " +
        "send the nested part as a string.",
    );
  }
}

/** Drops the fields that can differ between two deliveries to one target. */
function findTargetInput(event: Record<string, unknown>, rule: Record<string, unknown>): object {
  // In a custom input, a field such as `id` or `account` may be what tells two targets apart.
  const isEnvelope = "detail-type" in event;
  const isInput = ([key, value]: [string, unknown]) =>
    !(isEnvelope && ENVELOPE_FIELDS.includes(key)) &&
    value !== rule[key] &&
    !PER_ATTEMPT_FIELD_PATTERN.test(key) &&
    // A rule sends an empty object, and Scheduler sends it as a string.
    !(key === "detail" && (value === "{}" || JSON.stringify(value) === "{}"));
  return Object.fromEntries(Object.entries(event).filter(isInput));
}

/** FNV-1a, because `fromEventBridge` is synchronous. The input itself may be large or contain secrets. */
function digest(input: object): string {
  const json = JSON.stringify(input, (_, value: unknown) =>
    value && typeof value === "object" && !Array.isArray(value)
      ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
      : value,
  );
  let hash = 0x811c9dc5;
  for (const byte of new TextEncoder().encode(json)) hash = Math.imul(hash ^ byte, 0x01000193);
  return (hash >>> 0).toString(16);
}
