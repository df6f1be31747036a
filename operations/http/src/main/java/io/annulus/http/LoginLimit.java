package io.annulus.http;

import io.annulus.http.AccessPolicy.Decision;
import io.annulus.support.limit.FailedLogins;
import java.util.function.LongSupplier;

/** Applies {@link FailedLogins} to the requests that need a login. The realm checks exempt credentials too, on every request. Any thread. */
public final class LoginLimit {
    private final AccessPolicy.Users users;
    private final FailedLogins logins;

    public LoginLimit(AccessPolicy.Users users, LongSupplier nanos) {
        this.users = users;
        logins = new FailedLogins(nanos);
    }

    /** The policy's decision, or {@link Decision#BLOCKED} without asking the realm. */
    public Decision decide(AccessPolicy policy, String address, String authorization) {
        // A browser first asks without credentials, and needs the challenge.
        if (authorization.isEmpty() || !(policy instanceof AccessPolicy.RoleRequired)) {
            return policy.decide(authorization, users);
        }
        if (!logins.allows(address, authorization)) {
            return Decision.BLOCKED;
        }

        Decision decision = policy.decide(authorization, users);
        if (decision == Decision.ALLOWED) {
            logins.succeeded(address, authorization);
        } else if (decision == Decision.UNAUTHENTICATED) {
            logins.failed(address, authorization);
        }
        return decision;
    }
}
