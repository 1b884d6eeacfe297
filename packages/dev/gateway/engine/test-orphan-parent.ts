import { startTestGateway, waitUntilBusy } from "../test-client.ts";

/**
 * A gateway process for tests to kill. With `CATCHES_CTRL_C`, it survives Ctrl-C and reports it to the test. Otherwise,
 * it blocks its engine with an infinite loop.
 */
const gateway = await startTestGateway(JSON.parse(process.env.OWN_ENGINE ?? "{}"));
if (process.env.CATCHES_CTRL_C) {
  // Give the engine time to exit if it also received the signal.
  process.on("SIGINT", () => setTimeout(() => process.send?.("interrupted"), 300));
} else {
  void gateway.client.run("EVAL", "while true do end", "0").catch(() => {});
  await waitUntilBusy(gateway);
}
process.send?.("ready");
