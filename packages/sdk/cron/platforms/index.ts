export { answerFor, requireDone } from "./answers.ts";
export {
  type CloudflareContext,
  type CloudflareTrigger,
  cloudflareCron,
  fromCloudflare,
} from "./cloudflare.ts";
export { fromDeno } from "./deno.ts";
export { fromEventBridge, type ScheduledEvent } from "./eventbridge.ts";
export type { CronHandlerOptions, ScheduledRun } from "./handler.ts";
export { fromQStash } from "./qstash.ts";
export { carriesSecret } from "./secret.ts";
export { fromVercel, type VercelRun } from "./vercel.ts";
export { vercelCron } from "./vercel-route.ts";
