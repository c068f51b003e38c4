# Alerts for Prometheus: name this file under rule_files. Nodes are scraped at /metrics with a job called actordist:
#
#   scrape_configs:
#     - job_name: actordist
#       scheme: https
#       tls_config: {ca_file: authority.pem}
#       authorization: {credentials_file: actordist-token}      # a file with one token
#       static_configs: [{targets: ["node1.example:8081", "node2.example:8081", "node3.example:8081"]}]
groups:
  - name: actordist
    rules:
      - alert: ActorDistClusterDown
        expr: absent(up{job="actordist"} == 1)
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: No node answers
          description: Start the nodes. If they are running, check service discovery and the scrape's token.
      - alert: ActorDistNodeDown
        expr: up{job="actordist"} == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          description: Restart the node. If its disk is lost, use pbm replicas replace.
      - alert: ActorDistNodeRestarts
        expr: resets(dotnet_process_cpu_time_seconds_total{job="actordist", cpu_mode="user"}[30m]) >= 3
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} keeps restarting"
          description: Read the last lines of its log before each start.
      - alert: ActorDistNodeReturns
        expr: increase(actordist_node_returns_total{job="actordist"}[30m]) >= 3
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} keeps losing its membership"
          description: Its process stays up, and its log gives the cause of each return. Check its network links and its disk.
      - alert: ActorDistMemberUnreachable
        expr: max(actordist_cluster_unreachable{job="actordist"}) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: Some members cannot reach each other
          description: GET /cluster/members lists them. Look for a firewall or a stalled machine.
      - alert: ActorDistShardsStalled
        expr: >-
          max by (actordist_region) (actordist_shards_unallocated{job="actordist"}) > 0
          or min by (actordist_region) (actordist_shards_coordinator{job="actordist"}) == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Some {{ $labels.actordist_region }} shards do not run"
          description: Requests for these shards time out. pbm cluster doctor gives the reason.
      - alert: ActorDistCloudMissing
        expr: actordist_cloud_configured{job="actordist"} == 0 and on () max(actordist_servers_desired{job="actordist"}) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Groups require servers, but {{ $labels.instance }} has no cloud"
          description: Set actordist.autoscale.cloud.url or actordist.autoscale.cloud.openstack.cloud on every node.
      - alert: ActorDistCloudCallsFail
        expr: >-
          sum by (instance, actordist_operation) (rate(actordist_cloud_calls_total{job="actordist", actordist_outcome="failed"}[5m]))
          / sum by (instance, actordist_operation) (rate(actordist_cloud_calls_total{job="actordist"}[5m])) > 0.5
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "Most {{ $labels.actordist_operation }} calls from {{ $labels.instance }} to the cloud fail"
          description: pbm cluster doctor shows the error. Check the cloud and the node's credentials.
      - alert: ActorDistGroupsFail
        expr: max(actordist_groups_failing{job="actordist"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} scaling groups cannot reach their desired size"
          description: pbm cluster doctor names the first groups and their errors, such as an exceeded quota.
      - alert: ActorDistOverloaded
        expr: sum by (instance) (rate(actordist_admission_rejected_total{job="actordist"}[5m])) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} rejects operations because of overload"
          description: Reduce the load. If the CPUs are idle, raise actordist.admission.max-running.
      - alert: ActorDistReplicaMissing
        expr: min by (actordist_store) (actordist_replicas_answering{job="actordist"} - actordist_replicas_expected{job="actordist"}) < 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Not every replica of the {{ $labels.actordist_store }} answers"
          description: Another failure may cost the majority. pbm replicas show names the replica.
      - alert: ActorDistReplicaBehind
        expr: actordist_register_repair_lag_seconds{job="actordist"} > 600
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} may lack register writes"
          description: pbm cluster doctor names the replicas that differ or cannot be compared.
      - alert: ActorDistRegistersFail
        expr: >-
          sum(rate(actordist_register_operation_duration_seconds_count{job="actordist", actordist_register_outcome!="done"}[5m]))
          / sum(rate(actordist_register_operation_duration_seconds_count{job="actordist"}[5m])) > 0.01
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: More than 1% of register operations fail
          description: A majority of replicas is probably not answering in time. GET /ready gives the reason.
      - alert: ActorDistRegistersSlow
        expr: histogram_quantile(0.99, sum by (le) (rate(actordist_register_operation_duration_seconds_bucket{job="actordist"}[5m]))) > 0.5
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The p99 latency of registers is above 0.5 s
          description: Every write waits for fsync on a majority of disks. Measure them with actordist check.
      - alert: ActorDistHintsPileUp
        expr: sum by (actordist_peer) (actordist_quorum_hints{job="actordist"}) > 10000
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Many writes wait for {{ $labels.actordist_peer }}"
          description: Other nodes keep these hints until the replica returns or is replaced.
      - alert: ActorDistDiskFull
        expr: actordist_disk_free_bytes{job="actordist"} / actordist_disk_size_bytes{job="actordist"} < 0.1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "The disk of {{ $labels.instance }} has less than 10% free"
          description: Free some space. A node with a full disk rejects writes.
      - alert: ActorDistDiskFillsUp
        # The highest value of each 5 minutes hides the temporary files of compactions.
        expr: predict_linear(max_over_time(actordist_disk_free_bytes{job="actordist"}[5m])[30m:1m], 12 * 3600) < 0
        for: 45m
        labels: {severity: warning}
        annotations:
          summary: "At its present rate, the disk of {{ $labels.instance }} is full within 12 hours"
          description: Free some space or enlarge the volume. Idempotency records grow for a day after the write rate has risen.
      - alert: ActorDistKeysRunOut
        expr: actordist_idempotency_keys{job="actordist"} > 0.8 * actordist_idempotency_max_keys{job="actordist"}
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has used over 80% of its space for idempotency keys"
          description: At 100%, writes with a new key are rejected. Free some disk space, or raise max-keys if it is set.
      - alert: ActorDistCertificateExpires
        expr: min by (instance, actordist_door) (actordist_certificate_remaining_seconds{job="actordist"}) < 14 * 86400
        labels: {severity: warning}
        annotations:
          summary: "The certificate of {{ $labels.instance }} for {{ $labels.actordist_door }} expires in {{ $value | humanizeDuration }}"
          description: Run actordist init --renew and copy the new files to the node. No restart is needed.
      - alert: ActorDistVersionsDiffer
        expr: count(count by (actordist_version) (actordist_build_info{job="actordist"})) > 1
        for: 1d
        labels: {severity: info}
        annotations:
          summary: Nodes have run different versions for a day
          description: Finish the upgrade. Features that require every node stay off until then.
