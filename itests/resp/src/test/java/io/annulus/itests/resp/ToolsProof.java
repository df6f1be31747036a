package io.annulus.itests.resp;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** Redis's own programs. */
class ToolsProof extends OnOneNode {
    @Test
    void redisCli() throws Exception {
        int port = serve(Map.of());
        assertEquals("OK", RedisTools.run("redis-cli", port, "SET city Lisbon"));
        assertEquals("Lisbon", RedisTools.run("redis-cli", port, "-3 GET city"));
        assertEquals("city", RedisTools.run("redis-cli", port, "--scan --pattern ci*"));
        assertEquals("0", RedisTools.run("redis-cli", port, "-n 1 EXISTS city"));
    }

    /** By default, its 50 connections all use the same key. It fails at the first error reply. */
    @Test
    void redisBenchmark() throws Exception {
        int port = serve(Map.of());
        System.out.println(RedisTools.run("redis-benchmark", port, "-t ping,set,get,incr -n 10000 --csv"));
        connect(port).expect("GET counter:__rand_int__ -> 10000");
    }
}
