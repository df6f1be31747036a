package io.annulus.itests.soak.check;

/**
 * A reading of both clocks of the machine. They part when it is suspended or its time is set. The nodes follow the steady clock until
 * they have confirmed the new time, so the age of a value lies between the two differences.
 */
public record Moment(long steadyMillis, long wallMillis) {

    public long leastMillisSince(Moment earlier) {
        return Math.min(steadyMillis - earlier.steadyMillis, wallMillis - earlier.wallMillis);
    }

    public long mostMillisSince(Moment earlier) {
        return Math.max(steadyMillis - earlier.steadyMillis, wallMillis - earlier.wallMillis);
    }
}
