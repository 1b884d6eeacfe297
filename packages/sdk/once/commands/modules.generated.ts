// Made from ../lua/**/*.lua by `npm run generate`. Do not edit.
export const onceOnceEncodeBegunBy: string = "function _.f7(a,b)\nreturn a..' '.._.h(b)\nend\nfunction _.g7(a,b)\nreturn a.state=='running'and a.begun_by==_.f7(b,a.fence)\nend\n";

export const onceOnceNotifyWaiters: string = "function _.h7(a)\nredis.pcall('PUBLISH',a,'ask')\nend\n";
