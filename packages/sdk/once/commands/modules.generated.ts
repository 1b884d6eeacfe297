// Made from ../lua/**/*.lua by `npm run generate`. Do not edit.
export const onceOnceNotifyWaiters: string = "function _.h7(a)\nredis.pcall('PUBLISH',a,'ask')\nend\n";
