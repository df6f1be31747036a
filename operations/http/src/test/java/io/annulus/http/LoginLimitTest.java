package io.annulus.http;

import static io.annulus.http.AccessPolicy.Decision.ALLOWED;
import static io.annulus.http.AccessPolicy.Decision.BLOCKED;
import static io.annulus.http.AccessPolicy.Decision.UNAUTHENTICATED;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Base64;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LoginLimitTest {
    private static final String SHARED = "192.0.2.1";

    private AccessPolicy policy = new AccessPolicy.RoleRequired("karaf", "viewer");
    private String valid = "secret";
    private long seconds;
    private final LoginLimit limit = new LoginLimit(
            (realm, user, password) -> password.equals(valid) ? Optional.of(Set.of("viewer")) : Optional.empty(),
            () -> TimeUnit.SECONDS.toNanos(seconds));

    @Test
    void tenFailuresBlockOnlyTheirAddressForAMinute() {
        failTenTimes("wrong");
        seconds = 59;
        assertEquals(ALLOWED, logIn("192.0.2.2", "secret"));
        assertEquals(BLOCKED, logIn(SHARED, "secret"));
        seconds = 60;
        assertEquals(ALLOWED, logIn(SHARED, "secret"));
    }

    @Test
    void anAdmittedLoginIsExemptForAnHourAfterItsLastUse() {
        assertEquals(ALLOWED, logIn(SHARED, "secret"));
        for (int i = 0; i < 2; i++) {
            seconds += 3599;
            failTenTimes("wrong");
            assertEquals(ALLOWED, logIn(SHARED, "secret"));
            assertEquals(BLOCKED, logIn(SHARED, "wrong"));
        }
        seconds += 3600;
        failTenTimes("wrong");
        assertEquals(BLOCKED, logIn(SHARED, "secret"));
    }

    @Test
    void anExemptPasswordCannotBeGuessedWithoutLimit() {
        assertEquals(ALLOWED, logIn(SHARED, "secret"));
        failTenTimes("wrong");
        for (int guess = 0; guess < 100; guess++) {
            assertEquals(ALLOWED, logIn(SHARED, "secret"));
            // A client that repeats its password makes only one guess.
            assertEquals(BLOCKED, logIn(SHARED, "guess" + guess));
            assertEquals(BLOCKED, logIn(SHARED, "guess" + guess));
        }
        assertEquals(BLOCKED, logIn(SHARED, "secret"));
        seconds = 60;
        assertEquals(ALLOWED, logIn(SHARED, "secret"));
    }

    @Test
    void aRevokedPasswordFailsAtOnceAndDoesNotBlockItsSuccessor() {
        assertEquals(ALLOWED, logIn(SHARED, "secret"));
        valid = "new";
        for (int i = 0; i < 20; i++) {
            assertEquals(UNAUTHENTICATED, logIn(SHARED, "secret"));
        }
        assertEquals(ALLOWED, logIn(SHARED, "new"));
    }

    @Test
    void aRequestWithoutCredentialsIsNeitherCountedNorBlocked() {
        assertEquals(UNAUTHENTICATED, limit.decide(policy, SHARED, ""));
        failTenTimes("wrong");
        assertEquals(UNAUTHENTICATED, limit.decide(policy, SHARED, ""));
    }

    @Test
    void anOpenPolicyBlocksNobody() {
        failTenTimes("wrong");
        policy = new AccessPolicy.Open();
        assertEquals(ALLOWED, logIn(SHARED, "wrong"));
    }

    private void failTenTimes(String prefix) {
        for (int i = 0; i < 10; i++) {
            assertEquals(UNAUTHENTICATED, logIn(SHARED, prefix + i));
        }
    }

    private AccessPolicy.Decision logIn(String address, String password) {
        byte[] credentials = ("prometheus:" + password).getBytes(UTF_8);
        return limit.decide(policy, address, "Basic " + Base64.getEncoder().encodeToString(credentials));
    }
}
