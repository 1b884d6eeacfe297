import { isFirst } from "holdfast/first";
import { createSingleCallWorker, TTL_MS } from "./worker.ts";

export default createSingleCallWorker((key, env) => isFirst(key, { forMs: TTL_MS, env }));
