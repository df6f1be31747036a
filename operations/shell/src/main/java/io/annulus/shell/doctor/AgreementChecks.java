package io.annulus.shell.doctor;

import io.annulus.api.cluster.NodeId;
import io.annulus.shell.doctor.Check.Fault;
import io.annulus.shell.setting.Rules;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What must be the same on all nodes. */
final class AgreementChecks {

    static final List<Check> ALL = List.of(
            new Check("settings-differ", AgreementChecks::settingsDiffer),
            new Check("keyspace-missing", AgreementChecks::keyspaceMissing));

    private AgreementChecks() {}

    private static Stream<Fault> settingsDiffer(Patient patient) {
        return nodesByValue(patient).entrySet().stream()
                .filter(setting -> setting.getValue().size() > 1)
                .flatMap(setting -> {
                    String pid = pid(setting.getKey());
                    String key = setting.getKey().substring(pid.length() + 1);
                    return Fault.warning(
                            patient.file(pid).place(key) + " is " + told(setting.getValue()),
                            "Nodes that disagree on this setting behave differently, so a request's result can depend on its coordinator.",
                            "Set the same value in etc/" + pid + ConfigurationFile.SUFFIX + " on all nodes.");
                });
    }

    /** A configuration that some nodes use, and others do not have. */
    private static Stream<Fault> keyspaceMissing(Patient patient) {
        Map<String, Set<NodeId>> users = new TreeMap<>();
        patient.others()
                .reports()
                .forEach((node, report) -> report.settings().keySet().stream()
                        .map(AgreementChecks::pid)
                        .filter(pid -> pid.startsWith(Rules.KEYSPACE))
                        .forEach(pid -> users.computeIfAbsent(pid, any -> new TreeSet<>())
                                .add(node)));
        return users.entrySet().stream().flatMap(keyspace -> {
            Set<NodeId> without = new TreeSet<>(patient.others().reports().keySet());
            without.removeAll(keyspace.getValue());
            return without.isEmpty()
                    ? Stream.empty()
                    : Fault.error(
                            names(without) + (without.size() == 1 ? " does" : " do") + " not serve keyspace "
                                    + keyspace.getKey().substring(Rules.KEYSPACE.length()) + ", and "
                                    + names(keyspace.getValue())
                                    + (keyspace.getValue().size() == 1 ? " does" : " do"),
                            "Replicas are missing on nodes without the keyspace, and consumers on those nodes cannot use it.",
                            "Run kv:doctor on " + (without.size() == 1 ? "that node." : "those nodes."));
        });
    }

    /** Who uses which value, by setting. */
    private static Map<String, Map<String, Set<NodeId>>> nodesByValue(Patient patient) {
        Map<String, Map<String, Set<NodeId>>> settings = new TreeMap<>();
        patient.others()
                .reports()
                .forEach((node, report) -> report.settings()
                        .forEach((setting, value) -> settings.computeIfAbsent(setting, any -> new TreeMap<>())
                                .computeIfAbsent(value, any -> new TreeSet<>())
                                .add(node)));
        return settings;
    }

    private static String pid(String setting) {
        return setting.substring(0, Math.max(0, setting.indexOf('/')));
    }

    private static String told(Map<String, Set<NodeId>> nodes) {
        return nodes.entrySet().stream()
                .map(value -> (value.getKey().isEmpty() ? "empty" : value.getKey()) + " on " + names(value.getValue()))
                .collect(Collectors.joining(", but "));
    }

    private static String names(Set<NodeId> nodes) {
        return nodes.stream().map(NodeId::name).collect(Collectors.joining(" and "));
    }
}
