import { storeContract } from "../../../packages/dev/testing/contract/index.ts";
import { objectStore } from "./support/object-helpers.ts";
import { withRuntime } from "./support/workerd-process.ts";

const runtime = withRuntime();

storeContract({ name: "durableObjectStore", makeStore: () => objectStore(runtime), runsLua: false });
