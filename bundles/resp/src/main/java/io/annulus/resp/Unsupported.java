package io.annulus.resp;

import java.util.List;
import java.util.regex.Pattern;

/** Why a command of Redis is not in the subset. */
final class Unsupported {
    private record Family(Pattern names, String reason) {
        Family(String names, String reason) {
            this(Pattern.compile(names), reason);
        }
    }

    private static final List<Family> FAMILIES = List.of(
            new Family("MULTI|EXEC|DISCARD|(UN)?WATCH", "Annulus has no transactions; use SET with NX or IFEQ"),
            new Family(
                    "EVAL(SHA)?(_RO)?|SCRIPT|FUNCTION|FCALL(_RO)?",
                    "Annulus runs no scripts; use SET with IFEQ, or DELIFEQ"),
            new Family(
                    "MSET(NX|EX)?|RENAME(NX)?|COPY|MOVE|SWAPDB",
                    "Annulus cannot change several keys atomically; use a pipeline"),
            new Family(
                    "[PS]?(UN)?SUBSCRIBE|S?PUBLISH|PUBSUB",
                    "Annulus has no channels; the Java API has watches and change feeds"),
            new Family(
                    "H(M?[GS]ET|DEL|EXISTS|INCR|KEYS|LEN|VALS|SCAN|STRLEN|RAND).*|B?[LR](PUSH|M?POP|MOVE).*|L(RANGE|LEN|INDEX|INSERT|POS|REM|SET|TRIM)"
                            + "|S(ADD|REM|CARD|POP|MOVE|SCAN|DIFF|INTER|UNION|ORT|.*MEMBER).*|(B?Z|X|GEO|PF).+",
                    "values are strings; the Java API has CRDT sets and maps"),
            new Family(
                    "APPEND|[GS]ET(RANGE|BIT)|BIT.+", "values are read and written whole; use GET, and SET with IFEQ"),
            new Family("GETEX|P?EXPIRE(AT|TIME)", "use EXPIRE, PERSIST and TTL"),
            new Family(
                    "FLUSH(DB|ALL)|DBSIZE|CONFIG|ACL|(BG)?SAVE|SHUTDOWN|DEBUG|MONITOR",
                    "use the kv: commands of the node's console"),
            new Family(
                    "CLUSTER|SENTINEL|REPLICAOF|SLAVEOF|P?SYNC|WAIT|READONLY",
                    "every node serves every key; connect as to a standalone server"));

    private Unsupported() {}

    static Refusal refusal(String name) {
        return FAMILIES.stream()
                .filter(family -> family.names().matcher(name).matches())
                .findFirst()
                .map(family -> Refusal.unsupported(name, family.reason()))
                .orElseGet(() -> new Refusal(
                        "ERR unknown command '" + name + "'. Annulus serves a subset of Redis; see COMMAND LIST."));
    }
}
