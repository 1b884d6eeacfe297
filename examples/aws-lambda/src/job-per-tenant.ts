// A Lambda function that one EventBridge rule invokes once per tenant, with a separate job for each.
//
// Add `"tenant": "acme"` to each target's input, next to `time` and `resources`. With a rule, use an input transformer
// that keeps those two fields. An event without `tenant` fails the invocation, so include it in extra runs too.
import { withEventBridge } from "holdfast/cron/platforms";

export const handler = withEventBridge(
  (event: { tenant: string }) => `report:${event.tenant}`,
  async (event) => {
    // Send the report here.
    return { sent: event.tenant };
  },
);
