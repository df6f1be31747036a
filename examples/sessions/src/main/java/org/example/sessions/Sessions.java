package org.example.sessions;

import io.annulus.api.Keyspace;
import io.annulus.api.Receipt;
import io.annulus.api.WriteOptions;
import io.annulus.api.map.Codecs;
import io.annulus.api.map.Outcome;
import io.annulus.api.map.Siblings;
import io.annulus.api.map.TypedMap;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.osgi.annotation.bundle.Requirement;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Who is logged in. A session that began on one node is known on all; nobody has to clear those that are over. */
@Component(service = Sessions.class)
// Has Karaf read OSGI-INF/configurator/annulus.json, which makes the keyspace.
@Requirement(namespace = "osgi.extender", name = "osgi.configurator", version = "1.0")
public final class Sessions {

    private final TypedMap<String, String> users;

    @Activate
    public Sessions(@Reference(target = "(kv.keyspace=sessions)") Keyspace sessions) {
        this.users = TypedMap.of(sessions, Codecs.STRING, Codecs.STRING, Siblings.newest());
    }

    /** Begins a session that lasts so long; gives its secret name. */
    public CompletionStage<String> begin(String user, Duration life) {
        String session = UUID.randomUUID().toString();
        return keep(session, user, life).thenApply(written -> session);
    }

    /** Lets a session last so long from now on. */
    public CompletionStage<Receipt> keep(String session, String user, Duration life) {
        WriteOptions mortal = WriteOptions.defaults().withTtlMillis(life.toMillis());
        return users.with(mortal).async().put(session, user);
    }

    /** Whose session it is; empty when it is over. */
    public CompletionStage<Optional<String>> user(String session) {
        return users.async().get(session).thenApply(Outcome::value);
    }

    /** Ends a session before its time. */
    public CompletionStage<Receipt> end(String session) {
        return users.async().remove(session);
    }
}
