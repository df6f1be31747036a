package org.example.orders;

import io.annulus.api.map.Maps;
import io.annulus.api.map.SharedMap;
import java.time.Duration;
import java.util.UUID;

/** Version 1 of the sessions. Version 2 is in {@code src/v2}. */
final class Sessions {

    record Session(String customer) {}

    private final SharedMap<String, Session> sessions;

    Sessions(Maps maps) {
        sessions = maps.available(
                "sessions", String.class, Session.class, options -> options.withTtl(Duration.ofMinutes(30)));
    }

    String open(String customer) {
        String token = UUID.randomUUID().toString();
        sessions.put(token, new Session(customer));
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
