package io.annulus.support.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.support.config.keys.KeyspaceKeys;
import io.annulus.support.config.keys.NodeKeys;
import io.annulus.support.config.keys.Schemas;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EnvironmentTest {

    private final Map<String, String> variables = new HashMap<>();
    private final Environment environment = new Environment(name -> Optional.ofNullable(variables.get(name)));

    private Values read(Schema schema, String text) {
        ConfigFile file =
                ConfigFile.parse(schema.name("my-orders") + ".cfg", text.getBytes(UTF_8), environment.variables());
        return environment.apply(schema, file.pid(), file, file.properties());
    }

    @Test
    void aVariableSetsEveryKeyOfEveryFile() {
        for (Schema schema : Schemas.ALL) {
            for (Setting<?> setting : schema.settings()) {
                String name = schema.name("my-orders") + "_" + setting.key();
                variables.clear();
                variables.put("env:" + name.toUpperCase(Locale.ROOT).replaceAll("\\W", "_"), "set");
                for (String text : List.of("", setting.key() + " = other", Texts.fold(setting.key()) + " = other")) {
                    assertEquals("set", read(schema, text).text(setting), name + " over '" + text + "'");
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"env:ANNULUS_KEYSPACE_MY_ORDERS_MAX_SIBLINGS", "annulus.keyspace~my-orders.maxSiblings"})
    void otherNamesWork(String name) {
        variables.put(name, "7");

        assertEquals(7, read(KeyspaceKeys.FILE, "").get(KeyspaceKeys.MAX_SIBLINGS));
    }

    @Test
    void aValueHasKarafsSyntaxAndPrecedence() {
        variables.putAll(Map.of(
                "env:ANNULUS_NODE_SEEDS", "[${host}:1,${env:PEER}:2]", "env:PEER", "b", "annulus.node.seeds", "c:3"));

        assertEquals("a:1,b:2", read(NodeKeys.FILE, "host = a").text(NodeKeys.SEEDS));
    }

    @Test
    void aPathFromAVariableIsNotCutAtANumberSign() {
        variables.put("base", "/C #1");
        for (String line : List.of("data.directory = ${base}/data", "data.directory = ${base}/data # a comment")) {
            String error = read(NodeKeys.FILE, line).errors().get(0);
            assertTrue(error.contains("the path would end at '/C'"), error);
        }
        for (String line : List.of("data.directory = \"${base}/data\"", "data.directory = /data # a comment")) {
            assertEquals(List.of(), read(NodeKeys.FILE, line).errors());
        }

        variables.put("env:ANNULUS_NODE_DATA_DIRECTORY", "/C #1/data");

        assertEquals(
                1,
                read(NodeKeys.FILE, "data.directory = /data # a comment")
                        .errors()
                        .size());
    }

    @Test
    void anErrorNamesTheVariable() {
        variables.put("env:ANNULUS_NODE_PORT", "high");

        String error = read(NodeKeys.FILE, "").errors().get(0);

        assertTrue(error.startsWith("annulus.node.cfg, variable ANNULUS_NODE_PORT: port = 'high' is invalid"), error);
    }

    @Test
    void aVariableDoesNotHideThatKarafHasYetToLoadTheFile() {
        variables.put("env:ANNULUS_NODE_NAME", "n1");
        ConfigFile file = ConfigFile.parse("annulus.node.cfg", "seeds = a:1".getBytes(UTF_8), environment.variables());

        assertEquals(
                1,
                environment
                        .apply(NodeKeys.FILE, file.pid(), file, Map.of())
                        .doubts()
                        .size());
    }

    @Test
    void anInheritedEnvironmentAddsNoKey() {
        variables.putAll(Map.of("env:ANNULUS_NODE_DATA_DIRECTORY", "/parent", Environment.INHERITED, "true"));

        assertEquals(Optional.empty(), read(NodeKeys.FILE, "name = demo1").get(NodeKeys.DATA_DIRECTORY));
    }
}
