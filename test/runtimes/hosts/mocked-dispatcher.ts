import process from "node:process";
import { setTimeout as sleep } from "node:timers/promises";
import { createLocks, restStore } from "holdfast";
import { MockAgent, setGlobalDispatcher } from "undici";

// Calls a database that only exists in a `MockAgent`, before and after a slow reply. Prints the errors.

const url = process.argv[2] ?? "";
const agent = new MockAgent();
agent.disableNetConnect();
setGlobalDispatcher(agent);
const pool = agent.get(url);
const [post, reply] = [{ path: "/", method: "POST" }, { error: "ERR from the mock" }];
pool.intercept(post).reply(400, reply).delay(1500);
pool
  .intercept({ ...post, body: /EVAL/ })
  .reply(400, reply)
  .persist();

const call = (name: string) =>
  createLocks({ store: restStore({ url, token: "token" }) })
    .inspect(name)
    .catch(String);
console.log(JSON.stringify(await Promise.all([call("slow"), sleep(1200).then(() => call("later"))])));
