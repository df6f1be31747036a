# A Cassandra node of the cluster benchmark. CassandraBackend fills in the placeholders.
cluster_name: annulus-bench
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
endpoint_snitch: SimpleSnitch
num_tokens: 1
initial_token: ${token}
auto_bootstrap: false
auto_snapshot: false
concurrent_compactors: 1

listen_address: ${host}
rpc_address: ${host}
internode_compression: dc
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "${seed}"

# Every write is synced before it is acknowledged, as in Annulus.
commitlog_sync: batch
commitlog_disk_access_mode: auto

# The storage options that Cassandra 5 recommends for new clusters in cassandra_latest.yaml.
storage_compatibility_mode: NONE
key_cache_size: 0MiB
memtable_allocation_type: offheap_objects
memtable:
  configurations:
    default:
      class_name: TrieMemtable
sstable:
  selected_format: bti
default_compaction:
  class_name: UnifiedCompactionStrategy
  parameters:
    scaling_parameters: T4
    max_sstables_to_compact: 64
    target_sstable_size: 1GiB
    sstable_growth: 0.3333333333333333
    min_sstable_size: 100MiB
paxos_variant: v2
