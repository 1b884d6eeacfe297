import { describeSeeds } from "./register-seed-tests.ts";

describeSeeds(1, 10, "quorum", ["yes", "no", "barred", "silent", "refused"]);
describeSeeds(1, 4, "late-quorum", ["late", "rival granted", "rival rejected"]);
describeSeeds(1, 12, "cron");
describeSeeds(1, 6, "once");
