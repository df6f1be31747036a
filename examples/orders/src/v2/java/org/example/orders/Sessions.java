package org.example.orders;

import io.annulus.api.map.Maps;
import io.annulus.api.map.SharedMap;
import java.time.Duration;
import java.util.UUID;

/** Version 2 of the sessions, with the new field {@code visit} and the new map {@code visits}. */
final class Sessions {

    /** Version 1 skips {@code visit}, and it is 0 in the sessions that version 1 has opened. */
    record Session(String customer, long visit) {}

    private final SharedMap<String, Session> sessions;
    private final SharedMap<String, Long> visits;

    Sessions(Maps maps) {
        sessions = maps.available(
                "sessions", String.class, Session.class, options -> options.withTtl(Duration.ofMinutes(30)));
        visits = maps.consistent("visits", String.class, Long.class);
    }

    String open(String customer) {
        String token = UUID.randomUUID().toString();
        sessions.put(token, new Session(customer, visits.merge(customer, 1L, Long::sum)));
        return token;
    }

    Session get(String token) {
        Session session = sessions.get(token);
        if (session == null) {
            throw new IllegalArgumentException("The session is unknown or has expired. Log in again.");
        }
        return session;
    }
}
