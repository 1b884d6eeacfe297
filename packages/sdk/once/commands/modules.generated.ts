// Made from ../lua/**/*.lua by `npm run generate`. Do not edit.
export const onceOnceEncodeBegunBy: string = "function _.V6(a,b)\nreturn a..' '.._.h(b)\nend\nfunction _.W6(a,b)\nreturn a.state=='running'and a.begun_by==_.V6(b,a.fence)\nend\n";

export const onceOnceNotifyWaiters: string = "function _.X6(a)\nredis.pcall('PUBLISH',a,'ask')\nend\n";
