# Alert rules for Prometheus. The durations and thresholds suit most clusters; see docs/monitoring.md.
groups:
  - name: annulus
    rules:
      - alert: AnnulusAllNodesDown
        expr: absent(annulus_serving)
        for: 30s
        labels: {severity: critical}
        annotations: {summary: "No Annulus node answers Prometheus", mend: "Start the nodes, or fix the scrape configuration.", runbook: docs/runbooks/node-lost.md}
      # A ring gets its region name with its first link and loses it with its last, so a ring without one is compared by its cluster name only.
      - alert: AnnulusRingDown
        expr: >-
          group by (job, cluster_name, own_region) (last_over_time(annulus_info{own_region!=""}[1d]))
          unless on (job, cluster_name, own_region) annulus_info
          unless on (job, cluster_name) annulus_info{own_region=""}
          or group by (job, cluster_name) (last_over_time(annulus_info{own_region=""}[1d]))
          unless on (job, cluster_name) annulus_info
        for: 30s
        labels: {severity: critical}
        annotations: {summary: "No node of {{ $labels.cluster_name }} {{ $labels.own_region }} is running or reachable", mend: "Start the nodes, or check the network.", runbook: docs/runbooks/node-lost.md}
      - alert: AnnulusScrapeFailing
        expr: >-
          up == 0 and on (job, instance) last_over_time(annulus_serving[1d])
          unless on (job) annulus_members{status="maintenance"} > 0
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} does not answer Prometheus, so its other alerts cannot fire", mend: "Start the node, or check its HTTP port and the login.", runbook: docs/runbooks/node-lost.md}
      - alert: AnnulusNotServing
        expr: annulus_serving == 0
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} is not serving requests", mend: "Run kv:doctor on the node.", runbook: docs/runbooks/unhealthy.md}
      - alert: AnnulusStorageFenced
        expr: annulus_storage_open == 0
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} does not accept writes", mend: "Check the disk, then restart the node.", runbook: docs/runbooks/disk-full.md}
      - alert: AnnulusKeysWithoutQuorum
        expr: annulus_keys_without_quorum_ratio > 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.keyspace }}: some keys have too few replicas that serve them", mend: "Run kv:status, which names the nodes that are down or full.", runbook: docs/runbooks/node-lost.md}
      - alert: AnnulusProblems
        expr: max by (job, cluster_name, own_region, kind) (annulus_cluster_problem{severity="warning",kind!="down"} * on (job, instance) group_left (cluster_name, own_region) annulus_info) > 0
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.cluster_name }} {{ $labels.own_region }} has a problem of kind {{ $labels.kind }}", mend: "Run kv:status on any node.", runbook: docs/runbooks/unhealthy.md}
      - alert: AnnulusCallsFail
        expr: max by (job, cluster_name, own_region, kind) (annulus_cluster_problem{severity="error"} * on (job, instance) group_left (cluster_name, own_region) annulus_info) > 0
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "Calls to {{ $labels.cluster_name }} {{ $labels.own_region }} fail because of a problem of kind {{ $labels.kind }}", mend: "Run kv:status on any node.", runbook: docs/runbooks/unhealthy.md}
      - alert: AnnulusLoopDown
        expr: annulus_problem{kind="loop"} > 0
        for: 30s
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }}: the event loop is dead or stuck", mend: "Take a thread dump, then restart the node.", runbook: docs/runbooks/unhealthy.md}
      - alert: AnnulusCallbacksBlocked
        expr: annulus_problem{kind="callbacks"} > 0
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }}: a consumer's callbacks are blocked", mend: "Run kv:status on the node to find the bundle and the blocking code.", runbook: docs/runbooks/unhealthy.md}
      - alert: AnnulusHintsStuck
        expr: annulus_problem{kind="hints"} > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }}: hinted handoff is stalled", mend: "Run kv:status on the node to find the target of the hints.", runbook: docs/runbooks/unhealthy.md}
      - alert: AnnulusJobStalled
        expr: annulus_problem{kind="job"} > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }}: a topology change is stalled", mend: "Run kv:jobs to see what it is waiting for.", runbook: docs/runbooks/unhealthy.md}
      - alert: AnnulusVotersUnreachable
        expr: annulus_problem{kind="voters"} > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} cannot reach a majority of the voters", mend: "Start the voters that kv:status lists.", runbook: docs/runbooks/unhealthy.md}
      - alert: AnnulusMemberDown
        expr: annulus_members{status="down"} > 0
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} has seen members down for 15 minutes", mend: "Start them. If they are permanently lost, kv:doctor says what to do.", runbook: docs/runbooks/node-lost.md}
      - alert: AnnulusRingsDiffer
        expr: >-
          max by (job, cluster_name, own_region) (annulus_ring_epoch * on (job, instance) group_left (cluster_name, own_region) annulus_info)
          - min by (job, cluster_name, own_region) (annulus_ring_epoch * on (job, instance) group_left (cluster_name, own_region) annulus_info) > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "Nodes of {{ $labels.cluster_name }} {{ $labels.own_region }} use different ring epochs", mend: "Check the network between them with kv:net.", runbook: docs/runbooks/network-cut.md}
      - alert: AnnulusOldHints
        expr: annulus_hint_oldest_seconds > 3600 unless on(instance) annulus_members{status="maintenance"} > 0
        labels: {severity: warning}
        annotations: {summary: "Hints for {{ $labels.owner }} are more than an hour old", mend: "Start that node, or replace it with kv:replace.", runbook: docs/runbooks/node-lost.md}
      - alert: AnnulusDiskFull
        expr: annulus_disk_usable_bytes < 10e9
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} has less than 10 GB of free disk space", mend: "Run kv:storage to see what takes the space. Delete data or snapshots, or add nodes. Writes are refused below reserve.bytes.", runbook: docs/runbooks/disk-full.md}
      - alert: AnnulusDamage
        expr: annulus_quarantined_ranges > 0
        for: 30m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} has corrupt ranges that are not being repaired", mend: "Run kv:status on the node to see what the repair is waiting for.", runbook: docs/runbooks/damage.md}
      - alert: AnnulusRepairBehind
        expr: annulus_problem{kind="repair"} > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }}: anti-entropy is failing or behind", mend: "Run kv:repair --status on the node to see the cause.", runbook: docs/runbooks/unhealthy.md}
      - alert: AnnulusPurgeBehind
        expr: annulus_problem{kind="purge"} > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }}: tombstones are not being purged", mend: "Run kv:tombstones on the node to see the cause.", runbook: docs/runbooks/unhealthy.md}
      - alert: AnnulusRetirementFailing
        expr: annulus_problem{kind="retirement"} > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }}: old version vector entries are not being retired", mend: "Run kv:tombstones and kv:doctor on the node.", runbook: docs/runbooks/unhealthy.md}
      - alert: AnnulusSingletonMissing
        expr: annulus_singletons_missing > 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} offers a singleton that is not known to run anywhere", mend: "Run kv:status on the node to see its name and the cause.", runbook: docs/runbooks/unhealthy.md}
      - alert: AnnulusLeasesHeldBack
        expr: annulus_problem{kind="leases"} > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} cannot grant a lease, because an earlier holder may be left", mend: "Run kv:status on the node to see what it is waiting for.", runbook: docs/runbooks/unhealthy.md}
      - alert: AnnulusBackupFailed
        expr: max by (job, cluster_name, own_region) (annulus_backup_failed * on (job, instance) group_left (cluster_name, own_region) annulus_info) > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "The last backup of {{ $labels.cluster_name }} {{ $labels.own_region }} failed or is incomplete", mend: "Run kv:backup status to see the cause.", runbook: docs/runbooks/backup.md}
      - alert: AnnulusBackupOverdue
        expr: max by (job, cluster_name, own_region) (annulus_backup_overdue * on (job, instance) group_left (cluster_name, own_region) annulus_info) > 0
        for: 5m
        labels: {severity: critical}
        annotations: {summary: "The last good backup of {{ $labels.cluster_name }} {{ $labels.own_region }} is too old", mend: "Run kv:backup status to see the cause.", runbook: docs/runbooks/backup.md}
      - alert: AnnulusRegionLinkHeldUp
        expr: annulus_problem{kind="regions"} > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }}: a link to another region is down, paused or refused", mend: "Run kv:regions to see the cause.", runbook: docs/runbooks/regions.md}
      - alert: AnnulusRegionLag
        expr: max by (region) (annulus_region_lag_seconds) > 60
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "Region {{ $labels.region }} is more than a minute behind", mend: "Check the link's bandwidth and rate limit with kv:regions.", runbook: docs/runbooks/regions.md}
      - alert: AnnulusOverloaded
        expr: rate(annulus_operations_refused_total[5m]) > 1
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} is rejecting operations because of overload", mend: "Spread clients across the nodes, or add nodes."}
      - alert: AnnulusSlow
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(annulus_operation_seconds_bucket[5m]))) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "p99 latency is above 100 ms on {{ $labels.instance }}", mend: "Run kv:doctor and kv:net on the node."}
