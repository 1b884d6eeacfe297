import { startTestGateway, untilBusy } from "../test-client.ts";

/** For tests: a process with a gateway. It reports Ctrl-C, or its engine is busy forever. The test kills it. */
const gateway = await startTestGateway(JSON.parse(process.env.OWN_ENGINE ?? "{}"));
if (process.env.CATCHES_CTRL_C) {
  // Late enough for an engine that also got the signal to have ended.
  process.on("SIGINT", () => setTimeout(() => process.send?.("interrupted"), 300));
} else {
  void gateway.wire.run("EVAL", "while true do end", "0").catch(() => {});
  await untilBusy(gateway);
}
process.send?.("ready");
