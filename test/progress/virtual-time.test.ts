import { testProgress } from "./scenarios.ts";
import { useVirtualBackends } from "./virtual-backends.ts";

// virtual-time.simulation.test.ts runs the same scenarios on the slower backends.
const { REST } = useVirtualBackends();
testProgress({ REST });
