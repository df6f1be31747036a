package io.annulus.itests.general;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.Context;
import io.annulus.api.Keyspace;
import io.annulus.api.ReadOptions;
import io.annulus.api.WriteOptions;
import io.annulus.api.type.Change;
import io.annulus.simulator.SimulatedNode;
import io.annulus.testkit.wiring.Seams;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Plants a bug into one call of the API, which the clients of its ingredient must find. */
@Tag("thorough")
class ClientCheckersTest {

    private static final int MOST_SEEDS = 20;
    private static final byte[] ELSEWHERE = {1};

    enum Bug implements Seams {
        BATCH_REPLACES_NOTHING(
                Ingredient.BATCHES, "resurrected", "putAll", call -> call[1] = WriteOptions.replacing(Context.NONE)),
        MAP_REPLACES_NOTHING(
                Ingredient.TYPED_MAP,
                "resurrected",
                "put",
                call -> call[2] =
                        ((WriteOptions) call[2]).isOverwriting() ? WriteOptions.replacing(Context.NONE) : call[2]),
        ALL_OWNERS_ARE_ASKED(Ingredient.FIRST_OWNERS, "receipt", "firstOwners", call -> call[0] = 3),
        BOUND_IS_TOO_LONG(
                Ingredient.RARE_OPTIONS,
                "lost",
                "get",
                call -> call[1] = ((ReadOptions) call[1]).staleMillis() > 0 ? ReadOptions.bounded(10_000) : call[1]),
        CLEAR_MISSES_ITS_KEY(
                Ingredient.CRDTS,
                "resurrected",
                "change",
                call -> call[0] = call[2] instanceof Change.Clear ? ELSEWHERE : call[0]),
        CACHE_STORES_NOTHING(Ingredient.JCACHE, "linearizable: jcache", "update", call -> call[0] = ELSEWHERE);

        private final Ingredient ingredient;
        private final String checker;
        private final String operation;
        private final Consumer<Object[]> falsify;

        Bug(Ingredient ingredient, String checker, String operation, Consumer<Object[]> falsify) {
            this.ingredient = ingredient;
            this.checker = checker;
            this.operation = operation;
            this.falsify = falsify;
        }

        @Override
        public Keyspace keyspace(SimulatedNode node, Keyspace real) {
            return (Keyspace) Proxy.newProxyInstance(
                    Keyspace.class.getClassLoader(), new Class<?>[] {Keyspace.class}, (self, method, arguments) -> {
                        if (method.getReturnType().getPackage() == Change.class.getPackage()) {
                            // The views of CRDTs must call this keyspace, not the real one.
                            return InvocationHandler.invokeDefault(self, method, arguments);
                        }
                        if (method.getName().equals(operation)) {
                            falsify.accept(arguments);
                        }
                        try {
                            return method.invoke(real, arguments);
                        } catch (InvocationTargetException e) {
                            throw e.getCause();
                        }
                    });
        }
    }

    @ParameterizedTest
    @EnumSource
    void isFound(Bug bug) {
        assertTrue(LongStream.rangeClosed(1, MOST_SEEDS)
                .anyMatch(seed -> GeneralRun.of(new Plan(seed, Set.of(bug.ingredient)), bug).violations().stream()
                        .anyMatch(violation -> violation.startsWith(bug.checker))));
    }
}
