package io.annulus.itests.frameworks;

import io.annulus.api.Keyspace;
import io.annulus.api.KeyspaceSettings;
import io.annulus.api.OutcomeUnknownException;
import io.annulus.api.lock.FencedLock;
import io.annulus.camel.AnnulusClusterService;
import io.annulus.camel.AnnulusIdempotentRepository;
import io.annulus.embedded.AnnulusConfig;
import io.annulus.embedded.AnnulusNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.cluster.CamelClusterEventListener;
import org.apache.camel.cluster.CamelClusterView;
import org.apache.camel.impl.DefaultCamelContext;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.integration.leader.Context;
import org.springframework.integration.leader.DefaultCandidate;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** An application under faults. Arguments: its work, its number, and settings such as {@code node.port=7801}. */
final class Member {
    static final Duration LEASE = Duration.ofSeconds(4);
    static final int BATCHES = 8;
    static final int BATCH = 1_250;
    static final int CONSUMERS = 8;

    private static final Journal JOURNAL = new Journal(Path.of(""));

    private final int number;

    /** Writes with the token of its last grant until it is revoked, without asking the lock again. */
    @EnableAutoConfiguration
    @EnableScheduling
    static class SpringLeader {
        private volatile OptionalLong token = OptionalLong.empty();

        @Value("${member}")
        private int number;

        @Bean
        LockRegistryLeaderInitiator initiator(LockRegistry<FencedLock> locks) {
            return new LockRegistryLeaderInitiator(locks, new DefaultCandidate() {
                @Override
                public void onGranted(Context context) {
                    token = OptionalLong.of(locks.obtain(getRole()).token());
                    JOURNAL.append("grants", number, 0);
                }

                @Override
                public void onRevoked(Context context) {
                    token = OptionalLong.empty();
                }
            });
        }

        @Scheduled(fixedDelay = 1)
        void work() {
            token.ifPresent(held -> write(number, held));
        }
    }

    private Member(int number) {
        this.number = number;
    }

    public static void main(String[] arguments) throws Exception {
        Member member = new Member(Integer.parseInt(arguments[1]));
        List<String> settings = List.of(arguments).subList(2, arguments.length);
        if (arguments[0].equals("spring")) {
            member.reportWhole(new SpringApplicationBuilder(SpringLeader.class)
                    .properties("member=" + member.number, "annulus.spring.lease-time=" + LEASE)
                    .run(settings.stream().map("--annulus."::concat).toArray(String[]::new))
                    .getBean(AnnulusNode.class));
        } else {
            member.runCamel(arguments[0], settings);
        }
    }

    /** The delay lets a pause fall between the check of the leadership and the write. */
    private static void write(int number, long token) {
        Await.millis(30);
        JOURNAL.append("writes", number, token);
    }

    private void runCamel(String work, List<String> settings) throws Exception {
        AnnulusConfig config = AnnulusConfig.in(Path.of("")).withKeyspaces(KeyspaceSettings.ofLinearizable("camel", 3));
        for (String setting : settings) {
            config = config.with(setting.split("=")[0].split("\\.", 2)[1], setting.split("=")[1]);
        }
        AnnulusNode node = config.start();
        node.awaitServing(120);
        CamelContext camel = new DefaultCamelContext();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            camel.stop();
            node.close();
        }));
        if (work.equals("camel")) {
            lead(camel, node.keyspace("camel"));
            reportWhole(node);
        } else {
            reportWhole(node);
            consume(camel, node.keyspace("camel"));
        }
    }

    private void lead(CamelContext camel, Keyspace keyspace) throws Exception {
        AnnulusClusterService cluster = new AnnulusClusterService(keyspace, "member" + number, LEASE);
        camel.addService(cluster);
        RouteBuilder.addRoutes(camel, routes -> routes.from("master:job:timer:job?delay=0&period=35")
                .process(cluster.fence("job"))
                .process(exchange ->
                        write(number, exchange.getMessage().getHeader(AnnulusClusterService.TOKEN, Long.class))));
        camel.start();
        CamelClusterView view = cluster.getView("job");
        view.addEventListener((CamelClusterEventListener.Leadership) (changed, leader) -> {
            if (leader != null) {
                JOURNAL.append("grants", number, 0);
            }
        });
        cluster.releaseView(view);
    }

    /** Like a broker, it delivers a message again after a failure, and an unacknowledged batch after a restart. */
    private void consume(CamelContext camel, Keyspace keyspace) throws Exception {
        RouteBuilder.addRoutes(camel, routes -> routes.from("direct:in")
                .errorHandler(routes.noErrorHandler())
                .idempotentConsumer(
                        routes.body(), new AnnulusIdempotentRepository(keyspace, "ids", Duration.ofHours(1)))
                .process(exchange ->
                        JOURNAL.append("passed", number, exchange.getMessage().getBody(Integer.class))));
        camel.start();
        ProducerTemplate producer = camel.createProducerTemplate();
        ExecutorService consumers = Executors.newFixedThreadPool(CONSUMERS);
        for (int next = JOURNAL.read("acknowledged" + number).size(); next < BATCHES; next++) {
            int batch = next;
            Await.until("the batch is sent", () -> JOURNAL.read("sent").size() > batch);
            IntStream.range(batch * BATCH, (batch + 1) * BATCH)
                    .mapToObj(id -> CompletableFuture.runAsync(() -> deliver(producer, id), consumers))
                    .toList()
                    .forEach(CompletableFuture::join);
            JOURNAL.append("acknowledged" + number, number, batch);
        }
    }

    private void deliver(ProducerTemplate producer, int id) {
        Exchange result;
        while ((result = producer.send(
                        "direct:in", exchange -> exchange.getMessage().setBody(id)))
                .isFailed()) {
            JOURNAL.append(
                    result.getException() instanceof OutcomeUnknownException ? "undecided" : "failed", number, id);
            Await.millis(200);
        }
    }

    private void reportWhole(AnnulusNode node) {
        Executors.newSingleThreadScheduledExecutor()
                .scheduleWithFixedDelay(
                        () -> {
                            long now = System.currentTimeMillis();
                            if (node.annulus().status().membersUp() == 3
                                    && node.annulus().status().serving()) {
                                JOURNAL.append("whole", number, now);
                            }
                        },
                        0,
                        500,
                        TimeUnit.MILLISECONDS);
    }
}
