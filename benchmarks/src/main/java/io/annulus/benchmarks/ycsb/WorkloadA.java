package io.annulus.benchmarks.ycsb;

import io.annulus.api.Keyspace;
import io.annulus.benchmarks.cluster.BlockingClient;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.Vector;
import site.ycsb.ByteIterator;
import site.ycsb.DB;
import site.ycsb.Status;
import site.ycsb.WorkloadException;
import site.ycsb.measurements.Measurements;

/** YCSB's workload A on the binding, without YCSB's client, which would end the warm JVM. Any thread. */
public final class WorkloadA implements BlockingClient {
    private final site.ycsb.Workload workload;
    private final DB binding;
    private final DB checked = new Checked();

    public WorkloadA(Keyspace keyspace, int records) {
        binding = new AnnulusBinding(keyspace);
        Properties properties = new Properties();
        CoreWorkload.A.properties().stream()
                .map(line -> line.split("="))
                .forEach(pair -> properties.setProperty(pair[0], pair[1]));
        properties.setProperty("recordcount", Integer.toString(records));
        properties.setProperty("operationcount", "0");
        properties.setProperty("core_workload_insertion_retry_limit", "3");
        Measurements.setProperties(properties);
        workload = new site.ycsb.workloads.CoreWorkload();
        try {
            workload.init(properties);
        } catch (WorkloadException e) {
            throw new IllegalStateException("YCSB refuses the properties " + properties + ".", e);
        }
    }

    @Override
    public void insert() {
        if (!workload.doInsert(binding, null)) {
            throw new IllegalStateException("YCSB could not insert a record.");
        }
    }

    @Override
    public void operate() {
        workload.doTransaction(checked, null);
    }

    /** Throws for a failure, because the workload ignores the status. */
    private final class Checked extends DB {
        @Override
        public Status read(String table, String key, Set<String> names, Map<String, ByteIterator> result) {
            return check(binding.read(table, key, names, result));
        }

        @Override
        public Status scan(
                String table, String key, int count, Set<String> names, Vector<HashMap<String, ByteIterator>> result) {
            return check(binding.scan(table, key, count, names, result));
        }

        @Override
        public Status update(String table, String key, Map<String, ByteIterator> values) {
            return check(binding.update(table, key, values));
        }

        @Override
        public Status insert(String table, String key, Map<String, ByteIterator> values) {
            return check(binding.insert(table, key, values));
        }

        @Override
        public Status delete(String table, String key) {
            return check(binding.delete(table, key));
        }

        private static Status check(Status status) {
            if (!status.isOk()) {
                throw new IllegalStateException(status.toString());
            }
            return status;
        }
    }
}
