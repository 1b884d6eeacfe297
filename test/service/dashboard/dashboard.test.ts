/** @module-tag nightly */

// The tests share one browser, one Worker and one engine. Screenshots are in screenshots/.
import "./cases/sign-in-and-permissions.ts";
import "./cases/live-updates.ts";
import "./cases/stuck-lock-triage.ts";
import "./cases/jobs.ts";
import "./cases/once-keys.ts";
import "./cases/on-call-workflow.ts";
import "./cases/proxies-and-browser-translation.ts";
import "./cases/accessibility.ts";
import "./cases/list-edge-cases.ts";
import "./cases/tenants.ts";
import "./cases/key-form-and-paging.ts";
import "./cases/lost-responses.ts";
import "./cases/api-explorer.ts";
