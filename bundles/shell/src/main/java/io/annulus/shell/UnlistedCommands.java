package io.annulus.shell;

import java.util.Collection;
import java.util.Set;

/**
 * Decides which commands the shell must guard itself. Karaf lets every role run a command that the ACL file of its scope does not
 * list, and an upgrade leaves that file as it is. So a command that is newer than the file is for administrators only. Pure.
 */
public final class UnlistedCommands {

    /** Every ACL file was shipped with these, so an operator who removed one of their lines wanted its read-only calls open. Frozen. */
    public static final Set<String> OF_FIRST_RELEASE = Set.of("""
            clients cluster-key commit decommission delete demo doctor drain endpoints events explain flush get hints
            info job jobs join keyspace-alter keyspace-stats keyspaces latency maintenance members net outcome plan put
            remove repair replace restore ring scrub set snapshot stages status storage tombstones top verify weight
            """.strip().split("\\s+"));

    private UnlistedCommands() {}

    /**
     * Whether only administrators may run a command although Karaf allows it.
     *
     * @param rules the keys of the ACL file, such as {@code put}, {@code put[/regex/]} or {@code keyspace*}
     */
    public static boolean needsAdmin(String command, Collection<String> rules) {
        return !OF_FIRST_RELEASE.contains(command) && rules.stream().noneMatch(rule -> covers(rule.strip(), command));
    }

    static boolean covers(String rule, String command) {
        if (rule.equals(command) || rule.equals("*") || rule.startsWith(command + "[")) {
            return true;
        }
        boolean anyStart = rule.startsWith("*");
        boolean anyEnd = rule.endsWith("*");
        String text = rule.substring(anyStart ? 1 : 0, rule.length() - (anyEnd ? 1 : 0));
        if (anyStart && anyEnd) {
            return command.contains(text);
        }
        return anyStart && command.endsWith(text) || anyEnd && command.startsWith(text);
    }
}
