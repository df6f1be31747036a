package io.annulus.shell.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.internal.NamedKeys;
import io.annulus.shell.CommandException;
import io.annulus.shell.osgi.GogoConsole;
import io.annulus.shell.osgi.NodeAction;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands on named typed maps, and on a keyspace that is a map. */
class MapCommandsTest {
    private static final byte[] TEA = NamedKeys.stored("stock", "tea".getBytes(UTF_8));

    private FakeNode node = new FakeNode(FakeKeyspace.holding());

    @Test
    void keysShowTheirNamedMap() throws Exception {
        node.keyspace.keys.addAll(List.of("a".getBytes(UTF_8), NamedKeys.stored("stocks", new byte[] {-1}), TEA));

        assertEquals("a\n[stocks] base64:/w==\n[stock] tea\n", run(new KeysCommand()));
        assertEquals("tea\n", run(new KeysCommand(), "--map", "stock", "-n", "1"));
        assertEquals("ff\n", run(new KeysCommand(), "--map", "stocks", "--hex"));
        assertTrue(run(new KeysCommand(), "--hex").endsWith("\nfe6d61702f73746f636bfe746561\n"));
        assertEquals(
                "{\"key\":\"/m1hcC9zdG9ja/50ZWE=\",\"encoding\":\"base64\",\"map\":\"stock\",\"mapKey\":\"tea\"}\n",
                run(new KeysCommand(), "--map", "stock", "-j"));
    }

    @ParameterizedTest
    @CsvSource({"fe6d61702f", "fe6d61702f61", "fe6d61702ffe61", "fe6d61702ffffe61"})
    void aKeyThatOnlyBeginsLikeANamedOneIsShownAsBytes(String key) throws Exception {
        node.keyspace.keys.add(HexFormat.of().parseHex(key));
        assertTrue(run(new KeysCommand()).startsWith("base64:/m1hcC"));
    }

    @Test
    void theKeyOfANamedMapCanBeAddressed() throws Exception {
        run(new PutCommand(), "tea", "5", "--map", "stock");
        assertArrayEquals(TEA, node.keyspace.lastKey);
        run(new DeleteCommand(), "--map", "other", "tea");
        assertEquals(
                "other", NamedKeys.split(node.keyspace.lastKey).orElseThrow().map());
        assertTrue(
                run(new GetCommand(), "-j", "--map", "stock", "tea").contains("\"map\":\"stock\",\"mapKey\":\"tea\""));
        assertArrayEquals(TEA, node.keyspace.lastKey);
    }

    @Test
    void keyspacesShowTheGuaranteeAndTypesOfAMap() throws Exception {
        assertTrue(run(new KeyspacesCommand(), "--no-format").strip().endsWith("\tno"));
        types("java.lang.String -> org.example.Cart (own codec)");

        assertTrue(
                run(new KeyspacesCommand()).contains("| available: java.lang.String -> org.example.Cart (own codec)"));
        assertTrue(
                run(new KeyspacesCommand(), "-j")
                        .contains(
                                "\"map\":{\"guarantee\":\"available\",\"keyType\":\"java.lang.String\",\"valueType\":\"org.example.Cart (own codec)\"}"));
    }

    @Test
    void aMapIsAddressedByItsNameAndHasNoNamedMaps() throws Exception {
        types("java.lang.String -> java.lang.Long");
        run(new PutCommand(), "--map", "default", "tea", "5");
        assertThrows(
                CommandException.class, () -> run(new PutCommand(), "-k", "default", "--map", "stock", "tea", "5"));
        assertEquals(List.of("put tea=5"), node.keyspace.asked);
    }

    @Test
    void theEmptyKeyOfAMapIsText() throws Exception {
        types("java.lang.String -> java.lang.Long");
        run(new PutCommand(), "", "5");
        assertArrayEquals(new byte[] {-1}, node.keyspace.lastKey);
        node.keyspace.keys.add(node.keyspace.lastKey);
        assertEquals("{\"key\":\"\"}\n", run(new KeysCommand(), "-j"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            java.lang.Long               | -5                   | 007
            java.lang.Long               | 5                    | five
            java.lang.Integer            | 2147483647           | 2147483648
            java.lang.Double             | 5.0                  | 5
            java.lang.Float              | "NaN"                | NaN
            java.lang.Boolean            | false                | no
            java.lang.Character          | x                    | ''
            java.math.BigDecimal         | 1.50                 | +1.5
            java.util.UUID               | 00000001-0002-0003-0004-000000000005 | 1-2-3-4-5
            java.time.Instant            | 2030-01-01T00:00:00Z | tomorrow
            java.time.ZoneId             | Europe/Paris         | ' '
            org.example.Cart             | { "items": [1] }     | {items: [1]}
            org.example.Cart             | []                   | [] []
            org.example.Cart             | {}                   | null
            org.example.Cart             | {}                   | hello
            org.example.Colour (enum)    | DARK_RED             | dark red
            """)
    void aPutIsRefusedUnlessProgramsCanReadIt(String type, String good, String bad) throws Exception {
        types("java.lang.String -> " + type);
        assertRefused("The value is", "a", bad);
        run(new PutCommand(), "a", good);
        assertEquals(List.of("put a=" + good), node.keyspace.asked);
    }

    @Test
    void keysAreCheckedOnlyWhenWritten() throws Exception {
        types("java.lang.Long -> java.lang.String");
        assertRefused("The key is not written as a java.lang.Long is stored, such as 7.", "07", "a");
        assertRefused("The value is not UTF-8", "--hex", "37", "ff");
        run(new DeleteCommand(), "07");
        assertEquals(List.of("delete 07"), node.keyspace.asked);
    }

    @Test
    void bytesAndOwnCodecsTakeAnything() throws Exception {
        types("java.lang.Long (own codec) -> byte[]");
        run(new PutCommand(), "{ }", "{");
        assertEquals(List.of("put { }={"), node.keyspace.asked);
    }

    @Test
    void aRecordKeyIsFoundHoweverItIsTyped() throws Exception {
        types("org.example.Id -> java.lang.Long");
        run(new GetCommand(), "{ \"z\": [1.50, {\"b\": null, \"a\": \"\\u00e9\"}], \"a\": true }");
        assertEquals("{\"a\":true,\"z\":[1.50,{\"a\":\"é\",\"b\":null}]}", new String(node.keyspace.lastKey, UTF_8));
    }

    @Test
    void aMapOfNumbersInAKeyKeepsItsOrder() throws Exception {
        types("org.example.Id -> java.lang.Long");
        run(new GetCommand(), "{\"m\": {\"2\": 0, \"10\": 0}}");
        assertEquals("{\"m\":{\"2\":0,\"10\":0}}", new String(node.keyspace.lastKey, UTF_8));
    }

    @Test
    void aRecordKeyThatIsStoredInAnotherOrderIsFoundAsListed() throws Exception {
        node = new FakeNode(FakeKeyspace.holding("5"));
        types("org.example.Id -> java.lang.Long");
        run(new DeleteCommand(), "{\"z\":1,\"a\":2}");
        assertEquals("{\"z\":1,\"a\":2}", new String(node.keyspace.lastKey, UTF_8));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"key":{"a":2},"value":"many"}       | The value at line 2 is no java.lang.Long.
            {"key":"{a}","value":1}              | The key at line 2 is no org.example.Id.
            {"key":{"b":1, "a":2},"value":1}     | as {"a":2,"b":1}.
            {"map":"m","mapKey":"k","value":1}   | The key at line 2 belongs to a named TypedMap.
            """)
    void anImportIsRefusedBeforeItWrites(String line, String expected, @TempDir Path directory) throws Exception {
        types("org.example.Id -> java.lang.Long");
        Path file = Files.writeString(directory.resolve("a.jsonl"), "{\"key\":{\"a\":1},\"value\":1}\n" + line);

        String message = assertThrows(CommandException.class, () -> run(new ImportCommand(), file.toString()))
                .getMessage();
        assertTrue(message.contains(expected) && message.endsWith("Nothing was changed."), message);
    }

    private void assertRefused(String expected, String... words) {
        String message = assertThrows(IllegalArgumentException.class, () -> run(new PutCommand(), words))
                .getMessage();
        assertTrue(message.contains(expected), message);
    }

    private void types(String types) {
        node.agreed = node.agreed.with("map/default", types);
    }

    private String run(NodeAction command, String... words) throws Exception {
        return GogoConsole.headless(node.node()).run(Typed.parsed(command, words), "command");
    }
}
