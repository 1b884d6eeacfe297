import { isFirst } from "holdfast/first";
import { createSingleCallWorker, TTL_MS } from "./create-worker.ts";

export default createSingleCallWorker((key, env) => isFirst(key, { forMs: TTL_MS, env }));
