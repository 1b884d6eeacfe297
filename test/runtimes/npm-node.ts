import { fileURLToPath } from "node:url";

/** Path to the Node 20 or 22 executable, which npm installs on common platforms. */
export function npmNodeFile(major: number): string {
  const path = `./node_modules/node-${major}-${process.platform}-${process.arch}/bin/node`;
  return fileURLToPath(new URL(path, import.meta.url));
}
