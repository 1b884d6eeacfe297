// Made from ../lua/**/*.lua by `npm run generate`. Do not edit.
import { type Script, script } from "../../core/store/store.ts";
import { wasFirst } from "../../runs/commands/acknowledged.ts";

export const firstScript: Script = /* @__PURE__ */ script("first", "32de24496a61fc89a953a33ab84c790f2fe05cec", "541063e62b4ed3c86268ce2fe3cb2ac69853a098", () => "local a,b=ARGV[1],ARGV[2]\nif redis.call('SET',KEYS[1],a,'NX','PX',b)then return 1 end\nreturn redis.call('GET',KEYS[1])==a and 1 or 0\n", { acknowledged: wasFirst });
