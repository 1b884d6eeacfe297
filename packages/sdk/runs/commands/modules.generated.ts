// Made from ../lua/**/*.lua by `npm run generate`. Do not edit.
export const runsTaskEndedAttempt: string = "function _.Y6(a)\nif a.state=='running'then return a.attempts-1 end\nreturn a.attempts\nend\n";

export const runsTaskHasSharedResult: string = "function _.Z6(a)\nreturn a.shared_attempt>0 and a.shared_attempt==_.Y6(a)\nend\n";

export const runsTaskTypesOfResult: string = "function _.a7(a)\nif a.state=='succeeded'then return a.result_types or''end\nif _.Z6(a)then return a.shared_types end\nreturn''\nend\n";

export const runsHashText: string = "function _.o6(a,b)\nreturn{name=a,stored_as=b}\nend\nfunction _.p6(a,b,c)\nreturn{name=a,stored_as=b,is_number=true,default=c}\nend\n";

export const runsHashLocalDecode: string = "function _.s6(a,b)\nlocal c={}\nfor d,e in ipairs(a)do\nc[e.name]=(\nfunction(a,b)\nif not b then return a.default end\nif a.is_number then return tonumber(b)end\nreturn b\nend\n)(e,b[d])\nend\nreturn c\nend\nfunction _.u6(a,b)\nlocal c={}\nfor d,e in ipairs(b)do\nc[d]=e.stored_as\nend\nlocal d=redis.pcall('HMGET',a,'format',unpack(c))\nif d.err then\nif string.find(d.err,'WRONGTYPE',1,true)then return nil end\nd=redis.call('HMGET',a,'format',unpack(c))\nend\nlocal e=d[1]\nif e and tonumber(e)~=(1)then return nil end\nreturn _.s6(b,{unpack(d,2)})\nend\n";

export const runsTaskLocalTASKSTATES: string = "_.J6={'running','succeeded','failed','abandoned','idle'}\n";

export const runsTaskLocalTASKFIELDS: string = "_.K6={\n_.o6('state','state'),\n_.p6('attempts','attempt',0),\n_.p6('fence','fence',0),\n_.p6('round','round',0),\n_.o6('begun_by','call'),\n_.o6('calls','calls'),\n_.o6('forgotten_by','forgotten'),\n_.p6('shared_attempt','shared',0),\n_.o6('shared_types','sharedtypes'),\n_.p6('started_at','started'),\n_.p6('ended_at','ended'),\n_.p6('deadline','lasts'),\n_.o6('lock','lock'),\n_.o6('previous_time','before'),\n_.p6('counts_for','due'),\n_.p6('longest_keep_ms','keep',0),\n_.p6('interrupted','interrupted',0),\n_.o6('fingerprint','print'),\n_.o6('result','result'),\n_.o6('result_types','types'),\n_.p6('result_stored','kept'),\n_.o6('error','fault'),\n}\n";

export const runsTaskRead: string = "function _.M6(a)\nlocal b=_.u6(a,_.K6)\nif not b or(b.state and not(\nfunction(a)\nfor b,c in ipairs(_.J6)do\nif a==c then return true end\nend\nreturn false\nend\n)(b.state))then return nil end\nb.key=a\nreturn b\nend\n";

export const runsTaskRunningTtlMs: string = "function _.Q6(a,b)\nreturn math.max(a,b+(60000))\nend\n";

export const runsTaskHasOtherFingerprint: string = "function _.X6(a,b)\nlocal c=a.fingerprint or''\nreturn c~=''and b~=''and c~=b\nend\n";

export const runsTaskEncodeBegunBy: string = "function _.T6(a,b)\nreturn a..' '.._.h(b)\nend\n";

export const runsTaskIsRunningFor: string = "function _.U6(a,b)\nif a.state~='running'or a.round~=1 then return false end\nreturn a.begun_by==_.T6(b,a.fence)\nend\n";

export const runsTaskWasInterrupted: string = "function _.V6(a)\nreturn a.state=='running'or a.state=='abandoned'or a.interrupted==1\nend\n";

export const runsTaskIsFree: string = "function _.W6(a)\nreturn a.state~='succeeded'and not _.V6(a)\nend\n";

export const runsHashWrite: string = "function _.v6(a,b,c)\nlocal d={}\nfor e,f in ipairs(b)do\nlocal g=c[f.name]\nif g~=nil then\ntable.insert(d,f.stored_as)\ntable.insert(d,(\nfunction(a,b)\nif a.is_number then return _.h(b)end\nreturn b\nend\n)(f,g))\nend\nend\nif#d>0 then redis.call('HSET',a,unpack(d))end\nend\n";

export const runsTtlCreate: string = "function _.E6(a,b,c)\nlocal d=redis.pcall('RESTORE',a,_.h(c),b)\nif not d.err then return end\nlocal e=string.find(d.err,'BUSYKEY',1,true)~=nil\nif not e then local __=(\nfunction(a,b,c)\nif b==('\\003\\001\\001\\045\\001\\048\\006\\000\\205\\160\\022\\252\\159\\041\\089\\062')then\nredis.call('ZADD',a,'0','-')\nreturn\nend\nlocal d=redis.pcall('HSETEX',a,'PX',_.h(c),'FIELDS','1','-','')\nlocal e=type(d)=='table'\nif e then redis.call('HSET',a,'-','')end\nend\n)(a,b,c)end\nredis.call('PEXPIRE',a,_.h(c))\nend\n";

export const runsTaskWrite: string = "function _.O6(a,b)\n_.v6(a.key,_.K6,b)\nend\n";

export const runsTaskSetTtl: string = "function _.P6(a,b)\nlocal c=false\nif a.state then c=redis.call('PEXPIRE',a.key,_.h(b))==1 end\nif not c then _.E6(a.key,('\\004\\001\\001\\045\\000\\006\\000\\187\\107\\222\\254\\155\\209\\022\\073'),b)end\nend\n";

export const runsTaskIsLaterAttempt: string = "function _.S6(a,b)\nif a.fence==b.fence then return a.round>b.round end\nreturn a.fence>b.fence\nend\n";

export const runsTaskNextAttempt: string = "function _.b7(a,b)\nlocal c={\nstate='running',\nattempts=a.attempts+1,\nfence=b.fence,\nround=b.round,\nstarted_at=_.f(),\ndeadline=_.f()+b.lock_at_most_ms,\nlock=b.lock,\ninterrupted=_.i(_.V6(a)),\nfingerprint=b.fingerprint,\n}\nlocal d=_.Z6(a)and b.fingerprint==(a.fingerprint or'')\nif a.shared_attempt>0 and not d then c.shared_attempt=0 end\nreturn c\nend\n";

export const runsTaskIsSameAttempt: string = "function _.R6(a,b)\nreturn a.fence==b.fence and a.round==b.round\nend\n";

export const runsTaskRecordEnding: string = "function _.d7(a,b)\nlocal c=b.keep_ms\nlocal d={\nstate=b.state,\nattempts=b.attempts,\nfence=b.fence,\nround=b.round,\nended_at=b.ended_at,\nresult=b.result,\nresult_types=b.result_types,\nresult_stored=b.result_stored,\nerror=b.error,\n}\nif a.shared_attempt==b.attempts then d.shared_attempt=0 end\nif b.keep_ms==0 then\nc=(60000)\nd.state='idle'\nd.shared_attempt=b.attempts\nd.shared_types=b.result_types\nd.result_types=''\nd.interrupted=0\nd.error=''\nend\n_.P6(a,c)\n_.O6(a,d)\nend\n";

export const runsTaskJudgeEnding: string = "function _.c7(a,b)\nif _.S6(a,b)then\nif b.state=='succeeded'and a.fence==b.fence then return'ignored'end\nreturn'stale'\nend\nif _.S6(b,a)then\nif a.state=='succeeded'then return'stale'end\nreturn'new'\nend\nif a.state==b.state then return'repeated'end\nif a.state=='idle'and b.state=='succeeded'and _.Z6(a)then\nreturn'repeated'\nend\nif a.state=='running'or b.state=='succeeded'then return'new'end\nreturn'ignored'\nend\n";

export const runsTtlLocalNOSUCHKEY: string = "_.z6=-2\n";

export const runsTtlEnsure: string = "function _.F6(a,b,c)\nlocal d=redis.call('PTTL',a)\nif d>=c then return d end\nlocal e=c+(900000)\nif d==_.z6 then\n_.E6(a,b,e)\nelse\nredis.call('PEXPIRE',a,_.h(e))\nend\nreturn e\nend\n";

export const runsTaskWithoutLatestAttempt: string = "function _.e7(a)\nlocal b=a.attempts-1\nif b==0 then return'idle',0 end\nreturn'failed',b\nend\n";

export const runsTaskRecordWithdrawal: string = "function _.f7(a,b,c)\nlocal d,e=a.state or'idle',a.attempts\nif _.R6(b,a)then\nd,e=_.e7(a)\nelseif d=='running'then\nd='abandoned'\nend\n_.F6(a.key,('\\004\\001\\001\\045\\000\\006\\000\\187\\107\\222\\254\\155\\209\\022\\073'),c)\n_.O6(a,{state=d,attempts=e,fence=b.fence,round=b.round})\nend\n";

export const runsHashDelete: string = "function _.w6(a,b,c)\nlocal d={}\nfor e,f in ipairs(b)do\nif c[f.name]then table.insert(d,f.stored_as)end\nend\nredis.call('HDEL',a,unpack(d))\nend\n";
