export type { Client } from "./client.ts";
export { createClient } from "./create-client.ts";
export { keepInPage } from "./keep-in-page.ts";
export type { ClientOptions } from "./options.ts";
export type { GetToken } from "./tokens.ts";
export { watchWorker } from "./worker.ts";
