import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

// `npm run check -- package`: packs the package, and checks the file that people install.

const ROOT = fileURLToPath(new URL("..", import.meta.url));
/** What `npm install holdfast` may take on the disk. */
const MAX_BYTES = 4_500_000;

const folder = mkdtempSync(join(tmpdir(), "holdfast-pack-"));
try {
  const packed = output("npm", ["pack", "--json", "--ignore-scripts", "--pack-destination", folder]);
  const [{ filename, unpackedSize }] = JSON.parse(packed) as [{ filename: string; unpackedSize: number }];
  const file = join(folder, filename);
  console.log(`${statSync(file).size} bytes, ${unpackedSize} installed`);
  if (unpackedSize > MAX_BYTES) throw new Error(`more than ${MAX_BYTES} bytes would be installed`);
  output("publint", ["--strict", file]);
} finally {
  rmSync(folder, { recursive: true });
}

function output(command: string, args: readonly string[]): string {
  const { status, stdout, stderr } = spawnSync(command, args, { cwd: ROOT, encoding: "utf8" });
  if (status !== 0) throw new Error(`${command} failed:\n${stdout}${stderr}`);
  return stdout;
}
