/**
 * The problem list of the whole cluster. {@link io.annulus.replication.admin.health.cluster.ClusterHealth} spreads each node's report by gossip,
 * and makes one entry for each cause. See docs/design/health.md.
 */
package io.annulus.replication.admin.health.cluster;
