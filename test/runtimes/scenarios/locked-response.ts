import { lockedResponse } from "holdfast";
import { equal, type Scenario } from "./scenario.ts";

export const response: Scenario = {
  name: "lockedResponse",
  async run({ name, first, second }) {
    const isHeld = async () => (await second.locks.inspect(name)).held;
    // Larger than the read-ahead buffer.
    const file = new Blob([new Uint8Array(3_000_000)], { type: "application/pdf" });
    const download = await lockedResponse(first.locks, name, () => new Response(file, { status: 201 }));
    equal([download.status, download.headers.get("content-type")], [201, file.type], "the head");
    equal(await isHeld(), true, "held while the body is unread");
    equal((await download.arrayBuffer()).byteLength, file.size, "the length of the body");
    equal(await isHeld(), false, "held after the body");
  },
};
