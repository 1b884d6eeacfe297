// A mock payment service for the examples. Each payment takes one second, so you can watch another request wait.
import { createServer } from "node:http";
import { setTimeout } from "node:timers/promises";

const paid = new Set();

createServer(async ({ method, url }, response) => {
  if (method === "POST") {
    await setTimeout(1000);
    paid.add(url);
  }
  response.end(JSON.stringify({ paid: paid.has(url) }));
}).listen(4000, "127.0.0.1");
