// Made from scripts/**/*.lua by `npm run generate`. Do not edit.
export const jobsTaskLocalTASKSPAREMS: string = "_.Y6=60000\n";

export const jobsTaskRunningTtlMs: string = "function _.h7(a,b)\nreturn math.max(a,b+_.Y6)\nend\n";

export const jobsHashLocalHASHFORMAT: string = "_.O5=1\n";

export const jobsHashText: string = "function _.P5(a,b)\nreturn{name=a,stored_as=b}\nend\nfunction _.Q5(a,b,c)\nreturn{name=a,stored_as=b,is_number=true,default=c}\nend\n";

export const jobsHashLocalDecodeField: string = "function _.R5(a,b)\nif not b then return a.default end\nif a.is_number then return tonumber(b)end\nreturn b\nend\nfunction _.T5(a,b)\nlocal c={}\nfor d,e in ipairs(a)do\nc[e.name]=_.R5(e,b[d])\nend\nreturn c\nend\n";

export const jobsHashBlank: string = "function _.U5(a)\nreturn _.T5(a,{})\nend\n";

export const jobsHashRead: string = "function _.V5(a,b)\nlocal c={}\nfor d,e in ipairs(b)do\nc[d]=e.stored_as\nend\nlocal d=redis.pcall('HMGET',a,'format',unpack(c))\nif d.err then\nif string.find(d.err,'WRONGTYPE',1,true)then return nil end\nd=redis.call('HMGET',a,'format',unpack(c))\nend\nlocal e=d[1]\nif e and tonumber(e)~=_.O5 then return nil end\nreturn _.T5(b,{unpack(d,2)})\nend\n";

export const jobsTtlHASH: string = "_.b6='\\004\\001\\001\\045\\000\\006\\000\\187\\107\\222\\254\\155\\209\\022\\073'\n";

export const jobsTtlTryCreate: string = "function _.e6(a,b,c)\nlocal d=redis.pcall('RESTORE',a,_.h(c),b)\nreturn not d.err\nend\n";

export const jobsTaskLocalTASKSTATES: string = "_.a7={'running','succeeded','failed','abandoned','idle'}\n";

export const jobsTaskLocalTASKFIELDS: string = "_.b7={\n_.P5('state','state'),\n_.Q5('attempts','attempt',0),\n_.Q5('fence','fence',0),\n_.Q5('round','round',0),\n_.P5('begun_by','call'),\n_.P5('forgotten_by','forgotten'),\n_.Q5('shared_attempt','shared',0),\n_.P5('shared_types','sharedtypes'),\n_.Q5('started_at','started'),\n_.Q5('ended_at','ended'),\n_.Q5('deadline','lasts'),\n_.P5('lock','lock'),\n_.P5('previous_time','before'),\n_.Q5('counts_for','due'),\n_.Q5('longest_keep_ms','keep',0),\n_.Q5('interrupted','interrupted',0),\n_.P5('fingerprint','print'),\n_.P5('result','result'),\n_.P5('result_types','types'),\n_.Q5('result_stored','kept'),\n_.P5('error','fault'),\n}\n";

export const jobsTaskLocalIsTaskState: string = "function _.c7(a)\nfor b,c in ipairs(_.a7)do\nif a==c then return true end\nend\nreturn false\nend\nfunction _.d7(a)\nlocal b=_.V5(a,_.b7)\nif not b or(b.state and not _.c7(b.state))then return nil end\nb.key=a\nreturn b\nend\n";

export const jobsTaskCreateOrRead: string = "function _.e7(a,b)\nif not _.e6(a,_.b6,b)then return _.d7(a)end\nlocal c=_.U5(_.b7)\nc.key=a\nc.is_new=true\nreturn c\nend\n";

export const jobsTaskEndedAttempt: string = "function _.n7(a)\nif a.state=='running'then return a.attempts-1 end\nreturn a.attempts\nend\n";

export const jobsTaskHasSharedResult: string = "function _.o7(a)\nreturn a.shared_attempt>0 and a.shared_attempt==_.n7(a)\nend\n";

export const jobsTaskTypesOfResult: string = "function _.p7(a)\nif a.state=='succeeded'then return a.result_types or''end\nif _.o7(a)then return a.shared_types end\nreturn''\nend\n";

export const jobsTaskHasOtherFingerprint: string = "function _.m7(a,b)\nlocal c=a.fingerprint or''\nreturn c~=''and b~=''and c~=b\nend\n";

export const jobsOnceEncodeBegunBy: string = "function _.v6(a,b)\nreturn a..' '.._.h(b)\nend\nfunction _.w6(a,b)\nreturn a.state=='running'and a.begun_by==_.v6(b,a.fence)\nend\n";

export const jobsTaskWasInterrupted: string = "function _.k7(a)\nreturn a.state=='running'or a.state=='abandoned'or a.interrupted==1\nend\n";

export const jobsTaskIsFree: string = "function _.l7(a)\nreturn a.state~='succeeded'and not _.k7(a)\nend\n";

export const jobsHashLocalEncodeField: string = "function _.S5(a,b)\nif a.is_number then return _.h(b)end\nreturn b\nend\nfunction _.W5(a,b,c)\nlocal d={}\nfor e,f in ipairs(b)do\nlocal g=c[f.name]\nif g~=nil then\ntable.insert(d,f.stored_as)\ntable.insert(d,_.S5(f,g))\nend\nend\nif#d>0 then redis.call('HSET',a,unpack(d))end\nend\n";

export const jobsTtlSET: string = "_.c6='\\003\\001\\001\\045\\001\\048\\006\\000\\205\\160\\022\\252\\159\\041\\089\\062'\nfunction _.d6(a,b,c)\nif b==_.c6 then\nredis.call('ZADD',a,'0','-')\nreturn\nend\nlocal d=redis.pcall('HSETEX',a,'PX',_.h(c),'FIELDS','1','-','')\nlocal e=type(d)=='table'\nif e then redis.call('HSET',a,'-','')end\nend\nfunction _.f6(a,b,c)\nlocal d=redis.pcall('RESTORE',a,_.h(c),b)\nif not d.err then return end\nlocal e=string.find(d.err,'BUSYKEY',1,true)~=nil\nif not e then _.d6(a,b,c)end\nredis.call('PEXPIRE',a,_.h(c))\nend\n";

export const jobsTaskWrite: string = "function _.f7(a,b)\n_.W5(a.key,_.b7,b)\nend\n";

export const jobsTaskSetTtl: string = "function _.g7(a,b)\nlocal c=false\nif a.state then c=redis.call('PEXPIRE',a.key,_.h(b))==1 end\nif not c then _.f6(a.key,_.b6,b)end\nend\n";

export const jobsTaskIsLaterAttempt: string = "function _.j7(a,b)\nif a.fence==b.fence then return a.round>b.round end\nreturn a.fence>b.fence\nend\n";

export const jobsTaskNextAttempt: string = "function _.q7(a,b)\nlocal c={\nstate='running',\nattempts=a.attempts+1,\nfence=b.fence,\nround=b.round,\nstarted_at=_.f(),\ndeadline=_.f()+b.lock_at_most_ms,\nlock=b.lock,\ninterrupted=_.i(_.k7(a)),\nfingerprint=b.fingerprint,\n}\nlocal d=_.o7(a)and b.fingerprint==(a.fingerprint or'')\nif a.shared_attempt>0 and not d then c.shared_attempt=0 end\nreturn c\nend\n";

export const jobsTaskIsSameAttempt: string = "function _.i7(a,b)\nreturn a.fence==b.fence and a.round==b.round\nend\n";

export const jobsJobLocalJOBFIELDS: string = "_.i6={\n_.P5('schedule','cron'),\n_.P5('time_zone','zone'),\n_.Q5('scheduled_since','since'),\n_.Q5('missed_after_ms','missed_after',0),\n_.Q5('scheduled_until','kept_until'),\n_.Q5('latest_time','latest'),\n_.Q5('reserved_until','held',0),\n_.P5('reserved_for','holder'),\n_.Q5('arrival_until','arrival_until',0),\n_.P5('arrival_of','arrival_of'),\n_.Q5('fence','fence',0),\n_.Q5('started_at','started'),\n_.P5('latest_run','run'),\n_.Q5('succeeded_at','success'),\n_.Q5('succeeded_until','met'),\n_.Q5('failed_at','failure'),\n_.P5('error','fault'),\n_.Q5('listed_until','listed',0),\n}\nfunction _.j6(a,b,c)\nif not a then return nil end\nlocal d=_.V5(a,_.i6)\nif d then\nd.key=a\nd.order_key=b\nd.runs_key=c\nend\nreturn d\nend\n";

export const jobsTtlSPAREMS: string = "_.Z5=900000\n_.a6=-2\n";

export const jobsTtlEnsure: string = "function _.g6(a,b,c)\nlocal d=redis.call('PTTL',a)\nif d==_.a6 then\n_.f6(a,b,c+_.Z5)\nelseif d<c then\nredis.call('PEXPIRE',a,_.h(c+_.Z5))\nend\nend\n";

export const jobsJobWrite: string = "function _.k6(a,b,c)\n_.g6(a.key,_.b6,c)\n_.W5(a.key,_.i6,b)\nend\n";

export const jobsRunsLocalMAXRUNS: string = "_.z6=200\n_.A6=100\n";

export const jobsRunsLocalEncodeRun: string = "function _.B6(a)\nlocal b='-'\nif a.scheduled_at then b=_.h(a.scheduled_at)end\nlocal c={\na.state,\n_.h(a.attempt),\n_.h(a.fence),\n_.h(a.started_at),\n_.h(a.ended_at or 0),\nb,\na.details,\n}\nreturn table.concat(c,' ')\nend\nfunction _.C6(a)\nlocal b,c,d,e,f,g,h=\nstring.match(a or'','^(%S+) (%d+) (%d+) (%d+) (%d+) (%S+) (.*)$')\nif not b then return nil end\nreturn{\nstate=b,\nattempt=tonumber(c),\nfence=tonumber(d),\nstarted_at=tonumber(e),\nended_at=tonumber(f),\nscheduled_at=tonumber(g),\ndetails=h,\n}\nend\nfunction _.D6(a,b)\nlocal c=string.sub(a,1,-2)\nreturn c..',\"error\":'..cjson.encode(b)..'}'\nend\n";

export const jobsRunsLocalOccurrenceIn: string = "function _.E6(a)\nreturn string.match(a,'^{\"occurrence\":\"(.-[^\\\\])\"')\nend\n";

export const jobsRunsId: string = "function _.F6(a)\nreturn _.h(a.fence)..'.'.._.h(a.round)\nend\n";

export const jobsRunsDrop: string = "function _.G6(a,b)\nredis.call('HDEL',a.runs_key,unpack(b))\nredis.call('ZREM',a.order_key,unpack(b))\nend\n";

export const jobsRunsLocalDropOldestRuns: string = "function _.H6(a,b)\nlocal c={}\nfor d,e in ipairs(redis.call('ZRANGE',a.order_key,0,b))do\nif e~=a.latest_run and#c<b then table.insert(c,e)end\nend\n_.G6(a,c)\nend\nfunction _.I6(a,b,c,d)\nif not a then return end\n_.g6(a.order_key,_.c6,d)\n_.g6(a.runs_key,_.b6,d)\nredis.call('ZADD',a.order_key,'NX',_.h(c.started_at),b)\nredis.call('HSETNX',a.runs_key,b,_.B6(c))\nlocal e=math.min(redis.call('ZCARD',a.order_key)-_.z6,_.A6)\nif e>0 then _.H6(a,e)end\nend\n";

export const jobsRunsFindOutdated: string = "function _.J6(a,b,c)\nif not a then return nil end\nlocal d=_.C6(redis.call('HGET',a.runs_key,b))\nif d and d.state~=c then return d end\nreturn nil\nend\nfunction _.K6(a,b,c)\nlocal d=_.J6(a,b,c.state)\nif not d then return end\nd.state=c.state\nd.ended_at=c.ended_at\nif c.details then\nd.details=c.details\nelseif c.error and c.error~=''then\nd.details=_.D6(d.details,c.error)\nend\nredis.call('HSET',a.runs_key,b,_.B6(d))\nend\n";

export const jobsRunsReadLatest: string = "function _.L6(a,b)\nlocal c=redis.call('ZRANGE',a.order_key,-b,-1)\nif#c==0 then return{},{}end\nreturn c,redis.call('HMGET',a.runs_key,unpack(c))\nend\n";

export const jobsRunsCountRefusedOccurrences: string = "function _.M6(a)\nlocal b,c=_.L6(a,_.z6)\nlocal d={}\nlocal e=0\nfor f=#b,1,-1 do\nlocal g=_.C6(c[f])\nif not g or not string.find(g.state,'^skipped')then break end\nlocal h=_.E6(g.details)or b[f]\nlocal i=g.state=='skipped:overlap'or g.state=='skipped:too-soon'\nif i and not d[h]then\nd[h]=true\ne=e+1\nend\nend\nreturn e\nend\nfunction _.O6(a,b)\nlocal c={\nstate='skipped:'..b,\nattempt=a.task.attempts,\nfence=0,\nstarted_at=_.f(),\nended_at=_.f(),\nscheduled_at=a.args.scheduled_at,\ndetails=a.args.details,\n}\n_.I6(a.job,a.args.call_id,c,a.args.keep_ms)\nend\nfunction _.P6(a,b)\nlocal c=math.max(_.M6(a.job)-1,0)\nreturn b+c*a.args.lock_at_most_ms\nend\nfunction _.R6(a,b)\nif a.args.final_if_running then _.O6(a,'running')end\nreturn{'running',_.f(),b}\nend\nfunction _.S6(a)\nif not a.args.final_if_busy then return{'busy',_.f(),''}end\n_.O6(a,'overlap')\nreturn{'busy',_.f(),_.P6(a,_.f()+a.args.lock_at_most_ms)}\nend\nfunction _.T6(a,b)\n_.O6(a,'too-soon')\nreturn{'soon',_.f(),_.P6(a,b)}\nend\nfunction _.V6(a)\nreturn _.T6(a,a.job.arrival_until)\nend\nfunction _.W6(a)\n_.O6(a,'exhausted')\nreturn{'exhausted',_.f(),a.task.attempts,a.task.error or''}\nend\n";

export const jobsStartLocalTaskTtlMs: string = "function _.A7(a)\nreturn _.h7(a.keep_ms,a.lock_at_most_ms)\nend\nfunction _.C7(a)\nlocal b,c=a.args,a.job\nif b.lock_at_least_ms==0 then return true end\nlocal d=a.task.state~=nil\nif d then return true end\nif _.f()<c.arrival_until then return c.arrival_of==b.occurrence end\nlocal e={arrival_until=_.f()+b.lock_at_least_ms,arrival_of=b.occurrence}\n_.k6(c,e,_.A7(b))\nreturn true\nend\nfunction _.D7(a)\nlocal b,c=a.task,a.job\nif b.state=='running'then\n_.K6(c,_.F6(b),{state='abandoned',ended_at=_.f()})\n_.f7(b,{state='abandoned',ended_at=_.f(),error=''})\nb.error=''\nelseif b.attempts>0 then\n_.K6(c,_.F6(b),{state=b.state,ended_at=b.ended_at,error=b.error})\nend\nend\n";

export const jobsJobAddStart: string = "function _.n6(a,b,c)\nif c.fence<a.fence then return end\nb.fence=c.fence\nb.started_at=c.started_at\nlocal d,e=a.succeeded_at or 0,a.failed_at or 0\nif c.fence>a.fence and(a.started_at or 0)>math.max(d,e)then\nb.failed_at=a.started_at\nif d>e then b.error=''end\nend\nend\nfunction _.U6(a)\nlocal b=a.job.reserved_until\nif not a.args.final_if_busy then return{'soon',_.f(),b}end\nreturn _.T6(a,b)\nend\n";

export const jobsStartLocalLISTEDFORMS: string = "_.w7=1800000\n_.x7=34560000000\n_.y7=3600000\nfunction _.z7(a)\nreturn a.scheduled_at and math.min(a.scheduled_at,_.f()+_.y7)\nend\nfunction _.B7(a)\nreturn math.max(_.A7(a),a.job_keep_ms)\nend\nfunction _.E7(a,b)\nreturn a.schedule~=''and(a.schedule~=b.schedule or a.time_zone~=b.time_zone)\nend\nfunction _.F7(a,b)\nif not b.latest_time or not a.scheduled_at then return''end\nif b.latest_time>=a.scheduled_at then return''end\nif _.E7(a,b)then return''end\nreturn _.h(b.latest_time)\nend\nfunction _.G7(a,b)\nlocal c=_.f()+a.lock_at_least_ms\nif a.lock_at_least_ms>0 and c>b.reserved_until then\n_.k6(b,{reserved_until=c,reserved_for=a.occurrence},_.A7(a))\nend\nend\nfunction _.H7(a)\nlocal b,c,d=a.args,a.task,a.job\nlocal e=_.q7(c,b)\ne.previous_time=c.previous_time or _.F7(b,d)\ne.error=''\ne.counts_for=_.z7(b)or e.started_at\ne.longest_keep_ms=math.max(c.longest_keep_ms,b.keep_ms)\nif b.fingerprint==''then e.fingerprint=c.fingerprint end\n_.G7(b,d)\n_.g7(c,math.max(_.A7(b),c.longest_keep_ms))\n_.f7(c,e)\nreturn e\nend\nfunction _.I7(a,b,c,d)\nlocal e=_.f()\nlocal f=_.z7(a)\nlocal g={latest_run=_.F6(c)}\nlocal h=_.B7(a)\nif a.schedule~=''then\ng.schedule=a.schedule\ng.time_zone=a.time_zone\nif a.missed_after_ms>0 then g.missed_after_ms=a.missed_after_ms end\ng.scheduled_until=e+h+_.Z5\nh=math.max(h+_.Z5,_.x7)\nend\nif _.E7(a,b)then g.scheduled_since=math.max(e,f or 0)end\nif a.lock=='job'then _.n6(b,g,c)end\nif d then g.listed_until=e+_.w7 end\nif f and f>(b.latest_time or 0)then g.latest_time=f end\n_.k6(b,g,h)\nend\nfunction _.J7(a,b,c)\nlocal d,e=a.args,a.job\nlocal f=c.must_be_listed\n_.I7(d,e,b,f)\nlocal g={\nstate='running',\nattempt=b.attempts,\nfence=b.fence,\nstarted_at=b.started_at,\nscheduled_at=d.scheduled_at,\ndetails=d.details,\n}\n_.I6(e,_.F6(b),g,_.B7(d))\nreturn{\n'began',\n_.f(),\nb.attempts,\nb.previous_time or'',\n_.i(f),\nb.interrupted,\n}\nend\n";

export const jobsJobRecordSuccess: string = "function _.o6(a,b,c,d)\nif not a then return end\nlocal e={}\nif c>(a.succeeded_at or 0)then e.succeeded_at=c end\nlocal f=b.counts_for or c\nif f>(a.succeeded_until or 0)then e.succeeded_until=f end\nif next(e)then _.k6(a,e,d)end\nend\n";

export const jobsRefuseAsSucceeded: string = "function _.Q6(a)\nlocal b,c=a.task,a.job\nif _.J6(c,_.F6(b),'succeeded')then\n_.o6(c,b,b.ended_at,a.args.keep_ms)\n_.K6(c,_.F6(b),{state='succeeded',ended_at=b.ended_at})\nend\n_.O6(a,'succeeded')\nlocal d=b.result_types or''\nreturn{'succeeded',_.f(),b.attempts,b.ended_at,b.result_stored,b.result,d}\nend\n";

export const jobsTaskLocalSHAREDFORMS: string = "_.Z6=60000\n";

export const jobsTaskRecordEnding: string = "function _.s7(a,b)\nlocal c=b.keep_ms\nlocal d={\nstate=b.state,\nattempts=b.attempts,\nfence=b.fence,\nround=b.round,\nended_at=b.ended_at,\nresult=b.result,\nresult_types=b.result_types,\nresult_stored=b.result_stored,\nerror=b.error,\n}\nif a.shared_attempt==b.attempts then d.shared_attempt=0 end\nif b.keep_ms==0 then\nc=_.Z6\nd.state='idle'\nd.shared_attempt=b.attempts\nd.shared_types=b.result_types\nd.result_types=''\nd.interrupted=0\nd.error=''\nend\n_.g7(a,c)\n_.f7(a,d)\nend\n";

export const jobsOnceNotifyWaiters: string = "function _.x6(a)\nredis.pcall('PUBLISH',a,'ask')\nend\n";

export const jobsTaskJudgeEnding: string = "function _.r7(a,b)\nif _.j7(a,b)then\nif b.state=='succeeded'and a.fence==b.fence then return'ignored'end\nreturn'stale'\nend\nif _.j7(b,a)then\nif a.state=='succeeded'then return'stale'end\nreturn'new'\nend\nif a.state==b.state then return'repeated'end\nif a.state=='idle'and b.state=='succeeded'and _.o7(a)then\nreturn'repeated'\nend\nif a.state=='running'or b.state=='succeeded'then return'new'end\nreturn'ignored'\nend\n";

export const jobsTaskWithoutLatestAttempt: string = "function _.t7(a)\nlocal b=a.attempts-1\nif b==0 then return'idle',0 end\nreturn'failed',b\nend\n";

export const jobsTaskRecordWithdrawal: string = "function _.u7(a,b,c)\nlocal d,e=a.state or'idle',a.attempts\nif _.i7(b,a)then\nd,e=_.t7(a)\nelseif d=='running'then\nd='abandoned'\nend\n_.g6(a.key,_.b6,c)\n_.f7(a,{state=d,attempts=e,fence=b.fence,round=b.round})\nend\n";

export const jobsHashDelete: string = "function _.X5(a,b,c)\nlocal d={}\nfor e,f in ipairs(b)do\nif c[f.name]then table.insert(d,f.stored_as)end\nend\nredis.call('HDEL',a,unpack(d))\nend\nfunction _.l6(a)\n_.X5(a.key,_.i6,{reserved_until=true,reserved_for=true})\nend\nfunction _.m6(a)\n_.X5(a.key,_.i6,{started_at=true})\nend\n";

export const jobsJobRecordFailure: string = "function _.p6(a,b,c,d)\nif a and b>(a.failed_at or 0)then _.k6(a,{failed_at=b,error=c},d)end\nend\n";

export const jobsListingLocalJOBNAMEPREFIX: string = "_.r6='='\nfunction _.s6(a)\nreturn _.r6 ..a\nend\n";

export const jobsListingDecode: string = "function _.t6(a)\nreturn string.sub(a,#_.r6+1)\nend\n";
