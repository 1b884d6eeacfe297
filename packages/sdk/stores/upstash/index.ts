export { type UpstashRedis, type UpstashStoreOptions, upstashStore } from "./upstash-store.ts";
