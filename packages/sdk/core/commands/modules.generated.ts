// Made from scripts/**/*.lua by `npm run generate`. Do not edit.
export const locksClockMicros: string = "function _.d()\nif not _.b then\nlocal a=redis.call('TIME')\nlocal b,c=tonumber(a[1]),tonumber(a[2])\n_.b=b*1000000+c\nend\nreturn _.b\nend\nfunction _.e(a)\nreturn math.floor(a/1000)\nend\nfunction _.f()\nif not _.c then _.c=_.e(_.d())end\nreturn _.c\nend\n";

export const locksFormDigits: string = "function _.h(a)\nif a==0 then return'0'end\nreturn string.format('%.17g',a)\nend\n";

export const locksFormFlag: string = "function _.i(a)\nif a then return 1 end\nreturn 0\nend\n";

export const locksFormDecode: string = "function _.j(a,b)\nlocal c,d,e=string.find,string.sub,tonumber\nlocal f,g,h=a.fields,a.separator,#a.fields\nlocal i,j={},1\nfor k=1,h do\nlocal l=f[k]\nlocal m=k==h and#b+1 or c(b,g,j,true)\nif not m then return nil end\nlocal n=d(b,j,m-1)\nif l[2]==e then n=e(n)end\nif not n then return nil end\ni[l[1]]=n\nj=m+1\nend\nreturn i\nend\n";

export const locksFormEncode: string = "function _.k(a,b)\nlocal c={}\nfor d,e in ipairs(a.fields)do\nlocal f=e[1]\nlocal g=b[f]\nif type(g)=='number'then g=_.h(g)end\nc[d]=g\nend\nreturn table.concat(c,a.separator)\nend\n";

export const locksNewKeyLocalSETPLACEHOLDER: string = "_.m='- - 0 0 - 0 0 1 - - -'\n";

export const locksNewKeyLocalHASHPLACEHOLDER: string = "_.n='-'\n";

export const locksNewKeyLocalSETDUMP: string = "_.o='\\003\\001\\021'.._.m..'\\001\\048\\006\\000\\160\\154\\185\\101\\068\\161\\184\\213'\n";

export const locksNewKeyLocalHASHDUMP: string = "_.p='\\004\\001\\001'.._.n..'\\000\\006\\000\\187\\107\\222\\254\\155\\209\\022\\073'\n";

export const locksNewKeyLocalRestore: string = "function _.q(a,b,c)\nlocal d=redis.pcall('RESTORE',a,_.h(b),c)\nreturn not d.err\nend\n";

export const locksNewKeyZadd: string = "function _.r(a,b,...)\nlocal c=_.q(a,b,_.o)\nlocal d=redis.call('ZADD',a,...)\nif c then\nredis.call('ZREM',a,_.m)\nelse\nredis.call('PEXPIRE',a,_.h(b))\nend\nreturn d\nend\n";

export const locksNewKeyHset: string = "function _.s(a,b,...)\nlocal c=_.q(a,b,_.p)\nredis.call('HSET',a,...)\nif c then\nredis.call('HDEL',a,_.n)\nelse\nredis.call('PEXPIRE',a,_.h(b))\nend\nend\n";

export const locksRecentLocalTable: string = "_.u={EMPTY='-',MAX_LENGTH=16}\n";

export const locksRecentAdd: string = "function _.v(a,b)\nif a==_.u.EMPTY then return b end\nlocal c=b..','..a\nlocal d=0\nfor e=1,_.u.MAX_LENGTH do\nd=string.find(c,',',d+1,true)\nif not d then return c end\nend\nreturn string.sub(c,1,d-1)\nend\n";

export const locksRecentHas: string = "function _.w(a,b)\nif not string.find(a,b,1,true)then return false end\nreturn string.find(','..a..',',','..b..',',1,true)~=nil\nend\n";

export const locksLegacyLocalIsWholeSecond: string = "function _.y(a)\nreturn a%1000==0\nend\n";

export const locksLegacyDecodeCancelled: string = "function _.z(a,b)\na.has_cancelled_set=not _.y(b.cancelled_until)\nend\n";

export const locksLegacyEncodeCancelled: string = "function _.A(a,b)\nif a.has_cancelled_set and _.y(a.cancelled_until)then\nb.cancelled_until=a.cancelled_until+1\nend\nend\n";

export const locksLegacyIsCancelled: string = "function _.C(a,b)\nif not a.record.has_cancelled_set then return false end\nreturn redis.call('ZSCORE',a.keys.cancelled,b)~=false\nend\n";

export const locksLegacyLocalChooseShownClosedUntil: string = "function _.D(a)\nlocal b=a.closed_until\nfor c,d in ipairs(a.holders)do\nb=math.max(b,d.expires_at+d.lock_delay_ms)\nend\nreturn b\nend\nfunction _.E(a)\nif a.kind~='readwrite'or a.overflow_weight==0 then return 0 end\nlocal b=0\nfor c,d in ipairs(a.holders)do\nb=b+d.weight\nend\nreturn b\nend\nfunction _.F(a,b,c)\nc.shown_closed_until=_.D(a)\nc.padding=_.E(a)\nb.closed_until=c.shown_closed_until\nb.used=b.used+c.padding\nend\n";

export const locksLegacyLocalBreakHoldersInRecord: string = "function _.G(a)\nfor b,c in ipairs(a.holders)do\na.broken=_.v(a.broken,c.attempt)\nend\na.holders={}\nend\nfunction _.H(a,b,c)\na.overflow_weight=math.max(b.used-c.padding,0)\nif b.closed_until>c.shown_closed_until then\na.closed_until=b.closed_until\nelseif b.closed_until<c.shown_closed_until then\na.closed_until=b.closed_until\n_.G(a)\nend\nend\n";

export const locksLegacyIsLegacyWaiter: string = "function _.I(a,b)\nreturn a.kind~='mutex'and not b.capacity\nend\n";

export const locksExtraFieldsDecode: string = "function _.K(a,b)\nlocal function c(d)\nif b==''then return nil end\nlocal e,f,g=string.match(b,'^(.-)\\t'..d..' ([^\\t]*)(.*)$')\nif f then b=e..g end\nreturn f\nend\na.cancelled_waiters=c('cancelled_waiters')or _.u.EMPTY\nlocal d=tonumber(c('writing')or 0)\nfor e,f in ipairs(a.holders)do\nf.is_writing=f.fence==d\nend\nfor e,f in string.gmatch(c('renewed')or'','(%d+):(%d+)')do\nfor g,h in ipairs(a.holders)do\nif h.fence==tonumber(e)then h.renewed_at=tonumber(f)end\nend\nend\na.unknown_fields=b\nend\n";

export const locksExtraFieldsEncode: string = "function _.L(a)\nlocal b,c=a.unknown_fields,''\nif a.cancelled_waiters~=_.u.EMPTY then\nb=b..'\\tcancelled_waiters '..a.cancelled_waiters\nend\nfor d,e in ipairs(a.holders)do\nif e.is_writing then b=b..'\\twriting '.._.h(e.fence)end\nif e.renewed_at then\nc=c..' '.._.h(e.fence)..':'.._.h(e.renewed_at)\nend\nend\nif c==''then return b end\nreturn b..'\\trenewed'..c\nend\n";

export const locksSharedFieldLocalVERSION: string = "_.P='2'\n_.Q='\\31'\n";

export const locksSharedFieldLocalEMPTYHEADER: string = "_.R='2,0,0,0,0,0,-'\n";

export const locksSharedFieldLocalHEADER: string = "_.S={\nseparator=',',\nfields={\n{'version',tostring},\n{'shown_closed_until',tonumber},\n{'closed_until',tonumber},\n{'resized_at',tonumber},\n{'padding',tonumber},\n{'has_overflow',tonumber},\n{'hidden_list',tostring},\n},\n}\n_.T={\nseparator=',',\nfields={\n{'attempt',tostring},\n{'expires_at',tonumber},\n{'fence',tonumber},\n{'owner',tostring},\n{'weight',tonumber},\n{'mode',tostring},\n{'lock_delay_ms',tonumber},\n{'metadata',tostring},\n},\n}\n";

export const locksSharedFieldLocalDecodeSet: string = "function _.U(a)\nlocal b={}\nif a=='-'then return b end\nfor c in string.gmatch(a,'[^,]+')do\nb[c]=true\nend\nreturn b\nend\n";

export const locksSharedFieldLocalEncodeSet: string = "function _.V(a)\nlocal b={}\nfor c in pairs(a)do\ntable.insert(b,c)\nend\nif#b==0 then return'-'end\ntable.sort(b)\nreturn table.concat(b,',')\nend\n";

export const locksSharedFieldDecode: string = "function _.W(a)\nif a=='-'then a=_.R end\nlocal b={}\nfor c in string.gmatch(a,'[^'.._.Q..']+')do\ntable.insert(b,c)\nend\nlocal c=_.j(_.S,b[1]or'')\nif not c or c.version~=_.P then return nil end\nc.hidden=_.U(c.hidden_list)\nc.holders={}\nfor d=2,#b do\ntable.insert(c.holders,_.j(_.T,b[d]))\nend\nreturn c\nend\n";

export const locksSharedFieldEncode: string = "function _.X(a)\na.version=_.P\na.hidden_list=_.V(a.hidden)\nlocal b={_.k(_.S,a)}\nfor c,d in ipairs(a.holders)do\ntable.insert(b,_.k(_.T,d))\nend\nreturn table.concat(b,_.Q)\nend\n";

export const locksWaiterLocalENTRY: string = "_.Z={\nseparator=' ',\nfields={\n{'attempt',tostring},\n{'owner',tostring},\n{'ttl_ms',tonumber},\n{'weight',tonumber},\n{'mode',tostring},\n{'lock_delay_ms',tonumber},\n{'claim_ms',tonumber},\n{'max_queue_ms',tonumber},\n{'channel',tostring},\n{'tag',tostring},\n{'metadata',tostring},\n},\n}\nfunction _.a1(a,b)\nlocal c=_.j(_.Z,a)\nif not c then return nil end\nlocal d,e,f=string.match(c.tag,'^([^~]*)~?(%d*)(.*)$')\nc.entry=a\nc.ticket=b\nc.nonce=d\nc.capacity=tonumber(e)\nc.counts_subscribers=f~='!'\nif c.channel=='-'then c.channel=nil end\nreturn c\nend\n";

export const locksWaiterIsSameClient: string = "function _.d1(a,b)\nif a.channel then return a.channel==b.channel end\nreturn a.entry==b.entry\nend\n";

export const locksRecordLocalSTORED: string = "_.f1={\nseparator=' ',\nfields={\n{'kind',tostring},\n{'capacity',tonumber},\n{'used',tonumber},\n{'fence',tonumber},\n{'oldest_fence',tonumber},\n{'time',tonumber},\n{'owner',tostring},\n{'attempt',tostring},\n{'lock_delay_ms',tonumber},\n{'details',tostring},\n{'released',tostring},\n{'broken',tostring},\n{'cancelled_until',tonumber},\n{'closed_until',tonumber},\n{'keys_until',tonumber},\n{'waiters_behind',tonumber},\n{'last_ticket',tonumber},\n{'first',tostring},\n},\n}\n_.g1={separator=' ',fields={{'ticket',tonumber},{'entry',tostring}}}\n_.h1={\n'kind',\n'capacity',\n'fence',\n'oldest_fence',\n'released',\n'broken',\n'cancelled_until',\n'closed_until',\n'keys_until',\n'waiters_behind',\n'last_ticket',\n}\nfunction _.i1(a,b)\nfor c,d in ipairs(_.h1)do\nb[d]=a[d]\nend\nreturn b\nend\nfunction _.j1(a)\nreturn a.kind~='mutex'and a.kind~='unused'\nend\n";

export const locksRecordLocalDecodeMutex: string = "function _.k1(a,b)\nif b.attempt=='-'then return end\na.holders[1]={\nattempt=b.attempt,\nowner=b.owner,\nfence=b.fence,\nexpires_at=b.time,\nweight=1,\nmode='exclusive',\nlock_delay_ms=b.lock_delay_ms,\nmetadata=b.details,\n}\nend\n";

export const locksRecordLocalEncodeMutex: string = "function _.l1(a,b)\nlocal c=a.holders[1]\nif not c then return end\nb.used=1\nb.attempt=c.attempt\nb.owner=c.owner\nb.time=c.expires_at\nb.lock_delay_ms=c.lock_delay_ms\nb.details=c.metadata\nend\n";

export const locksRecordLocalDecodeShared: string = "function _.m1(a,b,c)\na.holders=c.holders\na.closed_until=c.closed_until\na.resized_at=c.resized_at\n_.H(a,b,c)\nif a.overflow_weight>0 then a.hidden=c.hidden end\nend\n";

export const locksRecordLocalEncodeShared: string = "function _.n1(a,b)\nlocal c={\nholders=a.holders,\nclosed_until=a.closed_until,\nresized_at=a.resized_at,\nhas_overflow=_.i(a.overflow_weight>0),\nhidden=a.hidden,\n}\nb.used=a.overflow_weight\n_.F(a,b,c)\nb.details=_.X(c)\nend\n";

export const locksRecordDecode: string = "function _.o1(a)\nif string.find(a,'^v%d')then return nil,'newer'end\nlocal b=string.find(a,'\\t',1,true)or#a+1\nlocal c=_.j(_.f1,string.sub(a,1,b-1))\nif not c or not string.find(c.kind,'^%l+$')then return nil,'foreign'end\nlocal d={holders={},overflow_weight=0,hidden={},resized_at=0,roll_call_since=0}\n_.i1(c,d)\nif _.j1(d)then\nlocal e=_.W(c.details)\nif not e then return nil,'newer'end\n_.m1(d,c,e)\nelse\n_.k1(d,c)\nend\nlocal e=_.j(_.g1,c.first)\nif e then d.first=_.a1(e.entry,e.ticket)end\nlocal f=c.attempt~='-'\nif d.first and not f then d.roll_call_since=c.time end\n_.z(d,c)\n_.K(d,string.sub(a,b))\nreturn d\nend\n";

export const locksRecordEncode: string = "function _.p1(a)\nlocal b={used=0,owner='-',attempt='-',lock_delay_ms=0,details='-',first='-'}\n_.i1(a,b)\nb.time=a.roll_call_since\nif _.j1(a)then\n_.n1(a,b)\nelse\n_.l1(a,b)\nend\nif a.first then b.first=_.k(_.g1,a.first)end\n_.A(a,b)\nreturn _.k(_.f1,b).._.L(a)\nend\n";

export const locksRecordBlankText: string = "function _.q1(a,b)\nreturn a..' '..b..' 0 0 0 0 - - 0 - - - 0 0 0 0 0 -'\nend\n";

export const locksLockLocalKEYSPERNAME: string = "_.w1=5\n";

export const locksLockLocalCountNames: string = "function _.x1()\nlocal a=0\nfor b=1,#KEYS,_.w1 do\nif KEYS[b+_.w1-1]~=KEYS[b]..':gone'then break end\na=a+1\nend\nreturn a\nend\n_.y1=_.x1()\nfunction _.z1()\nreturn _.y1\nend\n";

export const locksLockKeys: string = "function _.A1(a)\nlocal b=_.w1*(a-1)\nreturn{\nindex=a,\nrecord=KEYS[b+1],\nqueue=KEYS[b+2],\nholders=KEYS[b+3],\nexpiries=KEYS[b+4],\ncancelled=KEYS[b+5],\n}\nend\n";

export const locksLockLocalNotALock: string = "function _.B1(a)\nreturn{'kind','',0,a.index}\nend\n";

export const locksLockLocalNextChange: string = "function _.C1(a)\nlocal b\nfor c,d in ipairs(a.holders)do\nif not b or d.expires_at<b then b=d.expires_at end\nend\nreturn math.max(b or 0,a.closed_until)\nend\nfunction _.D1(a)\nreturn{\nfirst=a.first,\nnext_change=_.C1(a),\noverflow_weight=a.overflow_weight,\nroll_call_since=a.roll_call_since,\n}\nend\n";

export const locksLockLocalCollectAttempts: string = "function _.E1(a)\nlocal b={}\nfor c,d in ipairs(a)do\nb[d.attempt]=true\nend\nreturn b\nend\nfunction _.F1(a,b)\nlocal c,d=_.o1(b)\nif d=='newer'then return nil,{'newer',a.index}end\nif not c then return nil,_.B1(a)end\nreturn{\nkeys=a,\nrecord=c,\nsaved_text=b,\nsaved_attempts=_.E1(c.holders),\noutlook_before=_.D1(c),\nis_new=false,\nwas_unused=false,\ncaller=nil,\ncaller_position=nil,\nis_unfinished=false,\nhas_new_leftovers=false,\nhas_skipped=false,\nentry_to_delete=nil,\nis_overflow_cleared=false,\nobsolete_holders={},\nmessages={},\n}\nend\n";

export const locksLockPeek: string = "function _.H1()\nif _.G1==nil then _.G1=redis.pcall('GET',KEYS[1])end\nreturn _.G1\nend\n";

export const locksLockLocalReadText: string = "function _.J1(a)\nif a.index>1 then return redis.pcall('GET',a.record)end\nlocal b=_.H1()\n_.G1=nil\nreturn b\nend\nfunction _.K1(a,b,c)\nlocal d=_.J1(a)\nif type(d)=='table'then return nil,_.B1(a)end\nlocal e,f=_.F1(a,d or _.q1(b or'unused',c or 1))\nif not e then return nil,f end\ne.is_new=not d\ne.was_unused=e.is_new or e.record.kind=='unused'\nif b and e.was_unused then\ne.record.kind=b\ne.record.capacity=c\nend\nreturn e\nend\n";

export const locksLockMismatch: string = "function _.L1(a)\nreturn{'kind',a.record.kind,a.record.capacity,a.keys.index}\nend\n";

export const locksLockReadAs: string = "function _.M1(a,b,c)\nlocal d,e=_.K1(a,b,c)\nif d and d.record.kind~=b then return nil,_.L1(d)end\nreturn d,e\nend\n";

export const locksLockIsCaller: string = "function _.O1(a,b)\nreturn a.caller~=nil and a.caller.entry==b.entry\nend\n";

export const locksAttemptsLocalCancellationKey: string = "function _.R1(a,b)\nreturn a.keys.cancelled..':'..b\nend\nfunction _.S1(a)\nreturn a.cancelled_until>_.f()\nend\n";

export const locksAttemptsIsCancelled: string = "function _.W1(a,b)\nif not _.S1(a.record)then return false end\nreturn redis.call('EXISTS',_.R1(a,b))==1 or _.C(a,b)\nend\n";

export const locksAttemptsLocalHadLease: string = "function _.X1(a,b)\nreturn _.w(a.released,b)or _.w(a.broken,b)\nend\nfunction _.Y1(a,b)\nreturn _.X1(a.record,b)or _.W1(a,b)\nend\n";

export const locksAttemptsLocalIsCancelledWaiter: string = "function _.Z1(a,b)\nif not _.S1(a.record)then return false end\nfor c,d in string.gmatch(a.record.cancelled_waiters,'(%d+):([^,]+)')do\nif d==b and tonumber(c)>_.f()then return true end\nend\nreturn _.C(a,b)\nend\nfunction _.a2(a,b)\nif _.O1(a,b)then return _.Y1(a,b.attempt)end\nreturn _.X1(a.record,b.attempt)or _.Z1(a,b.attempt)\nend\n";

export const locksNotificationsLocalOPENINGMS: string = "_.c2=500\n";

export const locksNotificationsLocalIsMuted: string = "_.d2=false\nfunction _.e2(a,b)\nlocal c=redis.pcall('PUBLISH',a,b)\nif type(c)=='number'then return c>0 end\n_.d2=true\nreturn true\nend\n";

export const locksNotificationsLocalPollMessage: string = "function _.g2(a,b)\nreturn'first '..a.nonce..' '.._.h(b)\nend\nfunction _.h2(a,b)\nif not a.channel then return true end\nreturn _.e2(a.channel,_.g2(a,b))\nend\n";

export const locksNotificationsTellDeputyToPoll: string = "function _.i2(a,b)\nif not a.channel then return true end\nreturn _.e2(a.channel,_.g2(a,b)..' deputy')\nend\n";

export const locksNotificationsExpectsSubscriber: string = "function _.j2(a)\nif not a.channel or not a.counts_subscribers then return false end\nlocal b=_.f()-_.e(a.ticket)\nreturn b>=math.min(_.c2,a.claim_ms/2)\nend\n";

export const locksNotificationsLocalPostpone: string = "function _.k2(a,b,c)\nif b.channel then table.insert(a.messages,{channel=b.channel,text=c})end\nend\nfunction _.l2(a,b)\n_.k2(a,b,_.g2(b,0))\nend\nfunction _.m2(a,b,c,d)\nlocal e={_.h(c),_.h(_.f()),_.h(d)}\n_.k2(a,b,'granted '..b.nonce..' '..table.concat(e,' '))\nend\n";

export const locksNotificationsPublishPostponed: string = "function _.n2(a)\nfor b,c in ipairs(a.messages)do\n_.e2(c.channel,c.text)\nend\na.messages={}\nend\n";

export const locksLifetimesLocalMEMORYMS: string = "_.p2=60000\n";

export const locksLifetimesLocalQUEUEMS: string = "_.q2=120000\n_.r2=60000\nfunction _.s2(a)\nlocal b=math.ceil(a.fence/1000)\nlocal c=math.max(_.f(),a.closed_until,b)\nfor d,e in ipairs(a.holders)do\nc=math.max(c,e.expires_at+e.lock_delay_ms)\nend\nlocal d=math.max(c+_.p2,a.cancelled_until)\nif a.first then return math.max(d,_.f()+_.q2)end\nreturn d\nend\nfunction _.t2(a)\nlocal b={}\nif a.record.waiters_behind>0 then table.insert(b,a.keys.queue)end\nif a.record.overflow_weight>0 then\ntable.insert(b,a.keys.holders)\ntable.insert(b,a.keys.expiries)\nend\nreturn b\nend\nfunction _.u2(a)\nlocal b=a.record\nlocal c=_.s2(b)\nif c>b.keys_until then\nb.keys_until=c+_.r2\nfor d,e in ipairs(_.t2(a))do\nredis.call('PEXPIRE',e,_.h(b.keys_until-_.f()))\nend\nend\nreturn b.keys_until-_.f()\nend\n";

export const locksLifetimesRenew: string = "function _.v2(a)\nif#_.t2(a)>0 then return _.u2(a)end\na.record.keys_until=0\nreturn _.s2(a.record)-_.f()\nend\n";

export const locksQueueLocalSKIPPEDMS: string = "_.y2=3600000\n";

export const locksQueueLocalBehindFirst: string = "function _.z2(a)\nreturn'('.._.h(a.first.ticket)\nend\n";

export const locksQueueAdd: string = "function _.A2(a,...)\nlocal b=a.record.waiters_behind>0 and a.record.keys_until>_.f()\nif b then return redis.call('ZADD',a.keys.queue,...)end\nreturn _.r(a.keys.queue,_.u2(a),...)\nend\nfunction _.B2(a,b)\nlocal c=redis.call('ZSCORE',a.keys.queue,b.entry)\nif not c then return nil end\nreturn tonumber(c)\nend\nfunction _.C2(a,b)\nreturn b~=nil and a.first~=nil and b>a.first.ticket\nend\n";

export const locksQueueReadBehind: string = "function _.F2(a,b,c)\nif a.record.waiters_behind==0 then return{}end\nlocal d,e=a.keys.queue,_.z2(a.record)\nlocal f=redis.call('ZRANGEBYSCORE',d,e,'+inf','WITHSCORES','LIMIT',b,c)\nlocal g={}\nfor h=1,#f,2 do\nlocal i,j=f[h],tonumber(f[h+1])\nif i~=a.entry_to_delete then table.insert(g,_.a1(i,j))end\nend\nreturn g\nend\n";

export const locksQueueReadLast: string = "function _.G2(a,b)\nlocal c={}\nfor d,e in ipairs(redis.call('ZREVRANGE',a.keys.queue,0,b-1))do\ntable.insert(c,_.a1(e))\nend\nreturn c\nend\n";

export const locksQueueSetFirst: string = "function _.H2(a,b)\na.first=b\nif not b then\na.roll_call_since=0\na.cancelled_waiters=_.u.EMPTY\nreturn\nend\na.last_ticket=math.max(a.last_ticket,math.floor(b.ticket))\nif a.roll_call_since>0 and b.channel then a.roll_call_since=_.f()end\nend\nfunction _.I2(a)\nlocal b=a.record\nlocal c=_.F2(a,0,3)\nif b.waiters_behind>0 then a.has_new_leftovers=true end\nif#c>1 then\nb.waiters_behind=math.max(b.waiters_behind-1,1)\nelse\nb.waiters_behind=0\nend\n_.H2(b,c[1])\nend\n";

export const locksQueueSkip: string = "function _.K2(a,b)\nlocal c=a.record\nlocal d={}\nfor e,f in ipairs(b)do\ntable.insert(d,_.h(-math.floor(f.ticket)))\ntable.insert(d,f.entry)\nend\n_.A2(a,unpack(d))\nlocal e=#b-1\nif c.waiters_behind>0 then\nc.waiters_behind=math.max(c.waiters_behind-e,1)\nend\n_.I2(a)\na.has_skipped=true\nend\n";

export const locksQueueDeleteLeftovers: string = "function _.L2(a,b)\nredis.call('ZREMRANGEBYSCORE',a.keys.queue,0,_.h(b))\nend\nfunction _.M2(a)\nreturn math.floor(a/1000000)\nend\nfunction _.N2(a)\nlocal b=a.record\nif b.waiters_behind==0 then\n_.L2(a,b.last_ticket)\nelseif _.M2(b.first.ticket)~=_.M2(a.outlook_before.first.ticket)then\n_.L2(a,b.first.ticket)\nend\nend\nfunction _.O2(a)\nlocal b=a.keys.queue\nif a.entry_to_delete then redis.call('ZREM',b,a.entry_to_delete)end\nif a.has_new_leftovers then _.N2(a)end\nif a.has_skipped then\nlocal c=(_.f()-_.y2)*1000\nredis.call('ZREMRANGEBYSCORE',b,_.h(-c),'(0')\nend\nend\n";

export const locksLimitsLocalTable: string = "_.P2={\nexpiries=250,\npromotions=12,\nreads=200,\nprobes=24,\n}\n";

export const locksLimitsDivide: string = "function _.Q2(a)\nfor b,c in ipairs({'expiries','promotions','reads','probes'})do\n_.P2[c]=math.max(math.ceil(_.P2[c]/a),2)\nend\nend\n";

export const locksOverflowLocalMAXINRECORD: string = "_.S2=8\n_.T2=4\n_.U2=16\n";

export const locksOverflowLocalENTRY: string = "_.V2={\nseparator=' ',\nfields={\n{'expires_at',tonumber},\n{'fence',tonumber},\n{'owner',tostring},\n{'weight',tonumber},\n{'mode',tostring},\n{'lock_delay_ms',tonumber},\n{'metadata',tostring},\n},\n}\nfunction _.W2(a,b)\nlocal c=_.j(_.V2,b)\nc.attempt=a\nreturn c\nend\nfunction _.X2(a,b)\nfor c,d in ipairs(a.holders)do\nif d.attempt==b then return true end\nend\nreturn a.overflow_weight==0 or a.hidden[b]==true\nend\n";

export const locksOverflowFind: string = "function _.Y2(a,b)\nif _.X2(a.record,b)then return nil end\nlocal c=redis.call('HGET',a.keys.holders,b)\nif not c then return nil end\nreturn _.W2(b,c)\nend\n";

export const locksOverflowRead: string = "function _.Z2(a,b,c,d)\nif a.record.overflow_weight==0 then return{},false end\nlocal e=redis.call('ZRANGEBYSCORE',a.keys.expiries,'-inf',b,'LIMIT',c,d)\nif#e==0 then return{},false end\nlocal f=redis.call('HMGET',a.keys.holders,unpack(e))\nlocal g={}\nfor h,i in ipairs(e)do\nif f[h]and not _.X2(a.record,i)then\ntable.insert(g,_.W2(i,f[h]))\nelse\na.obsolete_holders[i]=true\nend\nend\nreturn g,#e==d\nend\n";

export const locksOverflowNextExpiry: string = "function _.a3(a,b)\nif a.record.overflow_weight==0 then return nil end\nlocal c=a.keys.expiries\nlocal d=redis.call('ZRANGEBYSCORE',c,_.h(b),'+inf','WITHSCORES','LIMIT',0,1)\nif#d==0 then return nil end\nreturn tonumber(d[2])\nend\n";

export const locksOverflowClear: string = "function _.b3(a)\nif a.record.overflow_weight==0 then return end\na.record.overflow_weight=0\na.record.hidden={}\na.is_overflow_cleared=true\nend\n";

export const locksOverflowFindExpired: string = "function _.c3(a)\nlocal b=_.a3(a,0)\nif not b then\n_.b3(a)\nreturn{},false\nend\nif b>_.f()then return{},false end\nreturn _.Z2(a,_.h(_.f()),0,_.P2.expiries)\nend\n";

export const locksOverflowHide: string = "function _.d3(a,b)\nif a.record.overflow_weight>0 then a.record.hidden[b]=true end\nend\n";

export const locksOverflowRemove: string = "function _.e3(a,b)\nlocal c=a.record\nlocal d=b.weight>=c.overflow_weight\nif d then return _.b3(a)end\nc.overflow_weight=c.overflow_weight-b.weight\nc.hidden[b.attempt]=true\na.obsolete_holders[b.attempt]=true\nend\n";

export const locksOverflowLocalDeleteEntries: string = "function _.f3(a,b)\nredis.call('HDEL',a.keys.holders,unpack(b))\nredis.call('ZREM',a.keys.expiries,unpack(b))\nend\nfunction _.g3(a)\nlocal b={}\nfor c in pairs(a.record.hidden)do\nif not a.obsolete_holders[c]then table.insert(b,c)end\nend\nif#b<=_.U2 then return end\n_.f3(a,b)\nfor c,d in ipairs(b)do\na.record.hidden[d]=nil\nend\nend\nfunction _.h3(a,b)\nlocal c=a.keys\nlocal d,e={},{}\nfor f=1,b do\nlocal g=a.record.holders[f]\ntable.insert(d,g.attempt)\ntable.insert(d,_.k(_.V2,g))\ntable.insert(e,_.h(g.expires_at))\ntable.insert(e,g.attempt)\nend\nlocal f=_.u2(a)\nif a.record.overflow_weight>0 then\nredis.call('HSET',c.holders,unpack(d))\nredis.call('ZADD',c.expiries,unpack(e))\nelse\nredis.call('DEL',c.holders,c.expiries)\n_.s(c.holders,f,unpack(d))\n_.r(c.expiries,f,unpack(e))\nend\nend\nfunction _.i3(a)\nlocal b=a.record.holders\nlocal c=#b-_.T2\nfor d=1,c do\nif not a.saved_attempts[b[d].attempt]then return d-1 end\nend\nreturn c\nend\nfunction _.j3(a)\nlocal b=a.record\nif#b.holders<=_.S2 then return end\nif a.is_overflow_cleared then return end\nlocal c=_.i3(a)\nif c==0 then return end\n_.h3(a,c)\nfor d=1,c do\nlocal e=table.remove(b.holders,1)\nb.overflow_weight=b.overflow_weight+e.weight\nb.hidden[e.attempt]=nil\na.obsolete_holders[e.attempt]=nil\nend\nend\nfunction _.k3(a)\nlocal b={}\nfor c in pairs(a.obsolete_holders)do\ntable.insert(b,c)\nend\nif a.is_overflow_cleared then\nredis.call('DEL',a.keys.holders,a.keys.expiries)\nelseif#b>0 then\n_.f3(a,b)\nend\na.is_overflow_cleared=false\na.obsolete_holders={}\nend\nfunction _.m3(a,...)\nlocal b=_.p1(a.record)\nif b~=a.saved_text then redis.call('SET',a.keys.record,b,...)end\na.saved_text=b\nend\nfunction _.n3(a)\n_.g3(a)\n_.j3(a)\nlocal b=_.v2(a)\n_.m3(a,'PX',_.h(b))\n_.k3(a)\nend\n";

export const locksHoldersLocalIndexInRecord: string = "function _.q3(a,b)\nfor c,d in ipairs(a.holders)do\nif d.attempt==b then return c end\nend\nreturn nil\nend\n";

export const locksHoldersFind: string = "function _.r3(a,b)\nlocal c=_.q3(a.record,b)\nif c then return a.record.holders[c]end\nreturn _.Y2(a,b)\nend\n";

export const locksHoldersUsedWeight: string = "function _.t3(a)\nlocal b=a.overflow_weight\nfor c,d in ipairs(a.holders)do\nb=b+d.weight\nend\nreturn b\nend\n";

export const locksHoldersCapacityFor: string = "function _.u3(a,b)\nlocal c=b.capacity or a.capacity\nif a.resized_at==0 then return c end\nlocal d=b.ticket~=nil and _.e(b.ticket)<=a.resized_at\nif d then return a.capacity end\nreturn math.min(c,a.capacity)\nend\n";

export const locksHoldersIsClosed: string = "function _.v3(a)\nreturn a.closed_until>_.f()\nend\n";

export const locksHoldersHasRoom: string = "function _.w3(a,b)\nif _.v3(a)then return false end\nreturn _.t3(a)+b.weight<=_.u3(a,b)\nend\n";

export const locksHoldersNextFence: string = "function _.x3(a)\nreturn math.max(a.fence+1,_.d())\nend\n";

export const locksHoldersGrant: string = "function _.y3(a,b,c,d)\nlocal e=a.record\nlocal f={\nattempt=b.attempt,\nowner=b.owner,\nfence=d,\nexpires_at=_.f()+c,\nweight=b.weight,\nmode=b.mode,\nlock_delay_ms=b.lock_delay_ms,\nmetadata=b.metadata,\n}\ntable.insert(e.holders,f)\ne.fence=d\nif e.oldest_fence==0 then e.oldest_fence=d end\nreturn f\nend\n";

export const locksHoldersMoveToRecord: string = "function _.z3(a,b)\nif _.q3(a.record,b.attempt)then return end\n_.e3(a,b)\ntable.insert(a.record.holders,b)\nend\n";

export const locksHoldersExtend: string = "function _.A3(a,b,c)\nif b.expires_at>=_.f()+c then return end\n_.z3(a,b)\nb.expires_at=_.f()+c\nend\n";

export const locksHoldersRaiseFence: string = "function _.B3(a,b,c)\nif b.fence>=c then return end\n_.z3(a,b)\nb.fence=c\na.record.fence=math.max(a.record.fence,c)\nend\n";

export const locksHoldersRemove: string = "function _.C3(a,b)\nlocal c=_.q3(a.record,b.attempt)\nif c then\ntable.remove(a.record.holders,c)\n_.d3(a,b.attempt)\nelse\n_.e3(a,b)\nend\nend\n";

export const locksHoldersBreakLease: string = "function _.E3(a,b)\n_.C3(a,b)\na.record.broken=_.v(a.record.broken,b.attempt)\nend\n";

export const locksHoldersExpire: string = "function _.G3(a)\nlocal b=a.record\nlocal c,d=_.c3(a)\nif d then a.is_unfinished=true end\nfor e,f in ipairs(b.holders)do\nif f.expires_at<=_.f()then table.insert(c,f)end\nend\nfor e,f in ipairs(c)do\n_.E3(a,f)\nif f.lock_delay_ms>0 then\nb.closed_until=math.max(b.closed_until,f.expires_at+f.lock_delay_ms)\nif d then b.closed_until=math.max(b.closed_until,_.f()+1)end\nend\nend\nreturn c\nend\n";

export const locksHoldersFreeIn: string = "function _.H3(a)\nlocal b,c=a.record,_.f()\nif a.is_unfinished or b.roll_call_since>0 then return 0 end\nif _.v3(b)then return b.closed_until-c end\nlocal d=_.a3(a,c+1)\nfor e,f in ipairs(b.holders)do\nif not d or f.expires_at<d then d=f.expires_at end\nend\nif not d then return 0 end\nreturn math.max(d-c,0)\nend\nfunction _.I3(a)\nreturn math.max(_.f()-_.e(a.fence),0)\nend\n";

export const locksRollCallLocalANSWERSHARE: string = "_.K3=3/4\n";

export const locksRollCallLocalWasUnconfirmed: string = "function _.L3(a,b)\nreturn a.expires_at-_.e(a.fence)<=b\nend\nfunction _.M3(a,b)\nlocal c=a.first\nif not c then return end\nlocal d=_.L3(b,c.claim_ms)\nlocal e=c.channel==nil\nif d and e then\na.roll_call_since=math.max(a.roll_call_since,b.expires_at)\nelseif d or e then\nif a.roll_call_since==0 then a.roll_call_since=_.f()end\nend\nend\n";

export const locksRollCallRemainingMs: string = "function _.N3(a)\nlocal b=a.roll_call_since+math.ceil(a.first.claim_ms*_.K3)\nreturn math.max(b-_.f(),0)\nend\n";

export const locksRollCallIsPresent: string = "function _.O3(a,b)\nreturn a.caller~=nil and _.d1(a.caller,b)\nend\nfunction _.P3(a,b,c)\nif not _.j2(c)then return false end\nif b.silent_channels[c.channel]then return true end\nif b.probes==_.P2.probes then\na.is_unfinished=true\nreturn false\nend\nb.probes=b.probes+1\nlocal d=_.h2(c,0)\nif d then return false end\nb.silent_channels[c.channel]=true\nreturn true\nend\nfunction _.Q3(a,b,c)\nif _.O3(a,c)then return false end\nif b.is_overdue then\nif _.d1(a.record.first,c)then return true end\nif not c.channel then return b.is_caller_queued end\nend\nreturn _.P3(a,b,c)\nend\nfunction _.R3(a)\nlocal b=a.record\nlocal c={\nis_overdue=_.N3(b)==0,\nis_caller_queued=false,\nsilent_channels={},\nprobes=0,\n}\nif not _.Q3(a,c,b.first)then return{}end\nif c.is_overdue and a.caller then\nc.is_caller_queued=_.C2(b,_.B2(a,a.caller))\nend\nlocal d={b.first}\nfor e,f in ipairs(_.F2(a,0,_.P2.reads))do\nif not _.Q3(a,c,f)then return d end\ntable.insert(d,f)\nend\nif#d>_.P2.reads then a.is_unfinished=true end\nreturn d\nend\nfunction _.S3(a,b,c)\nlocal d=not a.is_unfinished\nif d then return true end\nif _.d1(b,c)then return false end\nreturn c.channel~=nil\nend\nfunction _.T3(a)\nlocal b=a.record\nlocal c=b.roll_call_since\nlocal d=_.R3(a)\nif#d==0 then return false end\n_.K2(a,d)\nif not b.first then return true end\nif _.S3(a,d[1],b.first)then\nb.roll_call_since=_.f()\nelse\nb.roll_call_since=c\nend\nreturn true\nend\n";

export const locksWatchersLocalMAXGUESSES: string = "_.V3=4\n_.W3=1/4\nfunction _.X3(a)\nlocal b,c=a.outlook_before,_.D1(a.record)\nreturn c.first~=b.first\nor c.next_change~=b.next_change\nor c.overflow_weight~=b.overflow_weight\nor c.roll_call_since~=b.roll_call_since\nend\nfunction _.Y3(a)\nif not a.caller_position then return false end\nlocal b=a.caller.claim_ms\nlocal c=_.I3(a.record)>b*_.W3\nreturn c and _.H3(a)<=b\nend\n_.Z3=10\nfunction _.a4(a)\nlocal b,c=a.record.first,a.caller_position\nif not c or c<=_.Z3 then return false end\nif not b.channel or not a.caller.channel then return false end\nif _.d1(b,a.caller)then return false end\nlocal d=c-2\nlocal e=d-1\nlocal f=_.F2(a,e,1)[1]\nif not f or not _.d1(b,f)then return false end\nfor g,h in ipairs(_.F2(a,0,math.min(d,_.P2.reads)))do\nif not _.d1(b,h)then return false end\nend\nreturn true\nend\nfunction _.b4(a)\nif a.record.roll_call_since>0 and not a.is_unfinished then\nreturn _.N3(a.record)\nend\nreturn _.H3(a)\nend\nfunction _.c4(a,b,c,d)\nlocal e={}\nif a.record.first.channel then e[a.record.first.channel]=true end\nlocal f=0\nfor g,h in ipairs(b)do\nif f==d then return false end\nif not h.channel then return true end\nif not e[h.channel]then\nif _.i2(h,c)then return true end\ne[h.channel]=true\nf=f+1\nend\nend\nreturn false\nend\nfunction _.d4(a)\nif a.record.waiters_behind==0 then return end\nlocal b=_.b4(a)\nif a.caller_position and _.i2(a.caller,b)then return end\nlocal c=_.P2.probes\nif not a.record.first.counts_subscribers then c=_.V3 end\nlocal d=_.F2(a,0,_.P2.reads)\nlocal e=_.c4(a,d,b,c)\nlocal f=a.record.waiters_behind<=c\nif e or f then return end\n_.c4(a,_.G2(a,_.V3),b,_.V3)\nend\nfunction _.e4(a)\nlocal b=a.record\nif not b.first then return end\nif _.O1(a,b.first)then return end\nif a.is_unfinished or _.X3(a)or _.Y3(a)then\nlocal c=_.h2(b.first,_.H3(a))\nlocal d=not c or b.roll_call_since>0\nif d then return _.d4(a)end\nend\nif _.a4(a)then\n_.i2(a.caller,_.b4(a))\nend\nend\nfunction _.g4(a)\n_.n3(a)\n_.O2(a)\n_.n2(a)\n_.e4(a)\nend\n";

export const locksHandoverLocalHasTimedOut: string = "function _.i4(a,b)\nif b.max_queue_ms==0 or _.O1(a,b)then return false end\nlocal c=b.ticket/1000\nreturn c+b.max_queue_ms<_.f()\nend\nfunction _.j4(a,b)\nif b.weight>_.u3(a.record,b)then return false end\nif _.I(a.record,b)then return false end\nreturn not _.r3(a,b.attempt)and not _.a2(a,b)\nend\nfunction _.k4(a,b)\nlocal c=math.min(b.ttl_ms,b.claim_ms)\nlocal d=_.x3(a.record)\na.record.roll_call_since=0\n_.I2(a)\n_.y3(a,b,c,d)\nif not _.O1(a,b)then _.m2(a,b,d,c)end\nend\nfunction _.l4(a,b)\nreturn a.record.roll_call_since>0 and not _.O3(a,b)\nend\nfunction _.m4(a)\nlocal b,c=a.record,a.record.first\nif _.i4(a,c)then\n_.I2(a)\nelseif not _.j4(a,c)then\n_.I2(a)\n_.l2(a,c)\nelseif _.l4(a,c)then\nif a.has_skipped then return false end\nreturn _.T3(a)\nelseif not _.w3(b,c)then\nb.roll_call_since=0\nreturn false\nelse\n_.k4(a,c)\nend\nreturn true\nend\n";

export const locksHandoverExpire: string = "function _.n4(a)\nfor b,c in ipairs(_.G3(a))do\n_.M3(a.record,c)\nend\nend\n";

export const locksHandoverPromote: string = "function _.o4(a)\nfor b=1,_.P2.promotions do\nif not a.record.first or not _.m4(a)then return end\nend\nif a.record.first then a.is_unfinished=true end\nend\n";

export const locksHandoverCatchUp: string = "function _.p4(a)\n_.n4(a)\n_.o4(a)\nend\n";

export const locksAcquireAllLocalFindObstacle: string = "function _.r4(a,b)\nlocal c=a.record\nif _.Y1(a,b.attempt)then return{'ended'}end\nif _.r3(a,b.attempt)then return nil end\nif not c.first and _.w3(c,b)then return nil end\nreturn{'held',a.keys.index,_.H3(a),_.I3(c),_.f()}\nend\nfunction _.s4(a,b)\nlocal c=_.a1(b)\n_.Q2(a)\nlocal d,e={},0\nfor f=1,a do\nlocal g,h=_.M1(_.A1(f),'mutex',1)\nif not g then return h end\n_.p4(g)\nif not g.was_unused then _.g4(g)end\nlocal i=_.r4(g,c)\nif i then return i end\nlocal j=_.r3(g,c.attempt)\nif j then\nc.owner=j.owner\ne=math.max(e,j.fence)\nelse\ne=math.max(e,_.x3(g.record))\nend\nd[f]=g\nend\nlocal f={'granted',c.ttl_ms,c.owner,_.f()}\nfor g,h in ipairs(d)do\nlocal i=_.r3(h,c.attempt)\nif i then\n_.A3(h,i,c.ttl_ms)\n_.B3(h,i,e)\nelse\n_.y3(h,c,c.ttl_ms,e)\nend\n_.g4(h)\ntable.insert(f,e)\nend\nreturn f\nend\n";

export const locksExtraFieldsDecodeUncontended: string = "function _.M(a,b)\nlocal c,d=string.match(b,'^\\trenewed (%d+):(%d+)$')\na.renewed_at=d\nreturn a.is_held and c==a.fence\nend\n";

export const locksExtraFieldsEncodeUncontended: string = "function _.N(a)\nlocal b=''\nif not a.is_held then return b end\nif a.is_writing then b='\\twriting '..a.fence end\nif a.renewed_at then b=b..'\\trenewed '..a.fence..':'..a.renewed_at end\nreturn b\nend\n";

export const locksWaiterLocalUNCONTENDED: string = "_.b1='^(%S+) (%S+) (%d+) 1 exclusive 0 %d+ %d+ %S+ [^~ ]*~?!? (%S+)$'\nfunction _.c1(a)\nlocal b,c,d,e=string.match(a,_.b1)\nif not b then return nil end\nreturn b,c,tonumber(d),e\nend\n";

export const locksRecordLocalUNCONTENDEDFRONT: string = "_.r1='^mutex 1 [01] (%d+) (%d+) (%d+) (%S+) (%S+) 0 (%S+) ()'\n_.s1='^ (%S+) (%d+) 0 0 0 (%d+) %-(.*)'\nfunction _.t1(a)\nlocal b,c,d,e,f,g,h=\nstring.match(a,_.r1)\nlocal i=b and string.find(a,' ',h,true)\nif not i then return nil end\nlocal j,k,l,m=string.match(a,_.s1,i)\nif not j then return nil end\nlocal n={\nfence=b,\noldest_fence=c,\nis_held=f~='-',\nexpires_at=d,\nowner=e,\nattempt=f,\nmetadata=g,\nreleased=string.sub(a,h,i-1),\nbroken=j,\ncancelled_until=k,\nlast_ticket=l,\n}\nif m==''or _.M(n,m)then return n end\nreturn nil\nend\n";

export const locksRecordEncodeUncontended: string = "function _.u1(a)\nlocal b,c='0','0 - - 0 -'\nif a.is_held then\nb='1'\nc=a.expires_at..' '..a.owner..' '..a.attempt..' 0 '..a.metadata\nend\nlocal d='mutex 1 '..b..' '..a.fence..' '..a.oldest_fence..' '..c\nlocal e=a.cancelled_until..' 0 0 0 '..a.last_ticket..' -'\nlocal f=_.N(a)\nreturn d..' '..a.released..' '..a.broken..' '..e..f\nend\n";

export const locksLockReplacePeeked: string = "function _.I1(a)\n_.G1=a\nend\n";

export const locksLifetimesOfUncontended: string = "function _.w2(a,b)\nlocal c=math.max(b,math.ceil(tonumber(a.fence)/1000))\nreturn math.max(c+_.p2,tonumber(a.cancelled_until))-_.f()\nend\n";

export const locksFastPathLocalRead: string = "function _.P4()\nlocal a=_.H1()or _.q1('mutex','1')\nif type(a)~='string'then return nil end\nreturn _.t1(a)\nend\n";

export const locksFastPathLocalSave: string = "function _.Q4(a,...)\nlocal b=_.u1(a)\nif b~=_.H1()then redis.call('SET',KEYS[1],b,...)end\n_.I1(b)\nend\n";

export const locksFastPathLocalSaveLease: string = "function _.R4(a,b)\na.expires_at=_.h(b)\n_.Q4(a,'PX',_.h(_.w2(a,b)))\nend\n";

export const locksFastPathAcquire: string = "function _.S4(a,b,c)\nif a~='mutex'or b~='1'then return nil end\nlocal d,e,f,g=_.c1(c)\nlocal h=d and _.P4()\nif not h or h.is_held then return nil end\nlocal i=_.f()\nif _.w(h.released,d)or _.w(h.broken,d)then return nil end\nif tonumber(h.cancelled_until)>i then return nil end\nlocal j=_.x3({fence=tonumber(h.fence)})\nh.fence=_.h(j)\nif h.oldest_fence=='0'then h.oldest_fence=h.fence end\nh.is_held,h.attempt,h.owner,h.metadata=true,d,e,g\n_.R4(h,i+f)\nreturn{'granted',j,f,e,i}\nend\n";

export const locksValueDigest: string = "function _.C5(a)\nif a then return redis.sha1hex(a)end\nreturn''\nend\n";

export const locksValueRead: string = "function _.D5(a)\nlocal b=redis.pcall('GET',a)\nif type(b)=='table'then return{'other-type'}end\nif b then return{'found',b,_.C5(b)}end\nreturn{'missing'}\nend\n";

export const locksAcquireLocalMODES: string = "_.C4={\n['try']={},\n['wait']={waits=true},\n['barge-try']={barges=true},\n['barge']={barges=true,waits=true},\n['barge-steal']={barges=true,steals=true},\n}\nfunction _.D4(a,b,c,d,e)\nreturn{\nkind=a,\ncapacity=tonumber(b),\nwaiter=_.a1(c),\nwaits=_.C4[d].waits,\nbarges=_.C4[d].barges,\nsteals=_.C4[d].steals,\nmax_waiters=tonumber(e),\n}\nend\n";

export const locksQueueLength: string = "function _.D2(a)\nif not a.first then return 0 end\nreturn a.waiters_behind+1\nend\n";

export const locksQueueCountBehind: string = "function _.E2(a,b)\nlocal c='+inf'\nif b then c=_.h(b)end\nreturn redis.call('ZCOUNT',a.keys.queue,_.z2(a.record),c)\nend\n";

export const locksQueueLeave: string = "function _.J2(a,b)\nlocal c=a.record\nif c.first and c.first.entry==b.entry then return _.I2(a)end\nlocal d=_.B2(a,b)\nif not d then return end\na.entry_to_delete=b.entry\nif _.D2(c)<=1 then return end\nc.waiters_behind=_.E2(a)\nif _.C2(c,d)then c.waiters_behind=c.waiters_behind-1 end\nend\n";

export const locksHoldersBreakAll: string = "function _.F3(a)\nlocal b=a.record\nif b.overflow_weight>0 or#b.holders>_.u.MAX_LENGTH then\nb.oldest_fence=b.fence+1\nend\nlocal c=_.Z2(a,'+inf',0,_.u.MAX_LENGTH)\nfor d,e in ipairs(c)do\n_.E3(a,e)\nend\n_.b3(a)\nwhile#b.holders>0 do\n_.E3(a,b.holders[1])\nend\nend\n";

export const locksJoinLocalCountAsLast: string = "function _.u4(a,b)\na.last_ticket=b\na.waiters_behind=a.waiters_behind+1\nreturn _.D2(a)\nend\nfunction _.v4(a,b)\nlocal c=a.record\nc.last_ticket=math.max(c.last_ticket,math.floor(b))\nc.waiters_behind=math.max(c.waiters_behind,1)\nreturn _.E2(a,b)+1\nend\nfunction _.w4(a,b,c)\nredis.call('ZADD',a.keys.queue,_.h(c),b.entry)\na.record.waiters_behind=a.record.waiters_behind+1\nreturn _.E2(a,c)+1\nend\nfunction _.x4(a,b,c)\nlocal d,e=a.record,a.record.first\n_.n3(a)\n_.L2(a,e.ticket)\nredis.call('ZADD',a.keys.queue,_.h(e.ticket),e.entry)\nd.waiters_behind=d.waiters_behind+1\na.entry_to_delete=b.entry\nb.ticket=c\n_.H2(d,b)\nreturn 1\nend\nfunction _.y4(a,b,c)\nif c>a.record.first.ticket then return _.w4(a,b,c)end\nreturn _.x4(a,b,c)\nend\nfunction _.z4(a,b)\nlocal c=a.record\nlocal d=math.max(c.last_ticket+1,_.d())\nif not c.first then\nb.ticket=d\n_.H2(c,b)\nend\nif c.first.entry==b.entry then return 1 end\nlocal e=_.A2(a,'NX',_.h(d),b.entry)==1\nif e then return _.u4(c,d)end\nlocal f=_.B2(a,b)\nif _.C2(c,f)then return _.v4(a,f)end\nlocal g=f<0\nif g then return _.y4(a,b,math.floor(-f))end\nredis.call('ZADD',a.keys.queue,_.h(d),b.entry)\nreturn _.u4(c,d)\nend\nfunction _.A4(a,b,c)\nlocal d=a.record.first\nif c==0 or not d or d.entry==b.entry then return false end\nlocal e=_.E2(a)+1>=c\nreturn e and _.B2(a,b)==nil\nend\nfunction _.E4(a)\nreturn{'granted',a.fence,a.expires_at-_.f(),a.owner,_.f()}\nend\nfunction _.F4(a,b,c)\nreturn{b,_.H3(a),_.I3(a.record),c,_.f()}\nend\nfunction _.G4(a,b,c)\nlocal d=b.waiter\nif c.expires_at<=_.f()then return{'ended'}end\nif d.weight>c.weight then return{'ended'}end\nlocal e=b.barges or c.owner~=d.owner\nif e and a.record.first then _.J2(a,d)end\n_.A3(a,c,d.ttl_ms)\nreturn _.E4(c)\nend\nfunction _.H4(a,b)\nif a.record.first then _.J2(a,b)end\nreturn _.E4(_.y3(a,b,b.ttl_ms,_.x3(a.record)))\nend\nfunction _.I4(a,b)\nlocal c=b.waiter\nlocal d=_.D2(a.record)\nif not b.waits then return _.F4(a,'held',d)end\nif _.A4(a,c,b.max_waiters)then return _.F4(a,'full',d)end\nlocal e=_.z4(a,c)\nif e==1 and _.w3(a.record,c)then return _.H4(a,c)end\na.caller_position=e\nreturn _.F4(a,'queued',e)\nend\nfunction _.J4(a,b)\nlocal c,d=a.record,b.waiter\nlocal e=_.r3(a,d.attempt)\nif e then return _.G4(a,b,e)end\nif _.Y1(a,d.attempt)then return{'ended'}end\nif d.weight>_.u3(c,d)then return _.L1(a)end\nif b.steals then\n_.F3(a)\nc.closed_until=0\nend\nlocal f=not c.first or b.barges\nif f and _.w3(c,d)then return _.H4(a,d)end\nreturn _.I4(a,b)\nend\nfunction _.K4(a,b)\nif a.record.kind~=b.kind then return _.L1(a)end\na.caller=b.waiter\n_.n4(a)\nif not b.steals then _.o4(a)end\nlocal c=_.J4(a,b)\nif b.steals then _.o4(a)end\n_.g4(a)\nreturn c\nend\n";

export const locksNotificationsMarkIfMuted: string = "function _.f2(a)\nif _.d2 then table.insert(a,'muted')end\nreturn a\nend\n";

export const locksBatchDecode: string = "function _.M4(a,b)\nlocal c={}\nwhile b<=#ARGV do\nlocal d,e=ARGV[b],{}\nb=b+1\nfor f in string.gmatch(d,'.')do\nif f=='k'then\ntable.insert(e,KEYS[a])\na=a+1\nelse\ntable.insert(e,ARGV[b])\nb=b+1\nend\nend\ntable.insert(c,e)\nend\nreturn c\nend\n";

export const locksBatchRun: string = "function _.N4(a)\nlocal b={}\nfor c,d in ipairs(a)do\nlocal e=redis.pcall(unpack(d))\nif type(e)=='table'and e.err then return{'failed',c,e.err}end\nif type(e)=='table'and e.ok then e=e.ok end\nb[c]=e or false\nend\nreturn{'done',b}\nend\n";

export const locksAttemptsLocalCANCELLEDMS: string = "_.Q1=60000\n";

export const locksAttemptsLocalNoteCancellation: string = "function _.T1(a)\nif not _.S1(a)then a.has_cancelled_set=false end\na.cancelled_until=math.ceil((_.f()+_.Q1)/1000)*1000\nreturn a.cancelled_until-_.f()\nend\n";

export const locksAttemptsCancel: string = "function _.U1(a,b)\nlocal c=a.record\nlocal d=_.T1(c)\nredis.call('SET',_.R1(a,b),'1','PX',_.h(d))\nif c.first then\nlocal e=_.h(c.cancelled_until)..':'..b\nc.cancelled_waiters=_.v(c.cancelled_waiters,e)\nend\nend\n";

export const locksHoldersFindOwn: string = "function _.s3(a,b,c)\nlocal d=_.r3(a,b)\nif d and d.owner==c then return d end\nreturn nil\nend\n";

export const locksHoldersRelease: string = "function _.D3(a,b)\n_.C3(a,b)\na.record.released=_.v(a.record.released,b.attempt)\nend\n";

export const locksLockIsNewer: string = "function _.N1(a)\nreturn a~=nil and a[1]=='newer'\nend\n";

export const locksFastPathFindOwn: string = "function _.T4(a)\nlocal b=_.P4()\nif not b or not b.is_held then return nil end\nif b.attempt~=a.attempt or b.owner~=a.owner then return nil end\nreturn b\nend\n";

export const locksFastPathHasExpired: string = "function _.U4(a)\nreturn tonumber(a.expires_at)<=_.f()\nend\n";

export const locksFastPathBeginWrite: string = "function _.W4(a)\na.is_writing=true\n_.Q4(a,'KEEPTTL')\nend\n";

export const locksFastPathRelease: string = "function _.X4(a)\na.is_held=false\na.released=_.v(a.released,a.attempt)\n_.Q4(a,'KEEPTTL')\nend\n";

export const locksWriteOnceRunFast: string = "function _.L5(a,b)\nlocal c=_.T4(a)\nif not c or tonumber(c.fence)~=a.fence or _.U4(c)then return nil end\nlocal function d()\n_.W4(c)\nend\nlocal e=b(d,false)\nif e=='written'then _.X4(c)end\nreturn e\nend\n";

export const locksSaveKeepingTtl: string = "function _.o3(a)\n_.g3(a)\n_.m3(a,'KEEPTTL')\n_.k3(a)\nend\n";

export const locksReleaseWasReleased: string = "function _.s5(a,b)\nif _.w(a.released,b.attempt)then return true end\nif a.oldest_fence==0 then return false end\nlocal c=a.oldest_fence<=b.fence and b.fence<=a.fence\nreturn c and not _.w(a.broken,b.attempt)\nend\nfunction _.t5(a,b)\nlocal c=_.r3(a,b.attempt)\nlocal d=c~=nil and c.owner==b.owner\nlocal e=c==nil and _.s5(a.record,b)\nif d then _.D3(a,c)end\nif a.record.first then\n_.p4(a)\n_.g4(a)\nelseif d then\n_.o3(a)\nend\nreturn d or e\nend\n";

export const locksWriteOnceLocalFindHolder: string = "function _.F5(a,b)\nlocal c=a and _.s3(a,b.attempt,b.owner)\nif c and c.fence==b.fence and c.expires_at>_.f()then return c end\nreturn nil\nend\nfunction _.G5(a,b)\nfor c=2,#a do\nif not _.F5(a[c],b)then return false end\nend\nreturn true\nend\nfunction _.H5(a,b)\nfor c,d in string.gmatch(','..a.released,',%+([^:,]+):([^,]+)')do\nif d==b then return c end\nend\nreturn nil\nend\nfunction _.I5(a,b,c)\n_.D3(a,b)\na.record.released=_.v(a.record.released,'+'..c..':'..b.attempt)\n_.p4(a)\n_.g4(a)\nend\nfunction _.J5(a,b)\nif not a or _.s3(a,b.attempt,b.owner)then return'lost'end\nif _.w(a.record.released,b.attempt)then\nlocal c=_.H5(a.record,b.attempt)or'repeated'\n_.t5(a,b)\nreturn c\nend\nif _.s5(a.record,b)then return'forgotten'end\nreturn'lost'\nend\nfunction _.K5(a,b,c,d)\nlocal e=a[1]\nlocal f=_.F5(e,b)\nif not f then return _.J5(e,b)end\nlocal function g()\nf.is_writing=true\n_.o3(e)\nend\nlocal h='lost'\nif d then\nh=d\nelseif _.G5(a,b)then\nh=c(g,f.is_writing)\nelseif f.is_writing then\nh='uncertain'\nend\nif h=='written'then\n_.t5(e,b)\nelse\n_.I5(e,f,h)\nend\nreturn h\nend\nfunction _.M5(a,b,c,d)\n_.Q2(a)\nlocal e={}\nfor f=1,a do\nlocal g,h=_.K1(_.A1(f))\nif _.N1(h)then return h end\ne[f]=g or false\nend\nlocal f=_.K5(e,b,c,d)\nfor g=2,a do\nif e[g]then _.t5(e[g],b)end\nend\nif f=='lost'or f=='forgotten'then return{0,f}end\nreturn{1,f}\nend\n";

export const locksFastPathExtend: string = "function _.V4(a,b)\nlocal c=math.max(tonumber(a.expires_at),_.f()+b)\na.renewed_at=_.h(_.f())\n_.R4(a,c)\nreturn c-_.f()\nend\n";

export const locksListingLocalMAXSTALE: string = "_.Z4=24\nfunction _.a5(a,b)\nif a.expires_at~=b.expires_at then return a.expires_at<b.expires_at end\nreturn a.fence<b.fence\nend\nfunction _.b5(a,b)\nlocal c=_.Z2(a,'+inf',0,b+_.Z4)\nfor d,e in ipairs(a.record.holders)do\ntable.insert(c,e)\nend\ntable.sort(c,_.a5)\nwhile#c>b do\ntable.remove(c)\nend\nreturn c\nend\nfunction _.c5(a,b)\nfor c,d in ipairs(b)do\ntable.insert(a,d)\nend\nend\n";

export const locksNewKeyHasPlaceholder: string = "function _.t(a)\nreturn redis.call('HGET',a,_.n)~=false\nend\n";

export const locksMembershipLocalTable: string = "_.d5={VOTING='voting',RECOVERING='barred'}\n";

export const locksMembershipRecoversIn: string = "function _.p5(a)\nreturn math.max(a.recovered_at-_.f(),0)\nend\n";

export const locksMembershipLocalUNKNOWNRUN: string = "_.e5='-'\n";

export const locksMembershipLocalSTORED: string = "_.f5={\nseparator=' ',\nfields={\n{'state',tostring},\n{'epoch',tostring},\n{'recovered_at',tonumber},\n{'min_fence',tonumber},\n{'max_fence',tonumber},\n{'recovery_ms',tonumber},\n{'run_id',tostring},\n},\n}\n";

export const locksMembershipLocalDecode: string = "function _.g5(a)\nlocal b,c=string.match(a,'^([^\\t]*)(.*)$')\nlocal d=_.j(_.f5,b)\nif not d or string.find(d.run_id,' ',1,true)then return nil end\nif d.state~=_.d5.VOTING and d.state~=_.d5.RECOVERING then return nil end\nd.extra=c\nreturn d\nend\n";

export const locksMembershipSave: string = "function _.h5(a)\nredis.call('SET',KEYS[#KEYS],_.k(_.f5,a)..a.extra)\nend\n";

export const locksMembershipRead: string = "function _.i5()\nlocal a=redis.pcall('GET',KEYS[#KEYS])\nif not a then return nil,false end\nif type(a)~='string'then return nil,true end\nlocal b=_.g5(a)\nreturn b,b==nil\nend\nfunction _.j5(a)\nif a=='durable'then return _.e5 end\nlocal b=redis.pcall('INFO','server')\nif type(b)~='string'then return _.e5 end\nreturn string.match(b,'run_id:(%w+)')or _.e5\nend\n";

export const locksMembershipLocalHasRestarted: string = "function _.k5(a,b)\nreturn b~=_.e5 and a.run_id~=_.e5 and b~=a.run_id\nend\nfunction _.l5(a,b,c)\na=a or{min_fence=0,max_fence=0,recovery_ms=0,extra=''}\nlocal d=math.max(a.recovery_ms,b.recovery_ms)\nlocal e={\nstate=_.d5.RECOVERING,\nepoch=b.new_epoch,\nrecovered_at=_.f()+d,\nmin_fence=a.min_fence,\nmax_fence=a.max_fence,\nrecovery_ms=d,\nrun_id=c,\nextra=a.extra,\n}\n_.h5(e)\nreturn e\nend\nfunction _.m5(a,b,c)\nlocal d=math.max(b.recovery_ms-a.recovery_ms,0)\nlocal e=c~=_.e5 and c~=a.run_id\nif d==0 and not e then return end\nif e then a.run_id=c end\na.recovery_ms=a.recovery_ms+d\nif a.state==_.d5.RECOVERING then a.recovered_at=a.recovered_at+d end\n_.h5(a)\nend\nfunction _.n5(a)\nlocal b,c=_.i5()\nif c then return nil end\nlocal d=_.j5(a.restarts)\nif not b or _.k5(b,d)then return _.l5(b,a,d)end\n_.m5(b,a,d)\nreturn b\nend\n";

export const locksTriesLocalCOUNTERLENGTH: string = "_.v5=4\nfunction _.w5(a)\nreturn string.sub(a,1,#a-_.v5)\nend\nfunction _.x5(a,b)\nreturn _.w5(a)==_.w5(b)\nend\n";

export const locksMembershipNoteFence: string = "function _.q5(a,b)\nif b<=a.max_fence then return end\na.max_fence=b\n_.h5(a)\nend\n";

export const locksLegacyCancel: string = "function _.B(a,b,c)\nlocal d=a.keys.cancelled\na.record.has_cancelled_set=true\n_.r(d,c,_.h(_.f()+c),b)\nredis.call('ZREMRANGEBYSCORE',d,'-inf',_.h(_.f()))\nend\n";

export const locksAttemptsCancelOther: string = "function _.V1(a,b)\n_.B(a,b,_.T1(a.record))\nend\n";

export const locksTriesMarkAsShared: string = "function _.z5(a,b)\n_.V1(a,'+'..b)\nend\n";

export const locksTriesIsShared: string = "function _.A5(a,b)\nreturn _.W1(a,'+'..b)\nend\n";

export const locksTriesBelongsTo: string = "function _.y5(a,b)\nreturn string.sub(a,1,#b+1)==b..'.'\nend\n";

export const locksMembershipReadIfVoting: string = "function _.o5(a)\nlocal b=_.i5()\nif not b or b.state~=_.d5.VOTING then return nil end\nlocal c=_.j5(a)\nif c~=_.e5 and c~=b.run_id then return nil end\nreturn b\nend\n";
