// Made from ../lua/**/*.lua by `npm run generate`. Do not edit.
export const onceOnceEncodeBegunBy: string = "function _.Y6(a,b)\nreturn a..' '.._.h(b)\nend\nfunction _.Z6(a,b)\nreturn a.state=='running'and a.begun_by==_.Y6(b,a.fence)\nend\n";

export const onceOnceNotifyWaiters: string = "function _.a7(a)\nredis.pcall('PUBLISH',a,'ask')\nend\n";
