import { createClient } from "../../../../packages/sdk/client/index.ts";
import { createLockManager } from "../../../../packages/sdk/web-locks/index.ts";

// A page that asks for locks as soon as it loads. A prerendered page can't be driven, so it reports to the server.

const { service = "", key = "", name = "" } = Object.fromEntries(new URLSearchParams(location.search));
const client = createClient({ url: service, token: key });

function report(call: string): void {
  const state = (document as { prerendering?: boolean }).prerendering ? "prerendering" : "opened";
  void fetch("report", { method: "POST", body: JSON.stringify({ [`${name}-${call}`]: state }) });
}

void client.acquire(`${name}-acquire`).then(() => report("acquire"));
void client.tryAcquire(`${name}-try`).then((lease) => lease && report("try"));
void client.acquireAll([`${name}-all`, `${name}-all-2`]).then(() => report("all"));
void createLockManager(client).request(`${name}-web`, () => new Promise(() => report("web")));
// These round trips give any acquire request time to arrive.
for (let i = 0; i < 3; i++) await client.inspect(name);
report("inspect");
