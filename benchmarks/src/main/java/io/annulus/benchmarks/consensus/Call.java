package io.annulus.benchmarks.consensus;

/**
 * The start or the end of a client's operation. A value is {@code COUNT/WRITER}, and the count of an absent key, the empty text, is 0.
 *
 * @param nanos of the machine's monotonic clock, which all processes share
 * @param type {@code invoke}, {@code ok}, {@code fail} or {@code info}, which means that the outcome is unknown
 * @param written the value of a compare-and-set, or empty for a get
 * @param seen the value that an {@code invoke} expects, or that an end has found; {@value #NOTHING} if it has found none
 */
record Call(long nanos, String type, String process, String written, String seen) {
    static final String PREFIX = "call\t";
    static final String NOTHING = "-";

    static long countOf(String value) {
        return value.isEmpty() ? 0 : Long.parseLong(value.substring(0, value.indexOf('/')));
    }

    static Call parse(String line) {
        String[] fields = line.split("\t", -1);
        return new Call(Long.parseLong(fields[1]), fields[2], fields[3], fields[4], fields[5]);
    }

    boolean isInvoke() {
        return type.equals("invoke");
    }

    String line() {
        return PREFIX + String.join("\t", Long.toString(nanos), type, process, written, seen);
    }

    String json() {
        String more = "";
        if (isInvoke() && !written.isEmpty()) {
            more = ",\"value\":\"" + written + "\",\"expect\":" + (seen.isEmpty() ? "null" : "\"" + seen + "\"");
        } else if (!isInvoke() && !seen.equals(NOTHING)) {
            more = (type.equals("fail") ? ",\"error\":\"mismatch\"" : "") + ",\"values\":["
                    + (seen.isEmpty() ? "" : "\"" + seen + "\"") + "]";
        }
        return "{\"type\":\"" + type + "\",\"time\":" + nanos + ",\"process\":\"" + process + "\",\"f\":\""
                + (written.isEmpty() ? "get" : "cas") + "\",\"key\":\"total\"" + more + "}";
    }
}
