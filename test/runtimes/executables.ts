import { join } from "node:path";

/** Locates the real executable so it can be killed. The `.bin` wrapper would spawn it as a child process. */
const binaryPath = (path: string): string => join(import.meta.dirname, `node_modules/${path}`);

export const denoFile: string = binaryPath("deno/deno");
export const bunFile: string = binaryPath("bun/bin/bun.exe");

/** Path to Node 22, the oldest that serverless platforms offer. npm installs it on common platforms. */
export function npmNodeFile(major: number): string {
  return binaryPath(`node-${major}-${process.platform}-${process.arch}/bin/node`);
}
