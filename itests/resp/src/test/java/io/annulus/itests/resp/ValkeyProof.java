package io.annulus.itests.resp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.annulus.rig.process.ChildProcess;
import io.annulus.rig.process.Ports;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Sends the same random pipelines to Annulus and to Valkey. {@code docs/redis.md} lists the differences that they avoid. */
class ValkeyProof extends OnOneNode {
    private static final int COMMANDS = 100_000;
    private static final int PIPELINE = 200;
    private static final List<String> FORMS = List.of(
            ("GET k,GET k,SET k v,SET k n,SET k v o,SET k n o o,SET k v o o o,SETEX k t v,PSETEX k t v,SETNX k v,GETSET k v,GETDEL k,DEL k,DEL k k k,"
                            + "UNLINK k k,DELIFEQ k v,EXISTS k k k,MGET k k k,INCR k,DECR k,INCRBY k n,DECRBY k n,INCRBYFLOAT float f,EXPIRE k t,PEXPIRE k t,PERSIST k,"
                            + "TTL k,PTTL k,TYPE k,STRLEN k,x,APPEND k v,GETEX k,GETEX k g,GETEX k g g,EXPIRE k t c,EXPIREAT k i d,PEXPIREAT k j d d,"
                            + "EXPIRETIME k,PEXPIRETIME k,MSET k v k v,EVAL s 1 k v,EVAL_RO s 1 k v")
                    .split(","));
    private static final Map<String, List<String>> VALUES = Map.of(
            "v", List.of("a", "b", "", "1", "\r\n\0\u00ff", "long".repeat(100)),
            "n",
                    List.of(
                            "0",
                            "1",
                            "-1",
                            "42",
                            "-7",
                            "007",
                            "+1",
                            "-0",
                            "1.5",
                            "9223372036854775807",
                            "-9223372036854775808",
                            "9223372036854775808"),
            "f", List.of("0.5", "-1.25", "3", "-2e0", ".125", "abc", ""),
            "t", List.of("10000000", "20000000", "30000000", "0", "-5", "soon"),
            "o",
                    List.of(
                            "NX", "xx", "GET", "GET", "EX t", "px t", "IFEQ v", "BAD", "EX", "KEEPTTL", "EXAT i",
                            "PXAT j"),
            "x",
                    List.of(
                            "PING",
                            "PING v",
                            "PING v v",
                            "ECHO v",
                            "GET",
                            "SET k",
                            "INCR k k",
                            "SELECT 0",
                            "SELECT 1",
                            "SELECT 99",
                            "CLIENT SETNAME a",
                            "CLIENT GETNAME",
                            "HELLO 4",
                            "SCAN bad",
                            "MSET k v k",
                            "EXEC",
                            "DISCARD",
                            "EVAL s 2 k",
                            "SCRIPT LOAD s"));
    private static final Map<String, List<String>> OPTIONS = Map.of(
            "g", List.of("EX t", "PX t", "EXAT i", "PXAT j", "PERSIST", "NX"),
            "c", List.of("NX", "XX", "BAD", "NX XX"),
            "d", List.of("NX", "XX", "GT", "lt"),
            "i", List.of("5000000000", "6000000000", "1", "0"),
            "j", List.of("5000000000000", "5000000000999", "1", "-1"),
            "s",
                    List.of(
                            // The largest counters round to 2^63, whose cast to an integer is undefined in Valkey's C.
                            "return(function(n)return(n==2^63)and'rounded'or(n)end)(redis.pcall('incr',KEYS[1]))",
                            "return{redis.pcall('set',KEYS[1],ARGV[1],'nx'),redis.call('get',KEYS[1])}",
                            "return(redis.call('get',KEYS[1])==ARGV[1])and(redis.pcall('del',KEYS[1]))"));

    private final long seed = Long.getLong("annulus.seed", System.nanoTime());
    private final Random random = new Random(seed);

    private RawClient valkey;

    @BeforeEach
    void startValkey() throws Exception {
        int port = Ports.free();
        ChildProcess process = closing(ChildProcess.start(
                List.of(
                        RedisTools.path("valkey-server"),
                        "--bind",
                        "127.0.0.1",
                        "--port",
                        Integer.toString(port),
                        "--save",
                        ""),
                directory.resolve("valkey.log")));
        process.awaitReady(() -> process.output().contains("Ready to accept"));
        valkey = connect(port);
    }

    @Test
    void theRecordedRepliesOfScriptsAreValkeys() throws IOException {
        RecordedScripts.check(valkey);
    }

    @Test
    void everyCommandOfValkeyIsServedOrRefusedByName() throws IOException {
        int port = serve(Map.of());
        for (String name : valkey.call("COMMAND LIST").substring(1).split(", |]")) {
            try (RawClient annulus = new RawClient(port)) {
                assertFalse(annulus.call(name.split("\\|")[0]).startsWith("-ERR unknown command"), name);
            }
        }
    }

    @Test
    void repliesAreEqual() throws Exception {
        node.annulus()
                .createKeyspace("second", Map.of("mode", "linearizable"))
                .toCompletableFuture()
                .join();
        RawClient annulus = connect(serve(Map.of("databases", "redis,second", "allow.non.atomic.multi.key", "true")));
        for (int sent = 0; sent < COMMANDS; sent += PIPELINE) {
            String hello = "HELLO " + (2 + random.nextInt(2));
            valkey.call(hello);
            annulus.call(hello);
            List<String> commands = pipeline();
            List<String> expected = valkey.pipeline(commands);
            List<String> actual = annulus.pipeline(commands);
            for (int i = 0; i < commands.size(); i++) {
                compare(commands.get(i), expected.get(i), actual.get(i));
            }
            String pattern = any(List.of("*", "key?", "*[1-3]", "key[^12]*", "*e*5", "\\key1*"));
            assertEquals(valkey.scan(pattern).stream().distinct().toList(), annulus.scan(pattern), "seed " + seed);
        }
        System.out.println(COMMANDS + " equal replies with seed " + seed + ": " + server.metrics());
    }

    private List<String> pipeline() {
        List<String> commands = new ArrayList<>();
        while (commands.size() < PIPELINE) {
            commands.addAll(random.nextInt(20) == 0 ? transaction() : List.of(any(FORMS)));
        }
        commands.add(random.nextInt(20) == 0 ? "FLUSHDB" : "DBSIZE");
        return commands;
    }

    /** It has two keys, so that its commands meet, and no reply that depends on the time. */
    private List<String> transaction() {
        List<String> forms = FORMS.stream()
                .filter(form -> !form.matches("x|P?(TTL|EXPIRETIME) k"))
                .toList();
        List<String> commands = new ArrayList<>(List.of(
                any(List.of("WATCH k", "PING")),
                any(List.of("SET k v", "DEL k", "INCR k", "GET k", "UNWATCH")),
                "MULTI"));
        Stream.generate(() -> any(forms)).limit(random.nextInt(6)).forEach(commands::add);
        commands.add(any(List.of("PING", "ECHO v", "UNWATCH", "TYPE k", "GET k", "GET", "MULTI", "WATCH k")));
        commands.add(random.nextInt(10) == 0 ? "DISCARD" : "EXEC");
        return commands.stream()
                .map(command -> command.replaceAll("key\\d*[0-6]\\b", "key0").replaceAll("key\\d*[7-9]\\b", "key1"))
                .toList();
    }

    private void compare(String command, String expected, String actual) {
        String message = command + " with seed " + seed;
        if (command.matches("P?(TTL|EXPIRETIME) .*") && expected.matches(":\\d+") && actual.matches(":\\d+")) {
            assertEquals(
                    Double.parseDouble(expected.substring(1)),
                    Double.parseDouble(actual.substring(1)),
                    command.startsWith("P") ? 5000 : 5,
                    message);
        } else {
            assertEquals(expected, actual, message);
        }
    }

    private String any(List<String> forms) {
        return Stream.of(forms.get(random.nextInt(forms.size())).split(" ", -1))
                .map(this::expand)
                .collect(Collectors.joining(" "));
    }

    private String expand(String word) {
        if (word.equals("k")) {
            return "key" + random.nextInt(100);
        }
        List<String> choices = VALUES.getOrDefault(word, OPTIONS.get(word));
        return choices == null ? word : any(choices);
    }
}
