import { storeContract } from "../../../packages/dev/testing/contract/index.ts";
import { objectStore } from "./support/object.ts";
import { withRuntime } from "./support/runtime.ts";

const runtime = withRuntime();

storeContract({ name: "durableObjectStore", makeStore: () => objectStore(runtime), runsLua: false });
