import process from "node:process";
import { createLocks, restStore } from "holdfast";
import { MockAgent, setGlobalDispatcher } from "undici";

// Calls a database that only exists in a `MockAgent`, first with a reply that comes too late. Prints the errors.

const url = process.argv[2] ?? "";
const agent = new MockAgent();
agent.disableNetConnect();
setGlobalDispatcher(agent);
const pool = agent.get(url);
const [post, reply] = [{ path: "/", method: "POST" }, { error: "ERR from the mock" }];
pool.intercept(post).reply(400, reply).delay(2500);
pool
  .intercept({ ...post, body: /EVAL/ })
  .reply(400, reply)
  .persist();

const call = () =>
  createLocks({ store: restStore({ url, token: "token", timeoutMs: 1200, retry: { retries: 0 } }) })
    .inspect("report")
    .catch(String);
console.log(JSON.stringify([await call(), await call()]));
