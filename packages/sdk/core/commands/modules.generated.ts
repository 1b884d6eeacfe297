// Made from scripts/**/*.lua by `npm run generate`. Do not edit.
export const locksFormDecode: string = "function _.i(a,b)\nlocal c,d={},1\nfor e,f in ipairs(a.fields)do\nlocal g,h=f[1],f[2]\nlocal i=#b+1\nif e<#a.fields then i=string.find(b,a.separator,d,true)end\nif not i then return nil end\nc[g]=h(string.sub(b,d,i-1))\nif not c[g]then return nil end\nd=i+1\nend\nreturn c\nend\n";

export const locksWaiterLocalENTRY: string = "_.Y={\nseparator=' ',\nfields={\n{'attempt',tostring},\n{'owner',tostring},\n{'ttl_ms',tonumber},\n{'weight',tonumber},\n{'mode',tostring},\n{'lock_delay_ms',tonumber},\n{'claim_ms',tonumber},\n{'max_queue_ms',tonumber},\n{'channel',tostring},\n{'tag',tostring},\n{'metadata',tostring},\n},\n}\nfunction _.Z(a,b)\nlocal c=_.i(_.Y,a)\nif not c then return nil end\nlocal d,e,f=string.match(c.tag,'^([^~]*)~?(%d*)(.*)$')\nc.entry=a\nc.ticket=b\nc.nonce=d\nc.capacity=tonumber(e)\nc.counts_subscribers=f~='!'\nif c.channel=='-'then c.channel=nil end\nreturn c\nend\n";

export const locksClockMicros: string = "function _.c()\nif not _.b then\nlocal a=redis.call('TIME')\nlocal b,c=tonumber(a[1]),tonumber(a[2])\n_.b=b*1000000+c\nend\nreturn _.b\nend\nfunction _.d(a)\nreturn math.floor(a/1000)\nend\nfunction _.e()\nreturn _.d(_.c())\nend\n";

export const locksFormDigits: string = "function _.g(a)\nreturn string.format('%.17g',a)\nend\n";

export const locksRecentHas: string = "function _.v(a,b)\nreturn string.find(','..a..',',','..b..',',1,true)~=nil\nend\n";

export const locksLegacyIsCancelled: string = "function _.B(a,b)\nif not a.record.has_cancelled_set then return false end\nreturn redis.call('ZSCORE',a.keys.cancelled,b)~=false\nend\n";

export const locksAttemptsLocalCancellationKey: string = "function _.P1(a,b)\nreturn a.keys.cancelled..':'..b\nend\nfunction _.Q1(a)\nreturn a.cancelled_until>_.e()\nend\n";

export const locksAttemptsIsCancelled: string = "function _.U1(a,b)\nif not _.Q1(a.record)then return false end\nreturn redis.call('EXISTS',_.P1(a,b))==1 or _.B(a,b)\nend\n";

export const locksAttemptsLocalHadLease: string = "function _.V1(a,b)\nreturn _.v(a.released,b)or _.v(a.broken,b)\nend\nfunction _.W1(a,b)\nreturn _.V1(a.record,b)or _.U1(a,b)\nend\n";

export const locksOverflowLocalENTRY: string = "_.T2={\nseparator=' ',\nfields={\n{'expires_at',tonumber},\n{'fence',tonumber},\n{'owner',tostring},\n{'weight',tonumber},\n{'mode',tostring},\n{'lock_delay_ms',tonumber},\n{'metadata',tostring},\n},\n}\nfunction _.U2(a,b)\nlocal c=_.i(_.T2,b)\nc.attempt=a\nreturn c\nend\nfunction _.V2(a,b)\nfor c,d in ipairs(a.holders)do\nif d.attempt==b then return true end\nend\nreturn a.overflow_weight==0 or a.hidden[b]==true\nend\n";

export const locksOverflowFind: string = "function _.W2(a,b)\nif _.V2(a.record,b)then return nil end\nlocal c=redis.call('HGET',a.keys.holders,b)\nif not c then return nil end\nreturn _.U2(b,c)\nend\n";

export const locksOverflowNextExpiry: string = "function _.Y2(a,b)\nif a.record.overflow_weight==0 then return nil end\nlocal c=a.keys.expiries\nlocal d=redis.call('ZRANGEBYSCORE',c,_.g(b),'+inf','WITHSCORES','LIMIT',0,1)\nif#d==0 then return nil end\nreturn tonumber(d[2])\nend\n";

export const locksHoldersLocalIndexInRecord: string = "function _.o3(a,b)\nfor c,d in ipairs(a.holders)do\nif d.attempt==b then return c end\nend\nreturn nil\nend\n";

export const locksHoldersFind: string = "function _.p3(a,b)\nlocal c=_.o3(a.record,b)\nif c then return a.record.holders[c]end\nreturn _.W2(a,b)\nend\n";

export const locksHoldersUsedWeight: string = "function _.r3(a)\nlocal b=a.overflow_weight\nfor c,d in ipairs(a.holders)do\nb=b+d.weight\nend\nreturn b\nend\n";

export const locksHoldersCapacityFor: string = "function _.s3(a,b)\nlocal c=b.capacity or a.capacity\nif a.resized_at==0 then return c end\nlocal d=b.ticket~=nil and _.d(b.ticket)<=a.resized_at\nif d then return a.capacity end\nreturn math.min(c,a.capacity)\nend\n";

export const locksHoldersIsClosed: string = "function _.t3(a)\nreturn a.closed_until>_.e()\nend\n";

export const locksHoldersHasRoom: string = "function _.u3(a,b)\nif _.t3(a)then return false end\nreturn _.r3(a)+b.weight<=_.s3(a,b)\nend\n";

export const locksHoldersFreeIn: string = "function _.F3(a)\nlocal b,c=a.record,_.e()\nif a.is_unfinished or b.roll_call_since>0 then return 0 end\nif _.t3(b)then return b.closed_until-c end\nlocal d=_.Y2(a,c+1)\nfor e,f in ipairs(b.holders)do\nif not d or f.expires_at<d then d=f.expires_at end\nend\nif not d then return 0 end\nreturn math.max(d-c,0)\nend\nfunction _.G3(a)\nreturn math.max(_.e()-_.d(a.fence),0)\nend\n";

export const locksLockLocalKEYSPERNAME: string = "_.u1=5\n";

export const locksLockLocalCountNames: string = "function _.v1()\nlocal a=0\nfor b=1,#KEYS,_.u1 do\nif KEYS[b+_.u1-1]~=KEYS[b]..':gone'then break end\na=a+1\nend\nreturn a\nend\n_.w1=_.v1()\nfunction _.x1()\nreturn _.w1\nend\n";

export const locksLimitsLocalTable: string = "_.N2={\nexpiries=250,\npromotions=12,\nreads=200,\nprobes=24,\n}\n";

export const locksLimitsDivide: string = "function _.O2(a)\nfor b,c in ipairs({'expiries','promotions','reads','probes'})do\n_.N2[c]=math.max(math.ceil(_.N2[c]/a),2)\nend\nend\n";

export const locksFormFlag: string = "function _.h(a)\nif a then return 1 end\nreturn 0\nend\n";

export const locksFormEncode: string = "function _.j(a,b)\nlocal c={}\nfor d,e in ipairs(a.fields)do\nlocal f=e[1]\nlocal g=b[f]\nif type(g)=='number'then g=_.g(g)end\nc[d]=g\nend\nreturn table.concat(c,a.separator)\nend\n";

export const locksNewKeyLocalSETPLACEHOLDER: string = "_.l='- - 0 0 - 0 0 1 - - -'\n";

export const locksNewKeyLocalHASHPLACEHOLDER: string = "_.m='-'\n";

export const locksNewKeyLocalSETDUMP: string = "_.n='\\003\\001\\021'.._.l..'\\001\\048\\006\\000\\160\\154\\185\\101\\068\\161\\184\\213'\n";

export const locksNewKeyLocalHASHDUMP: string = "_.o='\\004\\001\\001'.._.m..'\\000\\006\\000\\187\\107\\222\\254\\155\\209\\022\\073'\n";

export const locksNewKeyLocalRestore: string = "function _.p(a,b,c)\nlocal d=redis.pcall('RESTORE',a,_.g(b),c)\nreturn not d.err\nend\n";

export const locksNewKeyZadd: string = "function _.q(a,b,...)\nlocal c=_.p(a,b,_.n)\nlocal d=redis.call('ZADD',a,...)\nif c then\nredis.call('ZREM',a,_.l)\nelse\nredis.call('PEXPIRE',a,_.g(b))\nend\nreturn d\nend\n";

export const locksNewKeyHset: string = "function _.r(a,b,...)\nlocal c=_.p(a,b,_.o)\nredis.call('HSET',a,...)\nif c then\nredis.call('HDEL',a,_.m)\nelse\nredis.call('PEXPIRE',a,_.g(b))\nend\nend\n";

export const locksRecentLocalTable: string = "_.t={EMPTY='-',MAX_LENGTH=16}\n";

export const locksRecentAdd: string = "function _.u(a,b)\nif a==_.t.EMPTY then return b end\nlocal c=b..','..a\nlocal d=0\nfor e=1,_.t.MAX_LENGTH do\nd=string.find(c,',',d+1,true)\nif not d then return c end\nend\nreturn string.sub(c,1,d-1)\nend\n";

export const locksLegacyLocalIsWholeSecond: string = "function _.x(a)\nreturn a%1000==0\nend\n";

export const locksLegacyDecodeCancelled: string = "function _.y(a,b)\na.has_cancelled_set=not _.x(b.cancelled_until)\nend\n";

export const locksLegacyEncodeCancelled: string = "function _.z(a,b)\nif a.has_cancelled_set and _.x(a.cancelled_until)then\nb.cancelled_until=a.cancelled_until+1\nend\nend\n";

export const locksLegacyLocalChooseShownClosedUntil: string = "function _.C(a)\nlocal b=a.closed_until\nfor c,d in ipairs(a.holders)do\nb=math.max(b,d.expires_at+d.lock_delay_ms)\nend\nreturn b\nend\nfunction _.D(a)\nif a.kind~='readwrite'or a.overflow_weight==0 then return 0 end\nlocal b=0\nfor c,d in ipairs(a.holders)do\nb=b+d.weight\nend\nreturn b\nend\nfunction _.E(a,b,c)\nc.shown_closed_until=_.C(a)\nc.padding=_.D(a)\nb.closed_until=c.shown_closed_until\nb.used=b.used+c.padding\nend\n";

export const locksLegacyLocalBreakHoldersInRecord: string = "function _.F(a)\nfor b,c in ipairs(a.holders)do\na.broken=_.u(a.broken,c.attempt)\nend\na.holders={}\nend\nfunction _.G(a,b,c)\na.overflow_weight=math.max(b.used-c.padding,0)\nif b.closed_until>c.shown_closed_until then\na.closed_until=b.closed_until\nelseif b.closed_until<c.shown_closed_until then\na.closed_until=b.closed_until\n_.F(a)\nend\nend\n";

export const locksLegacyIsLegacyWaiter: string = "function _.H(a,b)\nreturn a.kind~='mutex'and not b.capacity\nend\n";

export const locksExtraFieldsDecode: string = "function _.J(a,b)\nlocal function c(d)\nif b==''then return nil end\nlocal e,f,g=string.match(b,'^(.-)\\t'..d..' ([^\\t]*)(.*)$')\nif f then b=e..g end\nreturn f\nend\na.cancelled_waiters=c('cancelled_waiters')or _.t.EMPTY\nlocal d=tonumber(c('writing')or 0)\nfor e,f in ipairs(a.holders)do\nf.is_writing=f.fence==d\nend\nfor e,f in string.gmatch(c('renewed')or'','(%d+):(%d+)')do\nfor g,h in ipairs(a.holders)do\nif h.fence==tonumber(e)then h.renewed_at=tonumber(f)end\nend\nend\na.unknown_fields=b\nend\n";

export const locksExtraFieldsEncode: string = "function _.K(a)\nlocal b,c=a.unknown_fields,''\nif a.cancelled_waiters~=_.t.EMPTY then\nb=b..'\\tcancelled_waiters '..a.cancelled_waiters\nend\nfor d,e in ipairs(a.holders)do\nif e.is_writing then b=b..'\\twriting '.._.g(e.fence)end\nif e.renewed_at then\nc=c..' '.._.g(e.fence)..':'.._.g(e.renewed_at)\nend\nend\nif c==''then return b end\nreturn b..'\\trenewed'..c\nend\n";

export const locksSharedFieldLocalVERSION: string = "_.O='2'\n_.P='\\31'\n";

export const locksSharedFieldLocalEMPTYHEADER: string = "_.Q='2,0,0,0,0,0,-'\n";

export const locksSharedFieldLocalHEADER: string = "_.R={\nseparator=',',\nfields={\n{'version',tostring},\n{'shown_closed_until',tonumber},\n{'closed_until',tonumber},\n{'resized_at',tonumber},\n{'padding',tonumber},\n{'has_overflow',tonumber},\n{'hidden_list',tostring},\n},\n}\n_.S={\nseparator=',',\nfields={\n{'attempt',tostring},\n{'expires_at',tonumber},\n{'fence',tonumber},\n{'owner',tostring},\n{'weight',tonumber},\n{'mode',tostring},\n{'lock_delay_ms',tonumber},\n{'metadata',tostring},\n},\n}\n";

export const locksSharedFieldLocalDecodeSet: string = "function _.T(a)\nlocal b={}\nif a=='-'then return b end\nfor c in string.gmatch(a,'[^,]+')do\nb[c]=true\nend\nreturn b\nend\n";

export const locksSharedFieldLocalEncodeSet: string = "function _.U(a)\nlocal b={}\nfor c in pairs(a)do\ntable.insert(b,c)\nend\nif#b==0 then return'-'end\ntable.sort(b)\nreturn table.concat(b,',')\nend\n";

export const locksSharedFieldDecode: string = "function _.V(a)\nif a=='-'then a=_.Q end\nlocal b={}\nfor c in string.gmatch(a,'[^'.._.P..']+')do\ntable.insert(b,c)\nend\nlocal c=_.i(_.R,b[1]or'')\nif not c or c.version~=_.O then return nil end\nc.hidden=_.T(c.hidden_list)\nc.holders={}\nfor d=2,#b do\ntable.insert(c.holders,_.i(_.S,b[d]))\nend\nreturn c\nend\n";

export const locksSharedFieldEncode: string = "function _.W(a)\na.version=_.O\na.hidden_list=_.U(a.hidden)\nlocal b={_.j(_.R,a)}\nfor c,d in ipairs(a.holders)do\ntable.insert(b,_.j(_.S,d))\nend\nreturn table.concat(b,_.P)\nend\n";

export const locksWaiterIsSameClient: string = "function _.c1(a,b)\nif a.channel then return a.channel==b.channel end\nreturn a.entry==b.entry\nend\n";

export const locksRecordLocalSTORED: string = "_.e1={\nseparator=' ',\nfields={\n{'kind',tostring},\n{'capacity',tonumber},\n{'used',tonumber},\n{'fence',tonumber},\n{'oldest_fence',tonumber},\n{'time',tonumber},\n{'owner',tostring},\n{'attempt',tostring},\n{'lock_delay_ms',tonumber},\n{'details',tostring},\n{'released',tostring},\n{'broken',tostring},\n{'cancelled_until',tonumber},\n{'closed_until',tonumber},\n{'keys_until',tonumber},\n{'waiters_behind',tonumber},\n{'last_ticket',tonumber},\n{'first',tostring},\n},\n}\n_.f1={separator=' ',fields={{'ticket',tonumber},{'entry',tostring}}}\n_.g1={\n'kind',\n'capacity',\n'fence',\n'oldest_fence',\n'released',\n'broken',\n'cancelled_until',\n'closed_until',\n'keys_until',\n'waiters_behind',\n'last_ticket',\n}\nfunction _.h1(a,b)\nfor c,d in ipairs(_.g1)do\nb[d]=a[d]\nend\nreturn b\nend\nfunction _.i1(a)\nreturn a.kind~='mutex'and a.kind~='unused'\nend\n";

export const locksRecordLocalDecodeMutex: string = "function _.j1(a,b)\nif b.attempt=='-'then return end\na.holders[1]={\nattempt=b.attempt,\nowner=b.owner,\nfence=b.fence,\nexpires_at=b.time,\nweight=1,\nmode='exclusive',\nlock_delay_ms=b.lock_delay_ms,\nmetadata=b.details,\n}\nend\n";

export const locksRecordLocalEncodeMutex: string = "function _.k1(a,b)\nlocal c=a.holders[1]\nif not c then return end\nb.used=1\nb.attempt=c.attempt\nb.owner=c.owner\nb.time=c.expires_at\nb.lock_delay_ms=c.lock_delay_ms\nb.details=c.metadata\nend\n";

export const locksRecordLocalDecodeShared: string = "function _.l1(a,b,c)\na.holders=c.holders\na.closed_until=c.closed_until\na.resized_at=c.resized_at\n_.G(a,b,c)\nif a.overflow_weight>0 then a.hidden=c.hidden end\nend\n";

export const locksRecordLocalEncodeShared: string = "function _.m1(a,b)\nlocal c={\nholders=a.holders,\nclosed_until=a.closed_until,\nresized_at=a.resized_at,\nhas_overflow=_.h(a.overflow_weight>0),\nhidden=a.hidden,\n}\nb.used=a.overflow_weight\n_.E(a,b,c)\nb.details=_.W(c)\nend\n";

export const locksRecordDecode: string = "function _.n1(a)\nif string.find(a,'^v%d')then return nil,'newer'end\nlocal b=string.find(a,'\\t',1,true)or#a+1\nlocal c=_.i(_.e1,string.sub(a,1,b-1))\nif not c or not string.find(c.kind,'^%l+$')then return nil,'foreign'end\nlocal d={holders={},overflow_weight=0,hidden={},resized_at=0,roll_call_since=0}\n_.h1(c,d)\nif _.i1(d)then\nlocal e=_.V(c.details)\nif not e then return nil,'newer'end\n_.l1(d,c,e)\nelse\n_.j1(d,c)\nend\nlocal e=_.i(_.f1,c.first)\nif e then d.first=_.Z(e.entry,e.ticket)end\nlocal f=c.attempt~='-'\nif d.first and not f then d.roll_call_since=c.time end\n_.y(d,c)\n_.J(d,string.sub(a,b))\nreturn d\nend\n";

export const locksRecordEncode: string = "function _.o1(a)\nlocal b={used=0,owner='-',attempt='-',lock_delay_ms=0,details='-',first='-'}\n_.h1(a,b)\nb.time=a.roll_call_since\nif _.i1(a)then\n_.m1(a,b)\nelse\n_.k1(a,b)\nend\nif a.first then b.first=_.j(_.f1,a.first)end\n_.z(a,b)\nreturn _.j(_.e1,b).._.K(a)\nend\n";

export const locksRecordBlankText: string = "function _.p1(a,b)\nreturn a..' '..b..' 0 0 0 0 - - 0 - - - 0 0 0 0 0 -'\nend\n";

export const locksLockKeys: string = "function _.y1(a)\nlocal b=_.u1*(a-1)\nreturn{\nindex=a,\nrecord=KEYS[b+1],\nqueue=KEYS[b+2],\nholders=KEYS[b+3],\nexpiries=KEYS[b+4],\ncancelled=KEYS[b+5],\n}\nend\n";

export const locksLockLocalNotALock: string = "function _.z1(a)\nreturn{'kind','',0,a.index}\nend\n";

export const locksLockLocalNextChange: string = "function _.A1(a)\nlocal b\nfor c,d in ipairs(a.holders)do\nif not b or d.expires_at<b then b=d.expires_at end\nend\nreturn math.max(b or 0,a.closed_until)\nend\nfunction _.B1(a)\nreturn{\nfirst=a.first,\nnext_change=_.A1(a),\noverflow_weight=a.overflow_weight,\nroll_call_since=a.roll_call_since,\n}\nend\n";

export const locksLockLocalCollectAttempts: string = "function _.C1(a)\nlocal b={}\nfor c,d in ipairs(a)do\nb[d.attempt]=true\nend\nreturn b\nend\nfunction _.D1(a,b)\nlocal c,d=_.n1(b)\nif d=='newer'then return nil,{'newer',a.index}end\nif not c then return nil,_.z1(a)end\nreturn{\nkeys=a,\nrecord=c,\nsaved_text=b,\nsaved_attempts=_.C1(c.holders),\noutlook_before=_.B1(c),\nis_new=false,\nwas_unused=false,\ncaller=nil,\ncaller_position=nil,\nis_unfinished=false,\nhas_new_leftovers=false,\nhas_skipped=false,\nentry_to_delete=nil,\nis_overflow_cleared=false,\nobsolete_holders={},\nmessages={},\n}\nend\n";

export const locksLockPeek: string = "function _.F1()\nif _.E1==nil then _.E1=redis.pcall('GET',KEYS[1])end\nreturn _.E1\nend\n";

export const locksLockLocalReadText: string = "function _.H1(a)\nif a.index>1 then return redis.pcall('GET',a.record)end\nlocal b=_.F1()\n_.E1=nil\nreturn b\nend\nfunction _.I1(a,b,c)\nlocal d=_.H1(a)\nif type(d)=='table'then return nil,_.z1(a)end\nlocal e,f=_.D1(a,d or _.p1(b or'unused',c or 1))\nif not e then return nil,f end\ne.is_new=not d\ne.was_unused=e.is_new or e.record.kind=='unused'\nif b and e.was_unused then\ne.record.kind=b\ne.record.capacity=c\nend\nreturn e\nend\n";

export const locksLockMismatch: string = "function _.J1(a)\nreturn{'kind',a.record.kind,a.record.capacity,a.keys.index}\nend\n";

export const locksLockReadAs: string = "function _.K1(a,b,c)\nlocal d,e=_.I1(a,b,c)\nif d and d.record.kind~=b then return nil,_.J1(d)end\nreturn d,e\nend\n";

export const locksLockIsCaller: string = "function _.M1(a,b)\nreturn a.caller~=nil and a.caller.entry==b.entry\nend\n";

export const locksAttemptsLocalIsCancelledWaiter: string = "function _.X1(a,b)\nif not _.Q1(a.record)then return false end\nfor c,d in string.gmatch(a.record.cancelled_waiters,'(%d+):([^,]+)')do\nif d==b and tonumber(c)>_.e()then return true end\nend\nreturn _.B(a,b)\nend\nfunction _.Y1(a,b)\nif _.M1(a,b)then return _.W1(a,b.attempt)end\nreturn _.V1(a.record,b.attempt)or _.X1(a,b.attempt)\nend\n";

export const locksNotificationsLocalOPENINGMS: string = "_.a2=500\n";

export const locksNotificationsLocalIsMuted: string = "_.b2=false\nfunction _.c2(a,b)\nlocal c=redis.pcall('PUBLISH',a,b)\nif type(c)=='number'then return c>0 end\n_.b2=true\nreturn true\nend\n";

export const locksNotificationsLocalPollMessage: string = "function _.e2(a,b)\nreturn'first '..a.nonce..' '.._.g(b)\nend\nfunction _.f2(a,b)\nif not a.channel then return true end\nreturn _.c2(a.channel,_.e2(a,b))\nend\n";

export const locksNotificationsTellDeputyToPoll: string = "function _.g2(a,b)\nif not a.channel then return true end\nreturn _.c2(a.channel,_.e2(a,b)..' deputy')\nend\n";

export const locksNotificationsExpectsSubscriber: string = "function _.h2(a)\nif not a.channel or not a.counts_subscribers then return false end\nlocal b=_.e()-_.d(a.ticket)\nreturn b>=math.min(_.a2,a.claim_ms/2)\nend\n";

export const locksNotificationsLocalPostpone: string = "function _.i2(a,b,c)\nif b.channel then table.insert(a.messages,{channel=b.channel,text=c})end\nend\nfunction _.j2(a,b)\n_.i2(a,b,_.e2(b,0))\nend\nfunction _.k2(a,b,c,d)\nlocal e={_.g(c),_.g(_.e()),_.g(d)}\n_.i2(a,b,'granted '..b.nonce..' '..table.concat(e,' '))\nend\n";

export const locksNotificationsPublishPostponed: string = "function _.l2(a)\nfor b,c in ipairs(a.messages)do\n_.c2(c.channel,c.text)\nend\na.messages={}\nend\n";

export const locksLifetimesLocalMEMORYMS: string = "_.n2=60000\n";

export const locksLifetimesLocalQUEUEMS: string = "_.o2=120000\n_.p2=60000\nfunction _.q2(a)\nlocal b=math.ceil(a.fence/1000)\nlocal c=math.max(_.e(),a.closed_until,b)\nfor d,e in ipairs(a.holders)do\nc=math.max(c,e.expires_at+e.lock_delay_ms)\nend\nlocal d=math.max(c+_.n2,a.cancelled_until)\nif a.first then return math.max(d,_.e()+_.o2)end\nreturn d\nend\nfunction _.r2(a)\nlocal b={}\nif a.record.waiters_behind>0 then table.insert(b,a.keys.queue)end\nif a.record.overflow_weight>0 then\ntable.insert(b,a.keys.holders)\ntable.insert(b,a.keys.expiries)\nend\nreturn b\nend\nfunction _.s2(a)\nlocal b=a.record\nlocal c=_.q2(b)\nif c>b.keys_until then\nb.keys_until=c+_.p2\nfor d,e in ipairs(_.r2(a))do\nredis.call('PEXPIRE',e,_.g(b.keys_until-_.e()))\nend\nend\nreturn b.keys_until-_.e()\nend\n";

export const locksLifetimesRenew: string = "function _.t2(a)\nif#_.r2(a)>0 then return _.s2(a)end\na.record.keys_until=0\nreturn _.q2(a.record)-_.e()\nend\n";

export const locksQueueLocalSKIPPEDMS: string = "_.w2=3600000\n";

export const locksQueueLocalBehindFirst: string = "function _.x2(a)\nreturn'('.._.g(a.first.ticket)\nend\n";

export const locksQueueAdd: string = "function _.y2(a,...)\nlocal b=a.record.waiters_behind>0 and a.record.keys_until>_.e()\nif b then return redis.call('ZADD',a.keys.queue,...)end\nreturn _.q(a.keys.queue,_.s2(a),...)\nend\nfunction _.z2(a,b)\nlocal c=redis.call('ZSCORE',a.keys.queue,b.entry)\nif not c then return nil end\nreturn tonumber(c)\nend\nfunction _.A2(a,b)\nreturn b~=nil and a.first~=nil and b>a.first.ticket\nend\n";

export const locksQueueReadBehind: string = "function _.D2(a,b,c)\nif a.record.waiters_behind==0 then return{}end\nlocal d,e=a.keys.queue,_.x2(a.record)\nlocal f=redis.call('ZRANGEBYSCORE',d,e,'+inf','WITHSCORES','LIMIT',b,c)\nlocal g={}\nfor h=1,#f,2 do\nlocal i,j=f[h],tonumber(f[h+1])\nif i~=a.entry_to_delete then table.insert(g,_.Z(i,j))end\nend\nreturn g\nend\n";

export const locksQueueReadLast: string = "function _.E2(a,b)\nlocal c={}\nfor d,e in ipairs(redis.call('ZREVRANGE',a.keys.queue,0,b-1))do\ntable.insert(c,_.Z(e))\nend\nreturn c\nend\n";

export const locksQueueSetFirst: string = "function _.F2(a,b)\na.first=b\nif not b then\na.roll_call_since=0\na.cancelled_waiters=_.t.EMPTY\nreturn\nend\na.last_ticket=math.max(a.last_ticket,math.floor(b.ticket))\nif a.roll_call_since>0 and b.channel then a.roll_call_since=_.e()end\nend\nfunction _.G2(a)\nlocal b=a.record\nlocal c=_.D2(a,0,3)\nif b.waiters_behind>0 then a.has_new_leftovers=true end\nif#c>1 then\nb.waiters_behind=math.max(b.waiters_behind-1,1)\nelse\nb.waiters_behind=0\nend\n_.F2(b,c[1])\nend\n";

export const locksQueueSkip: string = "function _.I2(a,b)\nlocal c=a.record\nlocal d={}\nfor e,f in ipairs(b)do\ntable.insert(d,_.g(-math.floor(f.ticket)))\ntable.insert(d,f.entry)\nend\n_.y2(a,unpack(d))\nlocal e=#b-1\nif c.waiters_behind>0 then\nc.waiters_behind=math.max(c.waiters_behind-e,1)\nend\n_.G2(a)\na.has_skipped=true\nend\n";

export const locksQueueDeleteLeftovers: string = "function _.J2(a,b)\nredis.call('ZREMRANGEBYSCORE',a.keys.queue,0,_.g(b))\nend\nfunction _.K2(a)\nreturn math.floor(a/1000000)\nend\nfunction _.L2(a)\nlocal b=a.record\nif b.waiters_behind==0 then\n_.J2(a,b.last_ticket)\nelseif _.K2(b.first.ticket)~=_.K2(a.outlook_before.first.ticket)then\n_.J2(a,b.first.ticket)\nend\nend\nfunction _.M2(a)\nlocal b=a.keys.queue\nif a.entry_to_delete then redis.call('ZREM',b,a.entry_to_delete)end\nif a.has_new_leftovers then _.L2(a)end\nif a.has_skipped then\nlocal c=(_.e()-_.w2)*1000\nredis.call('ZREMRANGEBYSCORE',b,_.g(-c),'(0')\nend\nend\n";

export const locksOverflowLocalMAXINRECORD: string = "_.Q2=8\n_.R2=4\n";

export const locksOverflowLocalMAXHIDDEN: string = "_.S2=16\n";

export const locksOverflowRead: string = "function _.X2(a,b,c,d)\nif a.record.overflow_weight==0 then return{},false end\nlocal e=redis.call('ZRANGEBYSCORE',a.keys.expiries,'-inf',b,'LIMIT',c,d)\nif#e==0 then return{},false end\nlocal f=redis.call('HMGET',a.keys.holders,unpack(e))\nlocal g={}\nfor h,i in ipairs(e)do\nif f[h]and not _.V2(a.record,i)then\ntable.insert(g,_.U2(i,f[h]))\nelse\na.obsolete_holders[i]=true\nend\nend\nreturn g,#e==d\nend\n";

export const locksOverflowClear: string = "function _.Z2(a)\nif a.record.overflow_weight==0 then return end\na.record.overflow_weight=0\na.record.hidden={}\na.is_overflow_cleared=true\nend\n";

export const locksOverflowFindExpired: string = "function _.a3(a)\nlocal b=_.Y2(a,0)\nif not b then\n_.Z2(a)\nreturn{},false\nend\nif b>_.e()then return{},false end\nreturn _.X2(a,_.g(_.e()),0,_.N2.expiries)\nend\n";

export const locksOverflowHide: string = "function _.b3(a,b)\nif a.record.overflow_weight>0 then a.record.hidden[b]=true end\nend\n";

export const locksOverflowRemove: string = "function _.c3(a,b)\nlocal c=a.record\nlocal d=b.weight>=c.overflow_weight\nif d then return _.Z2(a)end\nc.overflow_weight=c.overflow_weight-b.weight\nc.hidden[b.attempt]=true\na.obsolete_holders[b.attempt]=true\nend\n";

export const locksOverflowLocalDeleteEntries: string = "function _.d3(a,b)\nredis.call('HDEL',a.keys.holders,unpack(b))\nredis.call('ZREM',a.keys.expiries,unpack(b))\nend\nfunction _.e3(a)\nlocal b={}\nfor c in pairs(a.record.hidden)do\nif not a.obsolete_holders[c]then table.insert(b,c)end\nend\nif#b<=_.S2 then return end\n_.d3(a,b)\nfor c,d in ipairs(b)do\na.record.hidden[d]=nil\nend\nend\n";

export const locksOverflowLocalCopyOldest: string = "function _.f3(a,b)\nlocal c=a.keys\nlocal d,e={},{}\nfor f=1,b do\nlocal g=a.record.holders[f]\ntable.insert(d,g.attempt)\ntable.insert(d,_.j(_.T2,g))\ntable.insert(e,_.g(g.expires_at))\ntable.insert(e,g.attempt)\nend\nlocal f=_.s2(a)\nif a.record.overflow_weight>0 then\nredis.call('HSET',c.holders,unpack(d))\nredis.call('ZADD',c.expiries,unpack(e))\nelse\nredis.call('DEL',c.holders,c.expiries)\n_.r(c.holders,f,unpack(d))\n_.q(c.expiries,f,unpack(e))\nend\nend\nfunction _.g3(a)\nlocal b=a.record.holders\nlocal c=#b-_.R2\nfor d=1,c do\nif not a.saved_attempts[b[d].attempt]then return d-1 end\nend\nreturn c\nend\nfunction _.h3(a)\nlocal b=a.record\nif#b.holders<=_.Q2 then return end\nif a.is_overflow_cleared then return end\nlocal c=_.g3(a)\nif c==0 then return end\n_.f3(a,c)\nfor d=1,c do\nlocal e=table.remove(b.holders,1)\nb.overflow_weight=b.overflow_weight+e.weight\nb.hidden[e.attempt]=nil\na.obsolete_holders[e.attempt]=nil\nend\nend\n";

export const locksOverflowCleanUp: string = "function _.i3(a)\nlocal b={}\nfor c in pairs(a.obsolete_holders)do\ntable.insert(b,c)\nend\nif a.is_overflow_cleared then\nredis.call('DEL',a.keys.holders,a.keys.expiries)\nelseif#b>0 then\n_.d3(a,b)\nend\na.is_overflow_cleared=false\na.obsolete_holders={}\nend\nfunction _.k3(a,...)\nlocal b=_.o1(a.record)\nif b~=a.saved_text then redis.call('SET',a.keys.record,b,...)end\na.saved_text=b\nend\n";

export const locksSaveRecord: string = "function _.l3(a)\n_.e3(a)\n_.h3(a)\nlocal b=_.t2(a)\n_.k3(a,'PX',_.g(b))\n_.i3(a)\nend\n";

export const locksHoldersNextFence: string = "function _.v3(a)\nreturn math.max(a.fence+1,_.c())\nend\n";

export const locksHoldersGrant: string = "function _.w3(a,b,c,d)\nlocal e=a.record\nlocal f={\nattempt=b.attempt,\nowner=b.owner,\nfence=d,\nexpires_at=_.e()+c,\nweight=b.weight,\nmode=b.mode,\nlock_delay_ms=b.lock_delay_ms,\nmetadata=b.metadata,\n}\ntable.insert(e.holders,f)\ne.fence=d\nif e.oldest_fence==0 then e.oldest_fence=d end\nreturn f\nend\n";

export const locksHoldersRemove: string = "function _.A3(a,b)\nlocal c=_.o3(a.record,b.attempt)\nif c then\ntable.remove(a.record.holders,c)\n_.b3(a,b.attempt)\nelse\n_.c3(a,b)\nend\nend\n";

export const locksHoldersBreakLease: string = "function _.C3(a,b)\n_.A3(a,b)\na.record.broken=_.u(a.record.broken,b.attempt)\nend\n";

export const locksHoldersExpire: string = "function _.E3(a)\nlocal b=a.record\nlocal c,d=_.a3(a)\nif d then a.is_unfinished=true end\nfor e,f in ipairs(b.holders)do\nif f.expires_at<=_.e()then table.insert(c,f)end\nend\nfor e,f in ipairs(c)do\n_.C3(a,f)\nif f.lock_delay_ms>0 then\nb.closed_until=math.max(b.closed_until,f.expires_at+f.lock_delay_ms)\nif d then b.closed_until=math.max(b.closed_until,_.e()+1)end\nend\nend\nreturn c\nend\n";

export const locksRollCallLocalANSWERSHARE: string = "_.I3=3/4\n";

export const locksRollCallLocalWasUnconfirmed: string = "function _.J3(a,b)\nreturn a.expires_at-_.d(a.fence)<=b\nend\nfunction _.K3(a,b)\nlocal c=a.first\nif not c then return end\nlocal d=_.J3(b,c.claim_ms)\nlocal e=c.channel==nil\nif d and e then\na.roll_call_since=math.max(a.roll_call_since,b.expires_at)\nelseif d or e then\nif a.roll_call_since==0 then a.roll_call_since=_.e()end\nend\nend\n";

export const locksRollCallRemainingMs: string = "function _.L3(a)\nlocal b=a.roll_call_since+math.ceil(a.first.claim_ms*_.I3)\nreturn math.max(b-_.e(),0)\nend\n";

export const locksRollCallIsPresent: string = "function _.M3(a,b)\nreturn a.caller~=nil and _.c1(a.caller,b)\nend\nfunction _.N3(a,b,c)\nif not _.h2(c)then return false end\nif b.silent_channels[c.channel]then return true end\nif b.probes==_.N2.probes then\na.is_unfinished=true\nreturn false\nend\nb.probes=b.probes+1\nlocal d=_.f2(c,0)\nif d then return false end\nb.silent_channels[c.channel]=true\nreturn true\nend\nfunction _.O3(a,b,c)\nif _.M3(a,c)then return false end\nif b.is_overdue then\nif _.c1(a.record.first,c)then return true end\nif not c.channel then return b.is_caller_queued end\nend\nreturn _.N3(a,b,c)\nend\nfunction _.P3(a)\nlocal b=a.record\nlocal c={\nis_overdue=_.L3(b)==0,\nis_caller_queued=false,\nsilent_channels={},\nprobes=0,\n}\nif not _.O3(a,c,b.first)then return{}end\nif c.is_overdue and a.caller then\nc.is_caller_queued=_.A2(b,_.z2(a,a.caller))\nend\nlocal d={b.first}\nfor e,f in ipairs(_.D2(a,0,_.N2.reads))do\nif not _.O3(a,c,f)then return d end\ntable.insert(d,f)\nend\nif#d>_.N2.reads then a.is_unfinished=true end\nreturn d\nend\nfunction _.Q3(a,b,c)\nlocal d=not a.is_unfinished\nif d then return true end\nif _.c1(b,c)then return false end\nreturn c.channel~=nil\nend\nfunction _.R3(a)\nlocal b=a.record\nlocal c=b.roll_call_since\nlocal d=_.P3(a)\nif#d==0 then return false end\n_.I2(a,d)\nif not b.first then return true end\nif _.Q3(a,d[1],b.first)then\nb.roll_call_since=_.e()\nelse\nb.roll_call_since=c\nend\nreturn true\nend\n";

export const locksWatchersLocalMAXGUESSES: string = "_.T3=4\n_.U3=1/4\nfunction _.V3(a)\nlocal b,c=a.outlook_before,_.B1(a.record)\nreturn c.first~=b.first\nor c.next_change~=b.next_change\nor c.overflow_weight~=b.overflow_weight\nor c.roll_call_since~=b.roll_call_since\nend\nfunction _.W3(a)\nif not a.caller_position then return false end\nlocal b=a.caller.claim_ms\nlocal c=_.G3(a.record)>b*_.U3\nreturn c and _.F3(a)<=b\nend\n_.X3=10\nfunction _.Y3(a)\nlocal b,c=a.record.first,a.caller_position\nif not c or c<=_.X3 then return false end\nif not b.channel or not a.caller.channel then return false end\nif _.c1(b,a.caller)then return false end\nlocal d=c-2\nlocal e=d-1\nlocal f=_.D2(a,e,1)[1]\nif not f or not _.c1(b,f)then return false end\nfor g,h in ipairs(_.D2(a,0,math.min(d,_.N2.reads)))do\nif not _.c1(b,h)then return false end\nend\nreturn true\nend\nfunction _.Z3(a)\nif a.record.roll_call_since>0 and not a.is_unfinished then\nreturn _.L3(a.record)\nend\nreturn _.F3(a)\nend\nfunction _.a4(a,b,c,d)\nlocal e={}\nif a.record.first.channel then e[a.record.first.channel]=true end\nlocal f=0\nfor g,h in ipairs(b)do\nif f==d then return false end\nif not h.channel then return true end\nif not e[h.channel]then\nif _.g2(h,c)then return true end\ne[h.channel]=true\nf=f+1\nend\nend\nreturn false\nend\nfunction _.b4(a)\nif a.record.waiters_behind==0 then return end\nlocal b=_.Z3(a)\nif a.caller_position and _.g2(a.caller,b)then return end\nlocal c=_.N2.probes\nif not a.record.first.counts_subscribers then c=_.T3 end\nlocal d=_.D2(a,0,_.N2.reads)\nlocal e=_.a4(a,d,b,c)\nlocal f=a.record.waiters_behind<=c\nif e or f then return end\n_.a4(a,_.E2(a,_.T3),b,_.T3)\nend\nfunction _.c4(a)\nlocal b=a.record\nif not b.first then return end\nif _.M1(a,b.first)then return end\nif a.is_unfinished or _.V3(a)or _.W3(a)then\nlocal c=_.f2(b.first,_.F3(a))\nlocal d=not c or b.roll_call_since>0\nif d then return _.b4(a)end\nend\nif _.Y3(a)then\n_.g2(a.caller,_.Z3(a))\nend\nend\nfunction _.e4(a)\n_.l3(a)\n_.M2(a)\n_.l2(a)\n_.c4(a)\nend\n";

export const locksHandoverLocalHasTimedOut: string = "function _.g4(a,b)\nif b.max_queue_ms==0 or _.M1(a,b)then return false end\nlocal c=b.ticket/1000\nreturn c+b.max_queue_ms<_.e()\nend\nfunction _.h4(a,b)\nif b.weight>_.s3(a.record,b)then return false end\nif _.H(a.record,b)then return false end\nreturn not _.p3(a,b.attempt)and not _.Y1(a,b)\nend\nfunction _.i4(a,b)\nlocal c=math.min(b.ttl_ms,b.claim_ms)\nlocal d=_.v3(a.record)\na.record.roll_call_since=0\n_.G2(a)\n_.w3(a,b,c,d)\nif not _.M1(a,b)then _.k2(a,b,d,c)end\nend\nfunction _.j4(a,b)\nreturn a.record.roll_call_since>0 and not _.M3(a,b)\nend\nfunction _.k4(a)\nlocal b,c=a.record,a.record.first\nif _.g4(a,c)then\n_.G2(a)\nelseif not _.h4(a,c)then\n_.G2(a)\n_.j2(a,c)\nelseif _.j4(a,c)then\nif a.has_skipped then return false end\nreturn _.R3(a)\nelseif not _.u3(b,c)then\nb.roll_call_since=0\nreturn false\nelse\n_.i4(a,c)\nend\nreturn true\nend\n";

export const locksHandoverExpire: string = "function _.l4(a)\nfor b,c in ipairs(_.E3(a))do\n_.K3(a.record,c)\nend\nend\n";

export const locksHandoverPromote: string = "function _.m4(a)\nfor b=1,_.N2.promotions do\nif not a.record.first or not _.k4(a)then return end\nend\nif a.record.first then a.is_unfinished=true end\nend\n";

export const locksHandoverCatchUp: string = "function _.n4(a)\n_.l4(a)\n_.m4(a)\nend\n";

export const locksHoldersMoveToRecord: string = "function _.x3(a,b)\nif _.o3(a.record,b.attempt)then return end\n_.c3(a,b)\ntable.insert(a.record.holders,b)\nend\n";

export const locksHoldersExtend: string = "function _.y3(a,b,c)\nif b.expires_at>=_.e()+c then return end\n_.x3(a,b)\nb.expires_at=_.e()+c\nend\n";

export const locksHoldersRaiseFence: string = "function _.z3(a,b,c)\nif b.fence>=c then return end\n_.x3(a,b)\nb.fence=c\na.record.fence=math.max(a.record.fence,c)\nend\n";

export const locksExtraFieldsDecodeUncontended: string = "function _.L(a,b)\nlocal c,d=string.match(b,'^\\trenewed (%d+):(%d+)$')\na.renewed_at=d\nreturn a.is_held and c==a.fence\nend\n";

export const locksExtraFieldsEncodeUncontended: string = "function _.M(a)\nlocal b=''\nif not a.is_held then return b end\nif a.is_writing then b='\\twriting '..a.fence end\nif a.renewed_at then b=b..'\\trenewed '..a.fence..':'..a.renewed_at end\nreturn b\nend\n";

export const locksWaiterLocalUNCONTENDED: string = "_.a1='^(%S+) (%S+) (%d+) 1 exclusive 0 %d+ %d+ %S+ [^~ ]*~?!? (%S+)$'\nfunction _.b1(a)\nlocal b,c,d,e=string.match(a,_.a1)\nif not b then return nil end\nreturn b,c,tonumber(d),e\nend\n";

export const locksRecordLocalUNCONTENDED: string = "_.q1='^mutex 1 [01] (%d+) (%d+) (%d+) (%S+) (%S+) 0 (%S+) (%S+) (%S+) (%d+) 0 0 0 (%d+) %-(.*)'\nfunction _.r1(a)\nlocal b,c,d,e,f,g,h,i,j,k,l=\nstring.match(a,_.q1)\nif not b then return nil end\nlocal m={\nfence=b,\noldest_fence=c,\nis_held=f~='-',\nexpires_at=d,\nowner=e,\nattempt=f,\nmetadata=g,\nreleased=h,\nbroken=i,\ncancelled_until=j,\nlast_ticket=k,\n}\nif l==''or _.L(m,l)then return m end\nreturn nil\nend\n";

export const locksRecordEncodeUncontended: string = "function _.s1(a)\nlocal b,c='0','0 - - 0 -'\nif a.is_held then\nb='1'\nc=a.expires_at..' '..a.owner..' '..a.attempt..' 0 '..a.metadata\nend\nlocal d='mutex 1 '..b..' '..a.fence..' '..a.oldest_fence..' '..c\nlocal e=a.cancelled_until..' 0 0 0 '..a.last_ticket..' -'\nlocal f=_.M(a)\nreturn d..' '..a.released..' '..a.broken..' '..e..f\nend\n";

export const locksLockReplacePeeked: string = "function _.G1(a)\n_.E1=a\nend\n";

export const locksLifetimesOfUncontended: string = "function _.u2(a,b)\nlocal c=math.max(b,math.ceil(tonumber(a.fence)/1000))\nreturn math.max(c+_.n2,tonumber(a.cancelled_until))-_.e()\nend\n";

export const locksFastPathLocalRead: string = "function _.H4()\nlocal a=_.F1()or _.p1('mutex','1')\nif type(a)~='string'then return nil end\nreturn _.r1(a)\nend\n";

export const locksFastPathLocalSave: string = "function _.I4(a,...)\nlocal b=_.s1(a)\nif b~=_.F1()then redis.call('SET',KEYS[1],b,...)end\n_.G1(b)\nend\n";

export const locksFastPathLocalSaveLease: string = "function _.J4(a,b)\na.expires_at=_.g(b)\n_.I4(a,'PX',_.g(_.u2(a,b)))\nend\n";

export const locksFastPathAcquire: string = "function _.K4(a,b,c)\nif a~='mutex'or b~='1'then return nil end\nlocal d,e,f,g=_.b1(c)\nlocal h=d and _.H4()\nif not h or h.is_held then return nil end\nlocal i=_.e()\nif _.v(h.released,d)or _.v(h.broken,d)then return nil end\nif tonumber(h.cancelled_until)>i then return nil end\nlocal j=_.v3({fence=tonumber(h.fence)})\nh.fence=_.g(j)\nif h.oldest_fence=='0'then h.oldest_fence=h.fence end\nh.is_held,h.attempt,h.owner,h.metadata=true,d,e,g\n_.J4(h,i+f)\nreturn{'granted',j,f,e,i}\nend\n";

export const locksValueRead: string = "function _.u5(a)\nlocal b=redis.pcall('GET',a)\nif type(b)=='table'then return{'other-type'}end\nif b then return{'found',b,redis.sha1hex(b)}end\nreturn{'missing'}\nend\n";

export const locksAcquireLocalMODES: string = "_.x4={\n['try']={},\n['wait']={waits=true},\n['barge-try']={barges=true},\n['barge']={barges=true,waits=true},\n['barge-steal']={barges=true,steals=true},\n}\nfunction _.y4(a,b,c,d,e)\nreturn{\nkind=a,\ncapacity=tonumber(b),\nwaiter=_.Z(c),\nwaits=_.x4[d].waits,\nbarges=_.x4[d].barges,\nsteals=_.x4[d].steals,\nmax_waiters=tonumber(e),\n}\nend\n";

export const locksQueueLength: string = "function _.B2(a)\nif not a.first then return 0 end\nreturn a.waiters_behind+1\nend\n";

export const locksQueueCountBehind: string = "function _.C2(a,b)\nlocal c='+inf'\nif b then c=_.g(b)end\nreturn redis.call('ZCOUNT',a.keys.queue,_.x2(a.record),c)\nend\n";

export const locksQueueLeave: string = "function _.H2(a,b)\nlocal c=a.record\nif c.first and c.first.entry==b.entry then return _.G2(a)end\nlocal d=_.z2(a,b)\nif not d then return end\na.entry_to_delete=b.entry\nif _.B2(c)<=1 then return end\nc.waiters_behind=_.C2(a)\nif _.A2(c,d)then c.waiters_behind=c.waiters_behind-1 end\nend\n";

export const locksHoldersBreakAll: string = "function _.D3(a)\nlocal b=a.record\nif b.overflow_weight>0 or#b.holders>_.t.MAX_LENGTH then\nb.oldest_fence=b.fence+1\nend\nlocal c=_.X2(a,'+inf',0,_.t.MAX_LENGTH)\nfor d,e in ipairs(c)do\n_.C3(a,e)\nend\n_.Z2(a)\nwhile#b.holders>0 do\n_.C3(a,b.holders[1])\nend\nend\n";

export const locksJoinLocalCountAsLast: string = "function _.p4(a,b)\na.last_ticket=b\na.waiters_behind=a.waiters_behind+1\nreturn _.B2(a)\nend\nfunction _.q4(a,b)\nlocal c=a.record\nc.last_ticket=math.max(c.last_ticket,math.floor(b))\nc.waiters_behind=math.max(c.waiters_behind,1)\nreturn _.C2(a,b)+1\nend\nfunction _.r4(a,b,c)\nredis.call('ZADD',a.keys.queue,_.g(c),b.entry)\na.record.waiters_behind=a.record.waiters_behind+1\nreturn _.C2(a,c)+1\nend\nfunction _.s4(a,b,c)\nlocal d,e=a.record,a.record.first\n_.l3(a)\n_.J2(a,e.ticket)\nredis.call('ZADD',a.keys.queue,_.g(e.ticket),e.entry)\nd.waiters_behind=d.waiters_behind+1\na.entry_to_delete=b.entry\nb.ticket=c\n_.F2(d,b)\nreturn 1\nend\nfunction _.t4(a,b,c)\nif c>a.record.first.ticket then return _.r4(a,b,c)end\nreturn _.s4(a,b,c)\nend\nfunction _.u4(a,b)\nlocal c=a.record\nlocal d=math.max(c.last_ticket+1,_.c())\nif not c.first then\nb.ticket=d\n_.F2(c,b)\nend\nif c.first.entry==b.entry then return 1 end\nlocal e=_.y2(a,'NX',_.g(d),b.entry)==1\nif e then return _.p4(c,d)end\nlocal f=_.z2(a,b)\nif _.A2(c,f)then return _.q4(a,f)end\nlocal g=f<0\nif g then return _.t4(a,b,math.floor(-f))end\nredis.call('ZADD',a.keys.queue,_.g(d),b.entry)\nreturn _.p4(c,d)\nend\nfunction _.v4(a,b,c)\nlocal d=a.record.first\nif c==0 or not d or d.entry==b.entry then return false end\nlocal e=_.C2(a)+1>=c\nreturn e and _.z2(a,b)==nil\nend\nfunction _.z4(a)\nreturn{'granted',a.fence,a.expires_at-_.e(),a.owner,_.e()}\nend\nfunction _.A4(a,b,c)\nreturn{b,_.F3(a),_.G3(a.record),c,_.e()}\nend\nfunction _.B4(a,b,c)\nlocal d=b.waiter\nif c.expires_at<=_.e()then return{'ended'}end\nif d.weight>c.weight then return{'ended'}end\nlocal e=b.barges or c.owner~=d.owner\nif e and a.record.first then _.H2(a,d)end\n_.y3(a,c,d.ttl_ms)\nreturn _.z4(c)\nend\nfunction _.C4(a,b)\nif a.record.first then _.H2(a,b)end\nreturn _.z4(_.w3(a,b,b.ttl_ms,_.v3(a.record)))\nend\nfunction _.D4(a,b)\nlocal c=b.waiter\nlocal d=_.B2(a.record)\nif not b.waits then return _.A4(a,'held',d)end\nif _.v4(a,c,b.max_waiters)then return _.A4(a,'full',d)end\nlocal e=_.u4(a,c)\nif e==1 and _.u3(a.record,c)then return _.C4(a,c)end\na.caller_position=e\nreturn _.A4(a,'queued',e)\nend\nfunction _.E4(a,b)\nlocal c,d=a.record,b.waiter\nlocal e=_.p3(a,d.attempt)\nif e then return _.B4(a,b,e)end\nif _.W1(a,d.attempt)then return{'ended'}end\nif d.weight>_.s3(c,d)then return _.J1(a)end\nif b.steals then\n_.D3(a)\nc.closed_until=0\nend\nlocal f=not c.first or b.barges\nif f and _.u3(c,d)then return _.C4(a,d)end\nreturn _.D4(a,b)\nend\nfunction _.F4(a,b)\nif a.record.kind~=b.kind then return _.J1(a)end\na.caller=b.waiter\n_.l4(a)\nif not b.steals then _.m4(a)end\nlocal c=_.E4(a,b)\nif b.steals then _.m4(a)end\n_.e4(a)\nreturn c\nend\n";

export const locksNotificationsMarkIfMuted: string = "function _.d2(a)\nif _.b2 then table.insert(a,'muted')end\nreturn a\nend\n";

export const locksAttemptsLocalCANCELLEDMS: string = "_.O1=60000\n";

export const locksAttemptsLocalNoteCancellation: string = "function _.R1(a)\nif not _.Q1(a)then a.has_cancelled_set=false end\na.cancelled_until=math.ceil((_.e()+_.O1)/1000)*1000\nreturn a.cancelled_until-_.e()\nend\n";

export const locksAttemptsCancel: string = "function _.S1(a,b)\nlocal c=a.record\nlocal d=_.R1(c)\nredis.call('SET',_.P1(a,b),'1','PX',_.g(d))\nif c.first then\nlocal e=_.g(c.cancelled_until)..':'..b\nc.cancelled_waiters=_.u(c.cancelled_waiters,e)\nend\nend\n";

export const locksHoldersFindOwn: string = "function _.q3(a,b,c)\nlocal d=_.p3(a,b)\nif d and d.owner==c then return d end\nreturn nil\nend\n";

export const locksHoldersRelease: string = "function _.B3(a,b)\n_.A3(a,b)\na.record.released=_.u(a.record.released,b.attempt)\nend\n";

export const locksLockIsNewer: string = "function _.L1(a)\nreturn a~=nil and a[1]=='newer'\nend\n";

export const locksFastPathFindOwn: string = "function _.L4(a)\nlocal b=_.H4()\nif not b or not b.is_held then return nil end\nif b.attempt~=a.attempt or b.owner~=a.owner then return nil end\nreturn b\nend\n";

export const locksFastPathHasExpired: string = "function _.M4(a)\nreturn tonumber(a.expires_at)<=_.e()\nend\n";

export const locksFastPathExtend: string = "function _.N4(a,b)\nlocal c=math.max(tonumber(a.expires_at),_.e()+b)\na.renewed_at=_.g(_.e())\n_.J4(a,c)\nreturn c-_.e()\nend\n";

export const locksListingLocalMAXSTALE: string = "_.R4=24\nfunction _.S4(a,b)\nif a.expires_at~=b.expires_at then return a.expires_at<b.expires_at end\nreturn a.fence<b.fence\nend\nfunction _.T4(a,b)\nlocal c=_.X2(a,'+inf',0,b+_.R4)\nfor d,e in ipairs(a.record.holders)do\ntable.insert(c,e)\nend\ntable.sort(c,_.S4)\nwhile#c>b do\ntable.remove(c)\nend\nreturn c\nend\nfunction _.U4(a,b)\nfor c,d in ipairs(b)do\ntable.insert(a,d)\nend\nend\n";

export const locksNewKeyHasPlaceholder: string = "function _.s(a)\nreturn redis.call('HGET',a,_.m)~=false\nend\n";

export const locksMembershipLocalTable: string = "_.V4={VOTING='voting',RECOVERING='barred'}\n";

export const locksMembershipRecoversIn: string = "function _.h5(a)\nreturn math.max(a.recovered_at-_.e(),0)\nend\n";

export const locksMembershipLocalUNKNOWNRUN: string = "_.W4='-'\n";

export const locksMembershipLocalSTORED: string = "_.X4={\nseparator=' ',\nfields={\n{'state',tostring},\n{'epoch',tostring},\n{'recovered_at',tonumber},\n{'min_fence',tonumber},\n{'max_fence',tonumber},\n{'recovery_ms',tonumber},\n{'run_id',tostring},\n},\n}\n";

export const locksMembershipLocalDecode: string = "function _.Y4(a)\nlocal b,c=string.match(a,'^([^\\t]*)(.*)$')\nlocal d=_.i(_.X4,b)\nif not d or string.find(d.run_id,' ',1,true)then return nil end\nif d.state~=_.V4.VOTING and d.state~=_.V4.RECOVERING then return nil end\nd.extra=c\nreturn d\nend\n";

export const locksMembershipSave: string = "function _.Z4(a)\nredis.call('SET',KEYS[#KEYS],_.j(_.X4,a)..a.extra)\nend\n";

export const locksMembershipRead: string = "function _.a5()\nlocal a=redis.pcall('GET',KEYS[#KEYS])\nif not a then return nil,false end\nif type(a)~='string'then return nil,true end\nlocal b=_.Y4(a)\nreturn b,b==nil\nend\nfunction _.b5(a)\nif a=='durable'then return _.W4 end\nlocal b=redis.pcall('INFO','server')\nif type(b)~='string'then return _.W4 end\nreturn string.match(b,'run_id:(%w+)')or _.W4\nend\n";

export const locksMembershipLocalHasRestarted: string = "function _.c5(a,b)\nreturn b~=_.W4 and a.run_id~=_.W4 and b~=a.run_id\nend\nfunction _.d5(a,b,c)\na=a or{min_fence=0,max_fence=0,recovery_ms=0,extra=''}\nlocal d=math.max(a.recovery_ms,b.recovery_ms)\nlocal e={\nstate=_.V4.RECOVERING,\nepoch=b.new_epoch,\nrecovered_at=_.e()+d,\nmin_fence=a.min_fence,\nmax_fence=a.max_fence,\nrecovery_ms=d,\nrun_id=c,\nextra=a.extra,\n}\n_.Z4(e)\nreturn e\nend\nfunction _.e5(a,b,c)\nlocal d=math.max(b.recovery_ms-a.recovery_ms,0)\nlocal e=c~=_.W4 and c~=a.run_id\nif d==0 and not e then return end\nif e then a.run_id=c end\na.recovery_ms=a.recovery_ms+d\nif a.state==_.V4.RECOVERING then a.recovered_at=a.recovered_at+d end\n_.Z4(a)\nend\nfunction _.f5(a)\nlocal b,c=_.a5()\nif c then return nil end\nlocal d=_.b5(a.restarts)\nif not b or _.c5(b,d)then return _.d5(b,a,d)end\n_.e5(b,a,d)\nreturn b\nend\n";

export const locksFastPathRelease: string = "function _.P4(a)\na.is_held=false\na.released=_.u(a.released,a.attempt)\n_.I4(a,'KEEPTTL')\nend\n";

export const locksSaveKeepingTtl: string = "function _.m3(a)\n_.e3(a)\n_.k3(a,'KEEPTTL')\n_.i3(a)\nend\n";

export const locksReleaseWasReleased: string = "function _.k5(a,b)\nif _.v(a.released,b.attempt)then return true end\nif a.oldest_fence==0 then return false end\nlocal c=a.oldest_fence<=b.fence and b.fence<=a.fence\nreturn c and not _.v(a.broken,b.attempt)\nend\n";

export const locksReleaseRun: string = "function _.l5(a,b)\nlocal c=_.p3(a,b.attempt)\nlocal d=c~=nil and c.owner==b.owner\nlocal e=c==nil and _.k5(a.record,b)\nif d then _.B3(a,c)end\nif a.record.first then\n_.n4(a)\n_.e4(a)\nelseif d then\n_.m3(a)\nend\nreturn d or e\nend\n";

export const locksTriesLocalCOUNTERLENGTH: string = "_.n5=4\nfunction _.o5(a)\nreturn string.sub(a,1,#a-_.n5)\nend\nfunction _.p5(a,b)\nreturn _.o5(a)==_.o5(b)\nend\n";

export const locksMembershipNoteFence: string = "function _.i5(a,b)\nif b<=a.max_fence then return end\na.max_fence=b\n_.Z4(a)\nend\n";

export const locksLegacyCancel: string = "function _.A(a,b,c)\nlocal d=a.keys.cancelled\na.record.has_cancelled_set=true\n_.q(d,c,_.g(_.e()+c),b)\nredis.call('ZREMRANGEBYSCORE',d,'-inf',_.g(_.e()))\nend\n";

export const locksAttemptsCancelOther: string = "function _.T1(a,b)\n_.A(a,b,_.R1(a.record))\nend\n";

export const locksTriesMarkAsShared: string = "function _.r5(a,b)\n_.T1(a,'+'..b)\nend\n";

export const locksTriesIsShared: string = "function _.s5(a,b)\nreturn _.U1(a,'+'..b)\nend\n";

export const locksTriesBelongsTo: string = "function _.q5(a,b)\nreturn string.sub(a,1,#b+1)==b..'.'\nend\n";

export const locksValueHasDigest: string = "function _.v5(a,b)\nif b==''then return a[1]=='missing'end\nreturn a[3]==b\nend\n";

export const locksFastPathBeginWrite: string = "function _.O4(a)\na.is_writing=true\n_.I4(a,'KEEPTTL')\nend\n";

export const locksWriteOnceLocalFAILURES: string = "_.x5={'conflict','uncertain'}\nfunction _.y5(a,b)\nreturn'+'..a..':'..b\nend\nfunction _.B5(a,b)\nfor c,d in ipairs(_.x5)do\nif _.v(a.released,_.y5(d,b))then return d end\nend\nreturn nil\nend\n";

export const locksWriteOnceBegin: string = "function _.z5(a,b)\nb.is_writing=true\n_.m3(a)\nend\n";

export const locksWriteOnceFail: string = "function _.A5(a,b,c)\n_.B3(a,b)\na.record.released=_.u(a.record.released,_.y5(c,b.attempt))\n_.n4(a)\n_.e4(a)\nend\n";

export const locksMembershipReadIfVoting: string = "function _.g5(a)\nlocal b=_.a5()\nif not b or b.state~=_.V4.VOTING then return nil end\nlocal c=_.b5(a)\nif c~=_.W4 and c~=b.run_id then return nil end\nreturn b\nend\n";
