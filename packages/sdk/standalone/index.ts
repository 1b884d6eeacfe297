// This entry point is built into one module and one declaration file, which users copy into their projects. They need a
// copy because Deno can't install a package from a file, and Supabase deploys only the files that a function imports.
// Nothing here may depend on a library, even for types.

export * from "../core/index.ts";
export * from "../cron/index.ts";
export * from "../cron/platforms/index.ts";
export * from "../first/index.ts";
export * from "../http/index.ts";
export * from "../once/index.ts";
export * from "../stores/memory/index.ts";
