import { dropLeftoverTimers } from "./leftover-timers.ts";

// Vitest runs this again before each test file.
dropLeftoverTimers();
