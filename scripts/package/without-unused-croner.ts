import type { Plugin } from "rolldown";
import { parseSync, Visitor } from "rolldown/utils";

/** Holdfast only asks `Cron` for a pattern's times, so it never reaches these methods. */
const UNUSED_METHODS = new Set([
  ...["describe", "enumerate", "validate", "nextRuns", "msToNext"],
  // Running a function on a timer.
  ...["schedule", "trigger", "isRunning", "stop", "_schedule", "_trigger", "_checkTrigger", "_clearTimeout"],
  // The `interval` option.
  ...["_calculatePreviousRun", "_previousIntervalRuns", "_lastPassedIntervalRun", "_intervalRunsBefore"],
  ...["_repeatTime", "_repeatDays"],
]);

/** Tree shaking keeps every method of a class, and these would add 4 kB to the compressed bundle of every job. */
export const withoutUnusedCroner: Plugin = {
  name: "without-unused-croner",
  transform(code, id) {
    if (!/[\\/]croner\.js$/.test(id)) return null;
    const methods: { start: number; end: number }[] = [];
    new Visitor({
      MethodDefinition(method) {
        if (method.key.type === "Identifier" && UNUSED_METHODS.has(method.key.name)) methods.push(method);
      },
    }).visit(parseSync(id, code).program);
    if (methods.length !== UNUSED_METHODS.size)
      throw new Error("croner's methods have changed. Update scripts/package/without-unused-croner.ts.");
    // Spaces keep the positions of the remaining code, so source maps stay valid.
    const blank = (text: string, { start, end }: (typeof methods)[number]) =>
      text.slice(0, start) + " ".repeat(end - start) + text.slice(end);
    return { code: methods.reduce(blank, code), map: null };
  },
};
