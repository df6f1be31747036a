package io.annulus.itests.resp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScriptsTest extends OnOneNode {
    private static final String WRITE = "redis.call('set', KEYS[1], 'new') ";

    @Test
    void scriptsReplyAsInValkey() throws IOException {
        RecordedScripts.check(connect(serve(Map.of("script.timeout.millis", "5000"))));
    }

    @Test
    void aNumberBeyond64BitsGivesTheNearestInteger() throws IOException {
        RawClient client = connect(serve(Map.of()));
        client.call("SET key " + (Long.MAX_VALUE - 1));
        assertEquals(":" + Long.MAX_VALUE, client.eval("return redis.call('incr', KEYS[1])", "1 key"));
        assertEquals(":" + Long.MAX_VALUE, client.eval("return 1e19", "1 key"));
        assertEquals(":" + Long.MIN_VALUE, client.eval("return -1e19", "1 key"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "redis.pcall('get', 'undeclared')",
                "pcall(redis.call, 'del', KEYS[1], KEYS[2])",
                "redis.pcall('hset', KEYS[1], 'a', 1)",
                "redis.pcall('keys', '*')",
                "pcall(function() table.foreach({}, type) end)",
                "pcall(string.rep, 'x', 2^31)"
            })
    void aRefusalCannotBeCaughtAndAppliesNothing(String script) throws IOException {
        RawClient client = connect(serve(Map.of()));
        assertTrue(client.eval(WRITE + script + " return 1", "2 first second").startsWith("-REFUSED"));
        client.expect("GET first -> $-1");
    }

    @Test
    void anErrorKeepsEarlierWritesAsInRedis() throws IOException {
        RawClient client = connect(serve(Map.of()));
        assertTrue(client.eval(WRITE + "error('late')", "1 kept").startsWith("-ERR user_script:1: late"));
        client.expect("GET kept -> new");
    }

    @Test
    void aScriptIsKnownByItsDigestUntilAFlush() throws IOException {
        RawClient client = connect(serve(Map.of()));
        String sha = client.call("SCRIPT LOAD return(7)");
        client.expect(
                "SCRIPT EXISTS " + sha + " other -> [:1, :0]",
                "SCRIPT FLUSH -> +OK",
                "EVALSHA " + sha + " 0 -> -NOSCRIPT",
                "EVAL return(7) 1 a -> :7",
                "EVALSHA " + sha + " 1 b -> :7",
                "SCRIPT LOAD return( -> -ERR Error compiling",
                "EVAL " + ";".repeat(70_000) + " 0 -> -REFUSED The script has",
                "EVAL_RO redis.call('del',KEYS[1]) 1 a -> -ERR Write commands",
                "SELECT 1 -> +OK",
                "EVAL return(7) 1 a -> -REFUSED This EVAL");
    }
}
