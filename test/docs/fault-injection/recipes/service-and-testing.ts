import { requestViaService } from "../simulated-callers.ts";
import type { ExcludedSamples, Recipes } from "./recipe-spec.ts";
import { insertWorkInto, serialized } from "./recipe-spec.ts";

// biome-ignore format: a line for each recipe
export const recipes: Recipes = {
  "examples/one-editor/server/locks.ts": serialized(requestViaService("service")),
  "browser-tab-lock-service": serialized(requestViaService("service")),
  "service-hono-lock-service": serialized(requestViaService("default")),
  "react-publish": serialized((app) => app.publish("42"), insertWorkInto("async (lease) =>")),
};

export const excluded: ExcludedSamples = {
  "It is for the reader's tests.": [
    "gateway-faults",
    "testing-rest-store",
    "testing-create-locks",
    "testing-dead-holder",
    "testing-cloudflare-test",
    "testing-take-turns",
    "testing-start-gateway",
    "testing-cron-with-vercel-cron",
    "testing-cron-route",
    "testing-cron-before-each",
    "testing-cron-cloudflare-cron",
  ],
  "It sets something up, and has no work of its own.": [
    "examples/one-editor/server/main.ts",
    "service-hono-dashboard",
    "commands-create-locks-over",
  ],
  "It is for a page, whose failures need a browser: see test/client/browser.": [
    "examples/browser-tab/src/editor.ts",
    "examples/one-editor/page/document-list.tsx",
    "examples/one-editor/page/editor.tsx",
    "examples/one-editor/page/lock-banner.tsx",
    "examples/one-editor/page/main.tsx",
    "examples/one-editor/page/session.ts",
    "examples/one-editor/page/use-saved-text.ts",
    "examples/one-editor/page/use-text.ts",
    "examples/one-editor/server/app.ts",
    "react-use-lock",
    "service-client-semaphore",
    "service-client-keep-in-page",
    "service-client-get-token",
  ],
  "It needs a service binding, so cloudflare-service-binding.test.ts runs it in workerd.": [
    "service-client-locks-key",
  ],
};
