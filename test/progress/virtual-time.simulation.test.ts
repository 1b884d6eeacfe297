import { testProgress } from "./scenarios.ts";
import { useVirtualBackends } from "./virtual-backends.ts";

// virtual-time.test.ts covers REST.
const { REST: _, ...slowerBackends } = useVirtualBackends();
testProgress(slowerBackends);
