import { expect, it } from "vitest";
import { bundledSize } from "../../scripts/bundle.ts";

// `npm run check:size` measures the package itself.

it("an import that cannot be found fails the measurement, and does not count as small", async () => {
  const measuring = bundledSize('export { lock } from "not-installed";', import.meta.filename);
  await expect(measuring).rejects.toThrow("not-installed");
});
