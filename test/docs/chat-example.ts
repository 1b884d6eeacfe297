import { join } from "node:path";

let loads = 0;

/** Returns the path of a file in the chat example. */
export const chatExample = (file: string) =>
  join(import.meta.dirname, "../../examples/recipes/src/chat", file);

/** Imports a new copy, because a cached module's client would keep an earlier test file's database. */
export const importChatExample = (file: string) => import(`${chatExample(file)}?process=${++loads}`);
