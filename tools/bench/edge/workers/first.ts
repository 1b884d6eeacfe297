import { isFirst } from "holdfast/first";
import { TTL_MS, workerOfCall } from "./worker.ts";

export default workerOfCall((key, env) => isFirst(key, { forMs: TTL_MS, env }));
