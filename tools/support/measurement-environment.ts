import { cpus, loadavg, release, type } from "node:os";

/** Describes when and where results were measured, so readers can interpret them. */
export function describeConditions(): string {
  const date = new Date().toLocaleDateString("en-GB", { dateStyle: "long" });
  // Omit the kernel build, which is irrelevant to readers.
  const system = `${type()} ${release().split(".", 2).join(".")}`;
  const machine = `${cpus().length} × ${cpus()[0]?.model.trim()}, ${system}, Node ${process.version}`;
  return `${date}, ${machine}, load average ${loadavg()[1]?.toFixed(1)}`;
}
