import process from "node:process";
import { setTimeout as sleep } from "node:timers/promises";
import { createLocks, restStore } from "holdfast";
import { MockAgent, setGlobalDispatcher } from "undici";

// Calls a database that only exists in a `MockAgent`, before and after a slow reply. Prints the errors.

const url = process.argv[2] ?? "";
const agent = new MockAgent();
agent.disableNetConnect();
setGlobalDispatcher(agent);
const replyTo = (name: string) =>
  agent
    .get(url)
    .intercept({ path: "/", method: "POST", body: (body) => body.includes(name) })
    .reply(400, { error: "ERR from the mock" });
replyTo("slow").delay(1500);
replyTo("later");

const call = (name: string) =>
  createLocks({ store: restStore({ url, token: "token" }) })
    .inspect(name)
    .catch(String);
console.log(JSON.stringify(await Promise.all([call("slow"), sleep(1200).then(() => call("later"))])));
