// Made from scripts/**/*.lua by `npm run generate`. Do not edit.
export const jobsTaskRunningTtlMs: string = "function _.w7(a,b)\nreturn math.max(a,b+(60000))\nend\n";

export const jobsHashText: string = "function _.e6(a,b)\nreturn{name=a,stored_as=b}\nend\nfunction _.f6(a,b,c)\nreturn{name=a,stored_as=b,is_number=true,default=c}\nend\n";

export const jobsHashLocalDecode: string = "function _.i6(a,b)\nlocal c={}\nfor d,e in ipairs(a)do\nc[e.name]=(\nfunction(a,b)\nif not b then return a.default end\nif a.is_number then return tonumber(b)end\nreturn b\nend\n)(e,b[d])\nend\nreturn c\nend\nfunction _.k6(a,b)\nlocal c={}\nfor d,e in ipairs(b)do\nc[d]=e.stored_as\nend\nlocal d=redis.pcall('HMGET',a,'format',unpack(c))\nif d.err then\nif string.find(d.err,'WRONGTYPE',1,true)then return nil end\nd=redis.call('HMGET',a,'format',unpack(c))\nend\nlocal e=d[1]\nif e and tonumber(e)~=(1)then return nil end\nreturn _.i6(b,{unpack(d,2)})\nend\n";

export const jobsTaskLocalTASKSTATES: string = "_.p7={'running','succeeded','failed','abandoned','idle'}\n";

export const jobsTaskLocalTASKFIELDS: string = "_.q7={\n_.e6('state','state'),\n_.f6('attempts','attempt',0),\n_.f6('fence','fence',0),\n_.f6('round','round',0),\n_.e6('begun_by','call'),\n_.e6('forgotten_by','forgotten'),\n_.f6('shared_attempt','shared',0),\n_.e6('shared_types','sharedtypes'),\n_.f6('started_at','started'),\n_.f6('ended_at','ended'),\n_.f6('deadline','lasts'),\n_.e6('lock','lock'),\n_.e6('previous_time','before'),\n_.f6('counts_for','due'),\n_.f6('longest_keep_ms','keep',0),\n_.f6('interrupted','interrupted',0),\n_.e6('fingerprint','print'),\n_.e6('result','result'),\n_.e6('result_types','types'),\n_.f6('result_stored','kept'),\n_.e6('error','fault'),\n}\n";

export const jobsTaskRead: string = "function _.s7(a)\nlocal b=_.k6(a,_.q7)\nif not b or(b.state and not(\nfunction(a)\nfor b,c in ipairs(_.p7)do\nif a==c then return true end\nend\nreturn false\nend\n)(b.state))then return nil end\nb.key=a\nreturn b\nend\n";

export const jobsTaskEndedAttempt: string = "function _.C7(a)\nif a.state=='running'then return a.attempts-1 end\nreturn a.attempts\nend\n";

export const jobsTaskHasSharedResult: string = "function _.D7(a)\nreturn a.shared_attempt>0 and a.shared_attempt==_.C7(a)\nend\n";

export const jobsTaskTypesOfResult: string = "function _.E7(a)\nif a.state=='succeeded'then return a.result_types or''end\nif _.D7(a)then return a.shared_types end\nreturn''\nend\n";

export const jobsTaskHasOtherFingerprint: string = "function _.B7(a,b)\nlocal c=a.fingerprint or''\nreturn c~=''and b~=''and c~=b\nend\n";

export const jobsOnceEncodeBegunBy: string = "function _.K6(a,b)\nreturn a..' '.._.h(b)\nend\nfunction _.L6(a,b)\nreturn a.state=='running'and a.begun_by==_.K6(b,a.fence)\nend\n";

export const jobsTaskWasInterrupted: string = "function _.z7(a)\nreturn a.state=='running'or a.state=='abandoned'or a.interrupted==1\nend\n";

export const jobsTaskIsFree: string = "function _.A7(a)\nreturn a.state~='succeeded'and not _.z7(a)\nend\n";

export const jobsHashWrite: string = "function _.l6(a,b,c)\nlocal d={}\nfor e,f in ipairs(b)do\nlocal g=c[f.name]\nif g~=nil then\ntable.insert(d,f.stored_as)\ntable.insert(d,(\nfunction(a,b)\nif a.is_number then return _.h(b)end\nreturn b\nend\n)(f,g))\nend\nend\nif#d>0 then redis.call('HSET',a,unpack(d))end\nend\n";

export const jobsTtlCreate: string = "function _.u6(a,b,c)\nlocal d=redis.pcall('RESTORE',a,_.h(c),b)\nif not d.err then return end\nlocal e=string.find(d.err,'BUSYKEY',1,true)~=nil\nif not e then local __=(\nfunction(a,b,c)\nif b==('\\003\\001\\001\\045\\001\\048\\006\\000\\205\\160\\022\\252\\159\\041\\089\\062')then\nredis.call('ZADD',a,'0','-')\nreturn\nend\nlocal d=redis.pcall('HSETEX',a,'PX',_.h(c),'FIELDS','1','-','')\nlocal e=type(d)=='table'\nif e then redis.call('HSET',a,'-','')end\nend\n)(a,b,c)end\nredis.call('PEXPIRE',a,_.h(c))\nend\n";

export const jobsTaskWrite: string = "function _.u7(a,b)\n_.l6(a.key,_.q7,b)\nend\n";

export const jobsTaskSetTtl: string = "function _.v7(a,b)\nlocal c=false\nif a.state then c=redis.call('PEXPIRE',a.key,_.h(b))==1 end\nif not c then _.u6(a.key,('\\004\\001\\001\\045\\000\\006\\000\\187\\107\\222\\254\\155\\209\\022\\073'),b)end\nend\n";

export const jobsTaskIsLaterAttempt: string = "function _.y7(a,b)\nif a.fence==b.fence then return a.round>b.round end\nreturn a.fence>b.fence\nend\n";

export const jobsTaskNextAttempt: string = "function _.F7(a,b)\nlocal c={\nstate='running',\nattempts=a.attempts+1,\nfence=b.fence,\nround=b.round,\nstarted_at=_.f(),\ndeadline=_.f()+b.lock_at_most_ms,\nlock=b.lock,\ninterrupted=_.i(_.z7(a)),\nfingerprint=b.fingerprint,\n}\nlocal d=_.D7(a)and b.fingerprint==(a.fingerprint or'')\nif a.shared_attempt>0 and not d then c.shared_attempt=0 end\nreturn c\nend\n";

export const jobsTaskIsSameAttempt: string = "function _.x7(a,b)\nreturn a.fence==b.fence and a.round==b.round\nend\n";

export const jobsJobLocalJOBFIELDS: string = "_.x6={\n_.e6('schedule','cron'),\n_.e6('time_zone','zone'),\n_.f6('scheduled_since','since'),\n_.f6('missed_after_ms','missed_after',0),\n_.f6('scheduled_until','kept_until'),\n_.f6('latest_time','latest'),\n_.f6('reserved_until','held',0),\n_.e6('reserved_for','holder'),\n_.f6('arrival_until','arrival_until',0),\n_.e6('arrival_of','arrival_of'),\n_.f6('fence','fence',0),\n_.f6('started_at','started'),\n_.e6('latest_run','run'),\n_.f6('succeeded_at','success'),\n_.f6('succeeded_until','met'),\n_.f6('failed_at','failure'),\n_.e6('error','fault'),\n_.f6('listed_until','listed',0),\n}\nfunction _.y6(a,b,c)\nif not a then return nil end\nlocal d=_.k6(a,_.x6)\nif d then\nd.key=a\nd.order_key=b\nd.runs_key=c\nend\nreturn d\nend\n";

export const jobsTtlLocalNOSUCHKEY: string = "_.p6=-2\n";

export const jobsTtlEnsure: string = "function _.v6(a,b,c)\nlocal d=redis.call('PTTL',a)\nif d==_.p6 then\n_.u6(a,b,c+(900000))\nelseif d<c then\nredis.call('PEXPIRE',a,_.h(c+(900000)))\nend\nend\n";

export const jobsJobWrite: string = "function _.z6(a,b,c)\n_.v6(a.key,('\\004\\001\\001\\045\\000\\006\\000\\187\\107\\222\\254\\155\\209\\022\\073'),c)\n_.l6(a.key,_.x6,b)\nend\n";

export const jobsRunsLocalEncodeRun: string = "function _.Q6(a)\nlocal b='-'\nif a.scheduled_at then b=_.h(a.scheduled_at)end\nlocal c={\na.state,\n_.h(a.attempt),\n_.h(a.fence),\n_.h(a.started_at),\n_.h(a.ended_at or 0),\nb,\na.details,\n}\nreturn table.concat(c,' ')\nend\nfunction _.R6(a)\nlocal b,c,d,e,f,g,h=\nstring.match(a or'','^(%S+) (%d+) (%d+) (%d+) (%d+) (%S+) (.*)$')\nif not b then return nil end\nreturn{\nstate=b,\nattempt=tonumber(c),\nfence=tonumber(d),\nstarted_at=tonumber(e),\nended_at=tonumber(f),\nscheduled_at=tonumber(g),\ndetails=h,\n}\nend\nfunction _.U6(a)\nreturn _.h(a.fence)..'.'.._.h(a.round)\nend\n";

export const jobsRunsDrop: string = "function _.V6(a,b)\nredis.call('HDEL',a.runs_key,unpack(b))\nredis.call('ZREM',a.order_key,unpack(b))\nend\n";

export const jobsRunsAdd: string = "function _.X6(a,b,c,d)\nif not a then return end\n_.v6(a.order_key,('\\003\\001\\001\\045\\001\\048\\006\\000\\205\\160\\022\\252\\159\\041\\089\\062'),d)\n_.v6(a.runs_key,('\\004\\001\\001\\045\\000\\006\\000\\187\\107\\222\\254\\155\\209\\022\\073'),d)\nredis.call('ZADD',a.order_key,'NX',_.h(c.started_at),b)\nredis.call('HSETNX',a.runs_key,b,_.Q6(c))\nlocal e=math.min(redis.call('ZCARD',a.order_key)-(200),(100))\nif e>0 then local __=(\nfunction(a,b)\nlocal c={}\nfor d,e in ipairs(redis.call('ZRANGE',a.order_key,0,b))do\nif e~=a.latest_run and#c<b then table.insert(c,e)end\nend\n_.V6(a,c)\nend\n)(a,e)end\nend\n";

export const jobsRunsFindOutdated: string = "function _.Y6(a,b,c)\nif not a then return nil end\nlocal d=_.R6(redis.call('HGET',a.runs_key,b))\nif d and d.state~=c then return d end\nreturn nil\nend\nfunction _.Z6(a,b,c)\nlocal d=_.Y6(a,b,c.state)\nif not d then return end\nd.state=c.state\nd.ended_at=c.ended_at\nif c.details then\nd.details=c.details\nelseif c.error and c.error~=''then\nd.details=(\nfunction(a,b)\nlocal c=string.sub(a,1,-2)\nreturn c..',\"error\":'..cjson.encode(b)..'}'\nend\n)(d.details,c.error)\nend\nredis.call('HSET',a.runs_key,b,_.Q6(d))\nend\n";

export const jobsRunsReadLatest: string = "function _.a7(a,b)\nlocal c=redis.call('ZRANGE',a.order_key,-b,-1)\nif#c==0 then return{},{}end\nreturn c,redis.call('HMGET',a.runs_key,unpack(c))\nend\n";

export const jobsRefuseLocalRecordSkip: string = "function _.d7(a,b)\nlocal c={\nstate='skipped:'..b,\nattempt=a.task.attempts,\nfence=0,\nstarted_at=_.f(),\nended_at=_.f(),\nscheduled_at=a.args.scheduled_at,\ndetails=a.args.details,\n}\n_.X6(a.job,a.args.call_id,c,a.args.keep_ms)\nend\nfunction _.e7(a,b)\nlocal c=math.max((\nfunction(a)\nlocal b,c=_.a7(a,(200))\nlocal d={}\nlocal e=0\nfor f=#b,1,-1 do\nlocal g=_.R6(c[f])\nif not g or not string.find(g.state,'^skipped')then break end\nlocal h=(\nfunction(a)\nreturn string.match(a,'^{\"occurrence\":\"(.-[^\\\\])\"')\nend\n)(g.details)or b[f]\nlocal i=g.state=='skipped:overlap'or g.state=='skipped:too-soon'\nif i and not d[h]then\nd[h]=true\ne=e+1\nend\nend\nreturn e\nend\n)(a.job)-1,0)\nreturn b+c*a.args.lock_at_most_ms\nend\nfunction _.g7(a,b)\nif a.args.final_if_running then _.d7(a,'running')end\nreturn{'running',_.f(),b}\nend\nfunction _.i7(a,b)\n_.d7(a,'too-soon')\nreturn{'soon',_.f(),_.e7(a,b)}\nend\nfunction _.l7(a)\n_.d7(a,'exhausted')\nreturn{'exhausted',_.f(),a.task.attempts,a.task.error or''}\nend\n";

export const jobsStartLocalTaskTtlMs: string = "function _.P7(a)\nreturn _.w7(a.keep_ms,a.lock_at_most_ms)\nend\nfunction _.S7(a)\nlocal b,c=a.task,a.job\nif b.state=='running'then\n_.Z6(c,_.U6(b),{state='abandoned',ended_at=_.f()})\n_.u7(b,{state='abandoned',ended_at=_.f(),error=''})\nb.error=''\nelseif b.attempts>0 then\n_.Z6(c,_.U6(b),{state=b.state,ended_at=b.ended_at,error=b.error})\nend\nend\n";

export const jobsStartLocalCredibleTime: string = "function _.O7(a)\nreturn a.scheduled_at and math.min(a.scheduled_at,_.f()+(3600000))\nend\nfunction _.Q7(a)\nreturn math.max(_.P7(a),a.job_keep_ms)\nend\nfunction _.T7(a,b)\nreturn a.schedule~=''and(a.schedule~=b.schedule or a.time_zone~=b.time_zone)\nend\nfunction _.Y7(a,b,c)\nlocal d,e=a.args,a.job\nlocal f=c.must_be_listed\nlocal __=(\nfunction(a,b,c,d)\nlocal e=_.f()\nlocal f=_.O7(a)\nlocal g={latest_run=_.U6(c)}\nlocal h=_.Q7(a)\nif a.schedule~=''then\ng.schedule=a.schedule\ng.time_zone=a.time_zone\nif a.missed_after_ms>0 then g.missed_after_ms=a.missed_after_ms end\ng.scheduled_until=e+h+(900000)\nh=math.max(h+(900000),(34560000000))\nend\nif _.T7(a,b)then g.scheduled_since=math.max(e,f or 0)end\nif a.lock=='job'then local __=(\nfunction(a,b,c)\nif c.fence<a.fence then return end\nb.fence=c.fence\nb.started_at=c.started_at\nlocal d,e=a.succeeded_at or 0,a.failed_at or 0\nif c.fence>a.fence and(a.started_at or 0)>math.max(d,e)then\nb.failed_at=a.started_at\nif d>e then b.error=''end\nend\nend\n)(b,g,c)end\nif d then g.listed_until=e+(1800000)end\nif f and f>(b.latest_time or 0)then g.latest_time=f end\n_.z6(b,g,h)\nend\n)(d,e,b,f)\nlocal g={\nstate='running',\nattempt=b.attempts,\nfence=b.fence,\nstarted_at=b.started_at,\nscheduled_at=d.scheduled_at,\ndetails=d.details,\n}\n_.X6(e,_.U6(b),g,_.Q7(d))\nreturn{\n'began',\n_.f(),\nb.attempts,\nb.previous_time or'',\n_.i(f),\nb.interrupted,\n}\nend\n";

export const jobsJobRecordSuccess: string = "function _.D6(a,b,c,d)\nif not a then return end\nlocal e={}\nif c>(a.succeeded_at or 0)then e.succeeded_at=c end\nlocal f=b.counts_for or c\nif f>(a.succeeded_until or 0)then e.succeeded_until=f end\nif next(e)then _.z6(a,e,d)end\nend\n";

export const jobsTaskRecordEnding: string = "function _.H7(a,b)\nlocal c=b.keep_ms\nlocal d={\nstate=b.state,\nattempts=b.attempts,\nfence=b.fence,\nround=b.round,\nended_at=b.ended_at,\nresult=b.result,\nresult_types=b.result_types,\nresult_stored=b.result_stored,\nerror=b.error,\n}\nif a.shared_attempt==b.attempts then d.shared_attempt=0 end\nif b.keep_ms==0 then\nc=(60000)\nd.state='idle'\nd.shared_attempt=b.attempts\nd.shared_types=b.result_types\nd.result_types=''\nd.interrupted=0\nd.error=''\nend\n_.v7(a,c)\n_.u7(a,d)\nend\n";

export const jobsOnceNotifyWaiters: string = "function _.M6(a)\nredis.pcall('PUBLISH',a,'ask')\nend\n";

export const jobsTaskJudgeEnding: string = "function _.G7(a,b)\nif _.y7(a,b)then\nif b.state=='succeeded'and a.fence==b.fence then return'ignored'end\nreturn'stale'\nend\nif _.y7(b,a)then\nif a.state=='succeeded'then return'stale'end\nreturn'new'\nend\nif a.state==b.state then return'repeated'end\nif a.state=='idle'and b.state=='succeeded'and _.D7(a)then\nreturn'repeated'\nend\nif a.state=='running'or b.state=='succeeded'then return'new'end\nreturn'ignored'\nend\n";

export const jobsTaskWithoutLatestAttempt: string = "function _.I7(a)\nlocal b=a.attempts-1\nif b==0 then return'idle',0 end\nreturn'failed',b\nend\n";

export const jobsTaskRecordWithdrawal: string = "function _.J7(a,b,c)\nlocal d,e=a.state or'idle',a.attempts\nif _.x7(b,a)then\nd,e=_.I7(a)\nelseif d=='running'then\nd='abandoned'\nend\n_.v6(a.key,('\\004\\001\\001\\045\\000\\006\\000\\187\\107\\222\\254\\155\\209\\022\\073'),c)\n_.u7(a,{state=d,attempts=e,fence=b.fence,round=b.round})\nend\n";

export const jobsHashDelete: string = "function _.m6(a,b,c)\nlocal d={}\nfor e,f in ipairs(b)do\nif c[f.name]then table.insert(d,f.stored_as)end\nend\nredis.call('HDEL',a,unpack(d))\nend\n";

export const jobsListingEncode: string = "function _.H6(a)\nreturn('=')..a\nend\n";

export const jobsListingDecode: string = "function _.I6(a)\nreturn string.sub(a,#('=')+1)\nend\n";
