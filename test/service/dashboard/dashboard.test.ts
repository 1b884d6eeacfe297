// The tests share one browser, one Worker and one engine. Screenshots are in screenshots/.
import "./cases/accounts.ts";
import "./cases/live-updates.ts";
import "./cases/stuck.ts";
import "./cases/jobs.ts";
import "./cases/once.ts";
import "./cases/on-call.ts";
import "./cases/proxies-and-translation.ts";
import "./cases/accessibility.ts";
import "./cases/lists.ts";
