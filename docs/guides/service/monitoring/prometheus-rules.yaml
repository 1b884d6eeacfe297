# Alert rules for Holdfast lock service metrics. Load them with `rule_files`. The dashboard shows which lock or job is
# affected.
groups:
  - name: holdfast
    rules:
      # `job` must match your scrape's `job_name`.
      - alert: HoldfastScrapeFailed
        expr: >-
          up{job="holdfast"} == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "Prometheus can't scrape the service, so other alerts may be missing or falsely resolved."
      - alert: HoldfastLockWaitedFor
        expr: >-
          max by (tenant) (holdfast_lock_longest_wait_seconds) > 300
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "Somebody has waited for a lock for more than 5 minutes."
      - alert: HoldfastLockHeld
        expr: >-
          max by (tenant) (holdfast_lock_longest_hold_seconds) > 3600
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "A lock has been held for more than an hour."
      - alert: HoldfastLosses
        expr: >-
          sum by (tenant) (increase(holdfast_lock_events_total{type=~"lost|expired"}[15m])) > 0
        labels: { severity: warning }
        annotations:
          summary: "A lease ended before its holder was done: a crash, a pause, or a ttlMs that is too short."
      - alert: HoldfastJobOverdue
        expr: >-
          max by (tenant) (holdfast_jobs_overdue) > 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "A job was due and has not succeeded."
      - alert: HoldfastJobFailed
        expr: >-
          max by (tenant) (holdfast_jobs_failed) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "A job has failed and has not succeeded since."
      - alert: HoldfastIncomplete
        expr: >-
          min by (tenant) (holdfast_locks_complete * holdfast_jobs_complete) == 0 or holdfast_tenants_complete == 0
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: "The service does not see all locks, jobs or tenants, so other alerts may be missing."
      - alert: HoldfastSlowGrants
        expr: >-
          histogram_quantile(0.99, sum by (le, tenant) (rate(holdfast_lock_wait_seconds_bucket{outcome="acquired"}[15m]))) > 10
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "One in a hundred waits for more than 10 seconds."
      - alert: HoldfastUnderReplicated
        expr: >-
          increase(holdfast_under_replicated_total[15m]) > 0
        labels: { severity: warning }
        annotations:
          summary: "Too few replicas acknowledged a grant."
