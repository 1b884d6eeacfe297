import { mkdtempDisposableSync, realpathSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

/** Creates a folder that's deleted on disposal. Its path has no symlinks, so it matches what programs report. */
export function tempFolder(name: string): ReturnType<typeof mkdtempDisposableSync> {
  return mkdtempDisposableSync(join(realpathSync(tmpdir()), `holdfast-${name}-`));
}
