// Made from scripts/**/*.lua by `npm run generate`. Do not edit.
export const jobsTaskLocalTASKSPAREMS: string = "_.r6=60000\n";

export const jobsTaskRunningTtlMs: string = "function _.A6(a,b)\nreturn math.max(a,b+_.r6)\nend\n";

export const jobsHashLocalHASHFORMAT: string = "_.h5=1\nfunction _.i5(a,b)\nreturn{name=a,stored_as=b}\nend\nfunction _.j5(a,b,c)\nreturn{name=a,stored_as=b,is_number=true,default=c}\nend\nfunction _.k5(a,b)\nif not b then return a.default end\nif a.is_number then return tonumber(b)end\nreturn b\nend\n";

export const jobsHashLocalDecode: string = "function _.m5(a,b)\nlocal c={}\nfor d,e in ipairs(a)do\nc[e.name]=_.k5(e,b[d])\nend\nreturn c\nend\n";

export const jobsHashBlank: string = "function _.n5(a)\nreturn _.m5(a,{})\nend\n";

export const jobsHashRead: string = "function _.o5(a,b)\nlocal c={}\nfor d,e in ipairs(b)do\nc[d]=e.stored_as\nend\nlocal d=redis.pcall('HMGET',a,'format',unpack(c))\nif d.err then\nif string.find(d.err,'WRONGTYPE',1,true)then return nil end\nd=redis.call('HMGET',a,'format',unpack(c))\nend\nlocal e=d[1]\nif e and tonumber(e)~=_.h5 then return nil end\nreturn _.m5(b,{unpack(d,2)})\nend\n";

export const jobsTtlHASH: string = "_.u5='\\004\\001\\001\\045\\000\\006\\000\\187\\107\\222\\254\\155\\209\\022\\073'\n";

export const jobsTtlTryCreate: string = "function _.x5(a,b,c)\nlocal d=redis.pcall('RESTORE',a,_.g(c),b)\nreturn not d.err\nend\n";

export const jobsTaskLocalTASKSTATES: string = "_.t6={'running','succeeded','failed','abandoned','idle'}\n_.u6={\n_.i5('state','state'),\n_.j5('attempts','attempt',0),\n_.j5('fence','fence',0),\n_.j5('round','round',0),\n_.i5('begun_by','call'),\n_.i5('forgotten_by','forgotten'),\n_.j5('shared_attempt','shared',0),\n_.i5('shared_types','sharedtypes'),\n_.j5('started_at','started'),\n_.j5('ended_at','ended'),\n_.j5('deadline','lasts'),\n_.i5('lock','lock'),\n_.i5('previous_time','before'),\n_.j5('counts_for','due'),\n_.j5('longest_keep_ms','keep',0),\n_.j5('interrupted','interrupted',0),\n_.i5('fingerprint','print'),\n_.i5('result','result'),\n_.i5('result_types','types'),\n_.j5('result_stored','kept'),\n_.i5('error','fault'),\n}\nfunction _.v6(a)\nfor b,c in ipairs(_.t6)do\nif a==c then return true end\nend\nreturn false\nend\nfunction _.w6(a)\nlocal b=_.o5(a,_.u6)\nif not b or(b.state and not _.v6(b.state))then return nil end\nb.key=a\nreturn b\nend\n";

export const jobsTaskCreateOrRead: string = "function _.x6(a,b)\nif not _.x5(a,_.u5,b)then return _.w6(a)end\nlocal c=_.n5(_.u6)\nc.key=a\nc.is_new=true\nreturn c\nend\n";

export const jobsTaskEndedAttempt: string = "function _.G6(a)\nif a.state=='running'then return a.attempts-1 end\nreturn a.attempts\nend\n";

export const jobsTaskHasSharedResult: string = "function _.H6(a)\nreturn a.shared_attempt>0 and a.shared_attempt==_.G6(a)\nend\n";

export const jobsTaskTypesOfResult: string = "function _.I6(a)\nif a.state=='succeeded'then return a.result_types or''end\nif _.H6(a)then return a.shared_types end\nreturn''\nend\n";

export const jobsTaskHasOtherFingerprint: string = "function _.F6(a,b)\nlocal c=a.fingerprint or''\nreturn c~=''and b~=''and c~=b\nend\n";

export const jobsOnceEncodeBegunBy: string = "function _.O5(a,b)\nreturn a..' '.._.g(b)\nend\nfunction _.P5(a,b)\nreturn a.state=='running'and a.begun_by==_.O5(b,a.fence)\nend\n";

export const jobsTaskWasInterrupted: string = "function _.D6(a)\nreturn a.state=='running'or a.state=='abandoned'or a.interrupted==1\nend\n";

export const jobsTaskIsFree: string = "function _.E6(a)\nreturn a.state~='succeeded'and not _.D6(a)\nend\n";

export const jobsHashLocalEncodeField: string = "function _.l5(a,b)\nif a.is_number then return _.g(b)end\nreturn b\nend\n";

export const jobsHashWrite: string = "function _.p5(a,b,c)\nlocal d={}\nfor e,f in ipairs(b)do\nlocal g=c[f.name]\nif g~=nil then\ntable.insert(d,f.stored_as)\ntable.insert(d,_.l5(f,g))\nend\nend\nif#d>0 then redis.call('HSET',a,unpack(d))end\nend\n";

export const jobsTtlSET: string = "_.v5='\\003\\001\\001\\045\\001\\048\\006\\000\\205\\160\\022\\252\\159\\041\\089\\062'\nfunction _.w5(a,b,c)\nif b==_.v5 then\nredis.call('ZADD',a,'0','-')\nreturn\nend\nlocal d=redis.pcall('HSETEX',a,'PX',_.g(c),'FIELDS','1','-','')\nlocal e=type(d)=='table'\nif e then redis.call('HSET',a,'-','')end\nend\nfunction _.y5(a,b,c)\nlocal d=redis.pcall('RESTORE',a,_.g(c),b)\nif not d.err then return end\nlocal e=string.find(d.err,'BUSYKEY',1,true)~=nil\nif not e then _.w5(a,b,c)end\nredis.call('PEXPIRE',a,_.g(c))\nend\n";

export const jobsTaskWrite: string = "function _.y6(a,b)\n_.p5(a.key,_.u6,b)\nend\n";

export const jobsTaskSetTtl: string = "function _.z6(a,b)\nlocal c=false\nif a.state then c=redis.call('PEXPIRE',a.key,_.g(b))==1 end\nif not c then _.y5(a.key,_.u5,b)end\nend\n";

export const jobsTaskIsLaterAttempt: string = "function _.C6(a,b)\nif a.fence==b.fence then return a.round>b.round end\nreturn a.fence>b.fence\nend\n";

export const jobsTaskNextAttempt: string = "function _.J6(a,b)\nlocal c={\nstate='running',\nattempts=a.attempts+1,\nfence=b.fence,\nround=b.round,\nstarted_at=_.e(),\ndeadline=_.e()+b.lock_at_most_ms,\nlock=b.lock,\ninterrupted=_.h(_.D6(a)),\nfingerprint=b.fingerprint,\n}\nlocal d=_.H6(a)and b.fingerprint==(a.fingerprint or'')\nif a.shared_attempt>0 and not d then c.shared_attempt=0 end\nreturn c\nend\n";

export const jobsTaskIsSameAttempt: string = "function _.B6(a,b)\nreturn a.fence==b.fence and a.round==b.round\nend\n";

export const jobsJobLocalJOBFIELDS: string = "_.B5={\n_.i5('schedule','cron'),\n_.i5('time_zone','zone'),\n_.j5('scheduled_since','since'),\n_.j5('missed_after_ms','missed_after',0),\n_.j5('scheduled_until','kept_until'),\n_.j5('latest_time','latest'),\n_.j5('reserved_until','held',0),\n_.i5('reserved_for','holder'),\n_.j5('arrival_until','arrival_until',0),\n_.i5('arrival_of','arrival_of'),\n_.j5('fence','fence',0),\n_.j5('started_at','started'),\n_.i5('latest_run','run'),\n_.j5('succeeded_at','success'),\n_.j5('succeeded_until','met'),\n_.j5('failed_at','failure'),\n_.i5('error','fault'),\n_.j5('listed_until','listed',0),\n}\nfunction _.C5(a,b,c)\nif not a then return nil end\nlocal d=_.o5(a,_.B5)\nif d then\nd.key=a\nd.order_key=b\nd.runs_key=c\nend\nreturn d\nend\n";

export const jobsTtlSPAREMS: string = "_.s5=900000\n_.t5=-2\n";

export const jobsTtlEnsure: string = "function _.z5(a,b,c)\nlocal d=redis.call('PTTL',a)\nif d==_.t5 then\n_.y5(a,b,c+_.s5)\nelseif d<c then\nredis.call('PEXPIRE',a,_.g(c+_.s5))\nend\nend\n";

export const jobsJobWrite: string = "function _.D5(a,b,c)\n_.z5(a.key,_.u5,c)\n_.p5(a.key,_.B5,b)\nend\n";

export const jobsRunsLocalMAXRUNS: string = "_.S5=200\n_.T5=100\n";

export const jobsRunsLocalEncodeRun: string = "function _.U5(a)\nlocal b='-'\nif a.scheduled_at then b=_.g(a.scheduled_at)end\nlocal c={\na.state,\n_.g(a.attempt),\n_.g(a.fence),\n_.g(a.started_at),\n_.g(a.ended_at or 0),\nb,\na.details,\n}\nreturn table.concat(c,' ')\nend\nfunction _.V5(a)\nlocal b,c,d,e,f,g,h=\nstring.match(a or'','^(%S+) (%d+) (%d+) (%d+) (%d+) (%S+) (.*)$')\nif not b then return nil end\nreturn{\nstate=b,\nattempt=tonumber(c),\nfence=tonumber(d),\nstarted_at=tonumber(e),\nended_at=tonumber(f),\nscheduled_at=tonumber(g),\ndetails=h,\n}\nend\nfunction _.W5(a,b)\nlocal c=string.sub(a,1,-2)\nreturn c..',\"error\":'..cjson.encode(b)..'}'\nend\n";

export const jobsRunsLocalOccurrenceIn: string = "function _.X5(a)\nreturn string.match(a,'^{\"occurrence\":\"(.-[^\\\\])\"')\nend\n";

export const jobsRunsId: string = "function _.Y5(a)\nreturn _.g(a.fence)..'.'.._.g(a.round)\nend\n";

export const jobsRunsDrop: string = "function _.Z5(a,b)\nredis.call('HDEL',a.runs_key,unpack(b))\nredis.call('ZREM',a.order_key,unpack(b))\nend\n";

export const jobsRunsLocalDropOldestRuns: string = "function _.a6(a,b)\nlocal c={}\nfor d,e in ipairs(redis.call('ZRANGE',a.order_key,0,b))do\nif e~=a.latest_run and#c<b then table.insert(c,e)end\nend\n_.Z5(a,c)\nend\nfunction _.b6(a,b,c,d)\nif not a then return end\n_.z5(a.order_key,_.v5,d)\n_.z5(a.runs_key,_.u5,d)\nredis.call('ZADD',a.order_key,'NX',_.g(c.started_at),b)\nredis.call('HSETNX',a.runs_key,b,_.U5(c))\nlocal e=math.min(redis.call('ZCARD',a.order_key)-_.S5,_.T5)\nif e>0 then _.a6(a,e)end\nend\n";

export const jobsRunsFindOutdated: string = "function _.c6(a,b,c)\nif not a then return nil end\nlocal d=_.V5(redis.call('HGET',a.runs_key,b))\nif d and d.state~=c then return d end\nreturn nil\nend\nfunction _.d6(a,b,c)\nlocal d=_.c6(a,b,c.state)\nif not d then return end\nd.state=c.state\nd.ended_at=c.ended_at\nif c.details then\nd.details=c.details\nelseif c.error and c.error~=''then\nd.details=_.W5(d.details,c.error)\nend\nredis.call('HSET',a.runs_key,b,_.U5(d))\nend\n";

export const jobsRunsReadLatest: string = "function _.e6(a,b)\nlocal c=redis.call('ZRANGE',a.order_key,-b,-1)\nif#c==0 then return{},{}end\nreturn c,redis.call('HMGET',a.runs_key,unpack(c))\nend\n";

export const jobsRunsCountRefusedOccurrences: string = "function _.f6(a)\nlocal b,c=_.e6(a,_.S5)\nlocal d={}\nlocal e=0\nfor f=#b,1,-1 do\nlocal g=_.V5(c[f])\nif not g or not string.find(g.state,'^skipped')then break end\nlocal h=_.X5(g.details)or b[f]\nlocal i=g.state=='skipped:overlap'or g.state=='skipped:too-soon'\nif i and not d[h]then\nd[h]=true\ne=e+1\nend\nend\nreturn e\nend\nfunction _.h6(a,b)\nlocal c={\nstate='skipped:'..b,\nattempt=a.task.attempts,\nfence=0,\nstarted_at=_.e(),\nended_at=_.e(),\nscheduled_at=a.args.scheduled_at,\ndetails=a.args.details,\n}\n_.b6(a.job,a.args.call_id,c,a.args.keep_ms)\nend\nfunction _.i6(a,b)\nlocal c=math.max(_.f6(a.job)-1,0)\nreturn b+c*a.args.lock_at_most_ms\nend\nfunction _.k6(a,b)\nif a.args.final_if_running then _.h6(a,'running')end\nreturn{'running',_.e(),b}\nend\nfunction _.l6(a)\nif not a.args.final_if_busy then return{'busy',_.e(),''}end\n_.h6(a,'overlap')\nreturn{'busy',_.e(),_.i6(a,_.e()+a.args.lock_at_most_ms)}\nend\nfunction _.m6(a,b)\n_.h6(a,'too-soon')\nreturn{'soon',_.e(),_.i6(a,b)}\nend\nfunction _.o6(a)\nreturn _.m6(a,a.job.arrival_until)\nend\nfunction _.p6(a)\n_.h6(a,'exhausted')\nreturn{'exhausted',_.e(),a.task.attempts,a.task.error or''}\nend\n";

export const jobsStartLocalTaskTtlMs: string = "function _.T6(a)\nreturn _.A6(a.keep_ms,a.lock_at_most_ms)\nend\nfunction _.V6(a)\nlocal b,c=a.args,a.job\nif b.lock_at_least_ms==0 then return true end\nlocal d=a.task.state~=nil\nif d then return true end\nif _.e()<c.arrival_until then return c.arrival_of==b.occurrence end\nlocal e={arrival_until=_.e()+b.lock_at_least_ms,arrival_of=b.occurrence}\n_.D5(c,e,_.T6(b))\nreturn true\nend\nfunction _.W6(a)\nlocal b,c=a.task,a.job\nif b.state=='running'then\n_.d6(c,_.Y5(b),{state='abandoned',ended_at=_.e()})\n_.y6(b,{state='abandoned',ended_at=_.e(),error=''})\nb.error=''\nelseif b.attempts>0 then\n_.d6(c,_.Y5(b),{state=b.state,ended_at=b.ended_at,error=b.error})\nend\nend\n";

export const jobsJobAddStart: string = "function _.G5(a,b,c)\nif c.fence<a.fence then return end\nb.fence=c.fence\nb.started_at=c.started_at\nlocal d,e=a.succeeded_at or 0,a.failed_at or 0\nif c.fence>a.fence and(a.started_at or 0)>math.max(d,e)then\nb.failed_at=a.started_at\nif d>e then b.error=''end\nend\nend\nfunction _.n6(a)\nlocal b=a.job.reserved_until\nif not a.args.final_if_busy then return{'soon',_.e(),b}end\nreturn _.m6(a,b)\nend\n";

export const jobsStartLocalLISTEDFORMS: string = "_.P6=1800000\n_.Q6=34560000000\n_.R6=3600000\nfunction _.S6(a)\nreturn a.scheduled_at and math.min(a.scheduled_at,_.e()+_.R6)\nend\nfunction _.U6(a)\nreturn math.max(_.T6(a),a.job_keep_ms)\nend\nfunction _.X6(a,b)\nreturn a.schedule~=''and(a.schedule~=b.schedule or a.time_zone~=b.time_zone)\nend\nfunction _.Y6(a,b)\nif not b.latest_time or not a.scheduled_at then return''end\nif b.latest_time>=a.scheduled_at then return''end\nif _.X6(a,b)then return''end\nreturn _.g(b.latest_time)\nend\nfunction _.Z6(a,b)\nlocal c=_.e()+a.lock_at_least_ms\nif a.lock_at_least_ms>0 and c>b.reserved_until then\n_.D5(b,{reserved_until=c,reserved_for=a.occurrence},_.T6(a))\nend\nend\nfunction _.a7(a)\nlocal b,c,d=a.args,a.task,a.job\nlocal e=_.J6(c,b)\ne.previous_time=c.previous_time or _.Y6(b,d)\ne.error=''\ne.counts_for=_.S6(b)or e.started_at\ne.longest_keep_ms=math.max(c.longest_keep_ms,b.keep_ms)\nif b.fingerprint==''then e.fingerprint=c.fingerprint end\n_.Z6(b,d)\n_.z6(c,math.max(_.T6(b),c.longest_keep_ms))\n_.y6(c,e)\nreturn e\nend\nfunction _.b7(a,b,c,d)\nlocal e=_.e()\nlocal f=_.S6(a)\nlocal g={latest_run=_.Y5(c)}\nlocal h=_.U6(a)\nif a.schedule~=''then\ng.schedule=a.schedule\ng.time_zone=a.time_zone\nif a.missed_after_ms>0 then g.missed_after_ms=a.missed_after_ms end\ng.scheduled_until=e+h+_.s5\nh=math.max(h+_.s5,_.Q6)\nend\nif _.X6(a,b)then g.scheduled_since=math.max(e,f or 0)end\nif a.lock=='job'then _.G5(b,g,c)end\nif d then g.listed_until=e+_.P6 end\nif f and f>(b.latest_time or 0)then g.latest_time=f end\n_.D5(b,g,h)\nend\nfunction _.c7(a,b,c)\nlocal d,e=a.args,a.job\nlocal f=c.must_be_listed\n_.b7(d,e,b,f)\nlocal g={\nstate='running',\nattempt=b.attempts,\nfence=b.fence,\nstarted_at=b.started_at,\nscheduled_at=d.scheduled_at,\ndetails=d.details,\n}\n_.b6(e,_.Y5(b),g,_.U6(d))\nreturn{\n'began',\n_.e(),\nb.attempts,\nb.previous_time or'',\n_.h(f),\nb.interrupted,\n}\nend\n";

export const jobsJobRecordSuccess: string = "function _.H5(a,b,c,d)\nif not a then return end\nlocal e={}\nif c>(a.succeeded_at or 0)then e.succeeded_at=c end\nlocal f=b.counts_for or c\nif f>(a.succeeded_until or 0)then e.succeeded_until=f end\nif next(e)then _.D5(a,e,d)end\nend\n";

export const jobsRefuseAsSucceeded: string = "function _.j6(a)\nlocal b,c=a.task,a.job\nif _.c6(c,_.Y5(b),'succeeded')then\n_.H5(c,b,b.ended_at,a.args.keep_ms)\n_.d6(c,_.Y5(b),{state='succeeded',ended_at=b.ended_at})\nend\n_.h6(a,'succeeded')\nlocal d=b.result_types or''\nreturn{'succeeded',_.e(),b.attempts,b.ended_at,b.result_stored,b.result,d}\nend\n";

export const jobsTaskLocalSHAREDFORMS: string = "_.s6=60000\n";

export const jobsTaskJudgeEnding: string = "function _.K6(a,b)\nif _.C6(a,b)then\nif b.state=='succeeded'and a.fence==b.fence then return'ignored'end\nreturn'stale'\nend\nif _.C6(b,a)then\nif a.state=='succeeded'then return'stale'end\nreturn'new'\nend\nif a.state==b.state then return'repeated'end\nif a.state=='idle'and b.state=='succeeded'and _.H6(a)then\nreturn'repeated'\nend\nif a.state=='running'or b.state=='succeeded'then return'new'end\nreturn'ignored'\nend\n";

export const jobsTaskRecordEnding: string = "function _.L6(a,b)\nlocal c=b.keep_ms\nlocal d={\nstate=b.state,\nattempts=b.attempts,\nfence=b.fence,\nround=b.round,\nended_at=b.ended_at,\nresult=b.result,\nresult_types=b.result_types,\nresult_stored=b.result_stored,\nerror=b.error,\n}\nif a.shared_attempt==b.attempts then d.shared_attempt=0 end\nif b.keep_ms==0 then\nc=_.s6\nd.state='idle'\nd.shared_attempt=b.attempts\nd.shared_types=b.result_types\nd.result_types=''\nd.interrupted=0\nd.error=''\nend\n_.z6(a,c)\n_.y6(a,d)\nend\n";

export const jobsOnceNotifyWaiters: string = "function _.Q5(a)\nredis.pcall('PUBLISH',a,'ask')\nend\n";

export const jobsTaskWithoutLatestAttempt: string = "function _.M6(a)\nlocal b=a.attempts-1\nif b==0 then return'idle',0 end\nreturn'failed',b\nend\n";

export const jobsTaskRecordWithdrawal: string = "function _.N6(a,b,c)\nlocal d,e=a.state or'idle',a.attempts\nif _.B6(b,a)then\nd,e=_.M6(a)\nelseif d=='running'then\nd='abandoned'\nend\n_.z5(a.key,_.u5,c)\n_.y6(a,{state=d,attempts=e,fence=b.fence,round=b.round})\nend\n";

export const jobsHashDelete: string = "function _.q5(a,b,c)\nlocal d={}\nfor e,f in ipairs(b)do\nif c[f.name]then table.insert(d,f.stored_as)end\nend\nredis.call('HDEL',a,unpack(d))\nend\nfunction _.E5(a)\n_.q5(a.key,_.B5,{reserved_until=true,reserved_for=true})\nend\nfunction _.F5(a)\n_.q5(a.key,_.B5,{started_at=true})\nend\n";

export const jobsJobRecordFailure: string = "function _.I5(a,b,c,d)\nif a and b>(a.failed_at or 0)then _.D5(a,{failed_at=b,error=c},d)end\nend\n";

export const jobsListingLocalJOBNAMEPREFIX: string = "_.K5='='\nfunction _.L5(a)\nreturn _.K5 ..a\nend\n";

export const jobsListingDecode: string = "function _.M5(a)\nreturn string.sub(a,#_.K5+1)\nend\n";
