package org.example.cart;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.annulus.api.Keyspace;
import io.annulus.api.ReadOptions;
import io.annulus.api.ReadResult;
import io.annulus.api.WriteOptions;
import io.annulus.api.WriteResult;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.osgi.annotation.bundle.Requirement;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** The carts of all customers. A customer can always put something in, whichever nodes are gone or cut off. */
@Component(service = Carts.class)
// Has Karaf read OSGI-INF/configurator/annulus.json, which makes the keyspace.
@Requirement(namespace = "osgi.extender", name = "osgi.configurator", version = "1.0")
public final class Carts {

    private final Keyspace carts;

    @Activate
    public Carts(@Reference(target = "(kv.keyspace=carts)") Keyspace carts) {
        this.carts = carts;
    }

    /** Sets how many pieces of an article a customer wants; 0 takes it out. */
    public CompletionStage<WriteResult> set(String customer, String article, int number) {
        // The first try can time out at a node that has just been cut off. Setting the same again does no harm.
        return update(customer, article, number).exceptionallyCompose(failure -> update(customer, article, number));
    }

    private CompletionStage<WriteResult> update(String customer, String article, int number) {
        return carts.update(
                customer.getBytes(UTF_8),
                siblings ->
                        Optional.of(Cart.merged(siblings).with(article, number).bytes()),
                ReadOptions.one(),
                WriteOptions.acks(1));
    }

    /** What a customer has in the cart. */
    public CompletionStage<Cart> of(String customer) {
        return carts.get(customer.getBytes(UTF_8), ReadOptions.quorum().orElse(ReadOptions.one()))
                .thenApply(ReadResult::values)
                .thenApply(Cart::merged);
    }
}
