import { expect, it } from "vitest";
import { bundledSize } from "../../scripts/bundle.ts";

// `npm run check:size` measures the package itself.

it("bundledSize rejects if an import can't be resolved, instead of reporting a small size", async () => {
  const measuring = bundledSize('export { lock } from "not-installed";', import.meta.filename);
  await expect(measuring).rejects.toThrow("not-installed");
});
