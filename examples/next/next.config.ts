import type { NextConfig } from "next";

// Set here so that it applies however the example is built or started.
process.env.NEXT_TELEMETRY_DISABLED ??= "1";

export default {
  cacheComponents: true,
} satisfies NextConfig;
