package io.annulus.benchmarks.peers.cluster;

import com.datastax.dse.driver.api.core.config.DseDriverOption;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.data.ByteUtils;
import io.annulus.benchmarks.cluster.ClusterSpec;
import io.annulus.benchmarks.cluster.ConditionalStore;
import io.annulus.benchmarks.cluster.Store;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;

/** A Cassandra table through the Java driver, with prepared, idempotent, token-aware statements at QUORUM. Any thread. */
record CassandraStore(CqlSession session, PreparedStatement insert, PreparedStatement select) implements Store {

    private static final int PORT = 9042;
    private static final Duration SETUP_TIMEOUT = Duration.ofSeconds(60);

    static CassandraStore connect(ClusterSpec cluster) {
        CqlSession session =
                CqlSession.builder().withConfigLoader(driverConfig(cluster)).build();
        for (String definition : List.of(
                "CREATE KEYSPACE bench WITH replication = {'class': 'NetworkTopologyStrategy', 'datacenter1': 3}",
                "CREATE TABLE bench.records (key blob PRIMARY KEY, value blob)")) {
            session.execute(SimpleStatement.newInstance(definition).setTimeout(SETUP_TIMEOUT));
        }
        return new CassandraStore(
                session,
                session.prepare("INSERT INTO bench.records (key, value) VALUES (?, ?)"),
                session.prepare("SELECT value FROM bench.records WHERE key = ?"));
    }

    @Override
    public void put(byte[] key, byte[] value, Callback callback) {
        session.executeAsync(insert.bind(ByteBuffer.wrap(key), ByteBuffer.wrap(value)))
                .whenComplete((rows, failure) -> callback.onDone(null, failure));
    }

    @Override
    public void get(byte[] key, Callback callback) {
        session.executeAsync(select.bind(ByteBuffer.wrap(key)))
                .whenComplete((rows, failure) -> callback.onDone(failure == null ? value(rows) : null, failure));
    }

    /** Another table, with a version column on which every write has a condition. */
    Store conditional() {
        session.execute(SimpleStatement.newInstance(
                        "CREATE TABLE bench.versioned (key blob PRIMARY KEY, version bigint, value blob)")
                .setTimeout(SETUP_TIMEOUT));
        PreparedStatement update =
                session.prepare("UPDATE bench.versioned SET version = ?, value = ? WHERE key = ? IF version = ?");
        return new ConditionalStore((key, version, value) -> session.executeAsync(update.bind(
                                version + 1,
                                ByteBuffer.wrap(value),
                                ByteBuffer.wrap(key),
                                version == 0 ? null : version)
                        .setIdempotent(false))
                .thenApply(rows -> rows.wasApplied()
                        ? new ConditionalStore.Outcome(true, version + 1)
                        : new ConditionalStore.Outcome(false, versionOf(rows.one()))));
    }

    private static long versionOf(Row refusal) {
        return refusal.getColumnDefinitions().contains("version") ? refusal.getLong("version") : 0;
    }

    private static byte[] value(AsyncResultSet rows) {
        Row row = rows.one();
        return row == null ? null : ByteUtils.getArray(row.getByteBuffer(0));
    }

    private static DriverConfigLoader driverConfig(ClusterSpec cluster) {
        return DriverConfigLoader.programmaticBuilder()
                .withStringList(DefaultDriverOption.CONTACT_POINTS, cluster.endpoints(PORT))
                .withString(DefaultDriverOption.LOAD_BALANCING_LOCAL_DATACENTER, "datacenter1")
                .withString(DefaultDriverOption.REQUEST_CONSISTENCY, "QUORUM")
                .withBoolean(DefaultDriverOption.REQUEST_DEFAULT_IDEMPOTENCE, true)
                .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, Duration.ofSeconds(5))
                .withDuration(DefaultDriverOption.CONNECTION_CONNECT_TIMEOUT, SETUP_TIMEOUT)
                .withDuration(DefaultDriverOption.CONNECTION_INIT_QUERY_TIMEOUT, SETUP_TIMEOUT)
                .withDuration(DefaultDriverOption.METADATA_SCHEMA_REQUEST_TIMEOUT, SETUP_TIMEOUT)
                .withDuration(DefaultDriverOption.RECONNECTION_BASE_DELAY, Duration.ofMillis(200))
                .withDuration(DefaultDriverOption.RECONNECTION_MAX_DELAY, Duration.ofSeconds(1))
                .withInt(DefaultDriverOption.CONNECTION_MAX_REQUESTS, 4096)
                .withInt(DefaultDriverOption.NETTY_IO_SIZE, 1)
                .withInt(DefaultDriverOption.NETTY_ADMIN_SIZE, 1)
                .withBoolean(DseDriverOption.MONITOR_REPORTING_ENABLED, false)
                .build();
    }
}
