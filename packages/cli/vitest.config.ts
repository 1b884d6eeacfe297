import { configFor } from "../../vitest.config.ts";

export default configFor("packages/cli");
