package io.annulus.shell.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.bulk.StoredRecord;
import io.annulus.api.bulk.StoredValue;
import io.annulus.api.map.Codecs;
import io.annulus.api.transfer.FileFormat;
import io.annulus.internal.NamedKeys;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JsonLinesTest {
    private static final String FILE =
            "{\"key\":\"a\",\"value\":\"é\"}\n{\"value\": {\"x\": [1, 2]}, \"key\": 7, \"other\": {}}\n";

    @Test
    void ordinaryVariationsOfAFileReadTheSame() throws IOException {
        List<String> expected = List.of("a=é", "7={\"x\": [1, 2]}");
        for (String text : List.of(
                FILE,
                FILE.strip(),
                FILE.replace("\n", "\r\n"),
                FILE.replace("\n", "\r"),
                "\n" + FILE.replace("\n", " \n\t\n\n"))) {
            assertEquals(expected, texts(text.getBytes(StandardCharsets.UTF_8)));
            for (Charset charset :
                    List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
                assertEquals(expected, texts(("\uFEFF" + text).getBytes(charset)));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[1]",
                "{\"key\":\"a\",\"value\":1,\"expiresMillis\":1893456000}",
                "{\"key\":\"a\"}",
                "{\"key\":\"a\",\"value\":null}",
                "{\"key\":\"a\",\"value\":1} {}",
                "{\"key\":\"a\",\"value\":\"b",
                "{\"key\":\"a\",\"valueBase64\":\"!\"}",
                "{\"key\":1,\"key\":2,\"value\":1}",
                "{\"key\":\"b\",\"value\":1,\"sibling\":true}",
                "{\"key\":\"a\",\"value\":1,\"expiresMillis\":\"soon\"}",
                "{\"key\":\"a\",\"value\":\"ÿ\"}"
            })
    void aBadLineIsReportedWithItsNumber(String line) {
        byte[] file = ("{\"key\":\"a\",\"value\":1}\r\n\r\n" + line + "\r\n").getBytes(StandardCharsets.ISO_8859_1);

        String message = assertThrows(IOException.class, () -> read(file)).getMessage();

        assertTrue(message.startsWith("Line 3 "), message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'value':'x','keyBase64':null,'valueBase64':null,'sibling':null,'expiresMillis':1893456000000.0",
                "'value':'x','expiresMillis':'1893456000000'",
                "'value':null,'valueBase64':'eA==','sibling':0.0,'expiresMillis':1.893456e12",
                "'value':NaN,'valueBase64':'eA==','sibling':NaN,'expiresMillis':1893456000000",
                "'value':'','keyBase64':'','valueBase64':'eA==','sibling':'FALSE','expiresMillis':' 1.893456E+12'"
            })
    void cellsOfDataFramesAndSpreadsheetsReadTheSame(String fields) throws IOException {
        assertEquals(
                "[97][[120]1893456000000]",
                exactly(read(json("{'key':'a'," + fields + "}")).get(0)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "expiresMillis|'soon'",
                "expiresMillis|1e999",
                "expiresMillis|[]",
                "sibling|2",
                "valueBase64|'!'",
                "value|null",
                "value|{'a':[tru]}",
                "value|'\\ud800'",
                "key|'b'"
            })
    void anErrorNamesItsField(String field, String content) {
        String message = assertThrows(
                        IOException.class, () -> read(json("{'key':'a','" + field + "':" + content + "}")))
                .getMessage();

        assertTrue(message.startsWith("Line 1 ") && message.contains("field '" + field + "'"), message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{'a':0|,'b':0|1",
                "{'|n|1",
                "{'a':|[|1",
                "{'value':'|x|7",
                "{'value':|1|7",
                "{'value':[|0,|5",
                "{'ignored':'|x|33"
            })
    void anEndlessLineIsRefusedEarly(String start, String repeated, int mostMebibytes) {
        assertTrue(
                refusalOfEndless(start, repeated.repeat(4_096), mostMebibytes).startsWith("Line 1 "));
    }

    @ParameterizedTest
    @CsvSource({"0,65537", "900000,20"})
    void endlessSiblingsAreRefusedEarly(int bytes, int line) {
        String sibling = "{'key':'a','sibling':true,'value':'" + "y".repeat(bytes) + "'}\n";

        assertTrue(refusalOfEndless("{'key':'a','value':0}\n", sibling, 20).startsWith("Line " + line + " "));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "ttl|1800",
                "PTTL|'1800'",
                "ttlSeconds|5",
                "expiry|1893456000000",
                "expires_at|'2030-01-01'",
                "expiresmillis|1893456000000",
                "Time-To-Live|5",
                "validUntil|5",
                "max_age|5",
                "meta|{'id':[{}],'expiration':5}",
                "ttl|{'N':'5'}",
                "db|1",
                "db_index|2",
                "Database|'orders'",
                "keyspace|'orders'"
            })
    void aFieldThatSeemsToHoldAnExpiryOrADatabaseIsRefusedUnlessItIsNamed(String field, String content)
            throws IOException {
        byte[] file = json("{'key':'a','value':1}\n{'" + field + "':" + content + ",'key':'b','value':2}");

        String message = assertThrows(IOException.class, () -> read(file)).getMessage();
        assertTrue(message.startsWith("Line 2 ") && message.contains("'" + field + "'"), message);

        FileFormat.Source source = new JsonLines(Set.of(field)).read(new ByteArrayInputStream(file), null);
        assertTrue(source.next().isPresent() && source.next().isPresent());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'ttl':-1,'db':0,'type':'string'",
                "'expiry':''",
                "'meta':{'ttl':null,'size':5}",
                "'bottle':1,'export':1,'release':1",
                "'ttl':5,'expiresMillis':1893456000000"
            })
    void aFieldWhoseOmissionChangesNothingIsIgnored(String fields) throws IOException {
        assertEquals(List.of("a={\"ttl\":5}"), texts(json("{" + fields + ",'key':'a','value':{'ttl':5}}")));
    }

    @Test
    void aNestedValueIsKeptAsWrittenWhereverBuffersEnd() throws IOException {
        String value = "[ {\"é😀\":\"]\"}, 1.50 ]";
        String file = IntStream.range(3_900, 4_100)
                .mapToObj(width -> " {\"key\":1,\"pad\":\"" + "€".repeat(width) + "\",\"value\": " + value + "}\r\n")
                .collect(Collectors.joining());

        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16)) {
            assertEquals(Collections.nCopies(200, "1=" + value), texts(file.getBytes(charset)));
        }
    }

    @Test
    void anyKeysValuesAndSiblingsComeBack() throws IOException {
        Random random = new Random(Long.getLong("annulus.seed", 1));
        Supplier<byte[]> bytes = () -> {
            byte[] some = new byte[1 + random.nextInt(random.nextBoolean() ? 3 : 3_000)];
            random.nextBytes(some);
            return some;
        };
        List<StoredRecord> records = Stream.generate(() -> new StoredRecord(
                        bytes.get(),
                        new byte[0],
                        Stream.generate(() -> new StoredValue(bytes.get(), random.nextInt(2) * 1_893_456_000_000L))
                                .limit(1 + random.nextInt(3))
                                .toList()))
                .limit(500)
                .toList();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        new JsonLines().write(out, records);

        assertEquals(
                records.stream().map(JsonLinesTest::exactly).toList(),
                read(out.toByteArray()).stream().map(JsonLinesTest::exactly).toList());
    }

    @Test
    void theKeysOfNamedMapsAreReadableAndComeBack() throws IOException {
        List<StoredRecord> records = Stream.of(json("tea"), new byte[0], new byte[] {(byte) 0xFE, 0})
                .map(key -> new StoredRecord(
                        NamedKeys.stored("stock", key), new byte[0], List.of(new StoredValue(json("1"), 0))))
                .toList();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        new JsonLines().write(out, records);

        assertEquals(
                "{'keyBase64':'/m1hcC9zdG9ja/50ZWE=','map':'stock','mapKey':'tea','value':'1'}",
                out.toString(StandardCharsets.UTF_8)
                        .lines()
                        .findFirst()
                        .orElseThrow()
                        .replace('"', '\''));
        assertEquals(
                records.stream().map(JsonLinesTest::exactly).toList(),
                read(out.toByteArray()).stream().map(JsonLinesTest::exactly).toList());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'keyBase64':'/m1hcC9zdG9ja/50ZWE='",
                "'map':'stock','mapKey':'tea'",
                "'key':'','map':'stock','mapKey':'tea'"
            })
    void eitherFormNamesTheKeyOfANamedMap(String key) throws IOException {
        assertEquals(
                Arrays.toString(NamedKeys.stored("stock", json("tea"))),
                Arrays.toString(read(json("{" + key + ",'value':1}")).get(0).key()));
    }

    @Test
    void theTwoFormsOfANamedKeyMustAgree() {
        byte[] file = json("{'keyBase64':'/m1hcC9zdG9ja/50ZWE=','map':'stock','mapKey':'milk','value':1}");
        String message = assertThrows(IOException.class, () -> read(file)).getMessage();
        assertTrue(message.contains("'mapKey' differs from keyBase64"), message);
    }

    @Test
    void theMapFieldsOfAnotherToolAreIgnored() throws IOException {
        FileFormat.Source source = new JsonLines()
                .read(new ByteArrayInputStream(json("{'key':'a','map':'Europe','mapKey':'b','value':1}")), null);
        assertEquals("a", Codecs.STRING.decode(source.next().orElseThrow().key()));
        assertEquals(List.of("Ignored unknown fields: 'map', 'mapKey'."), source.notes());
    }

    private static String refusalOfEndless(String start, String repeated, int mostMebibytes) {
        byte[] part = json(repeated);
        List<InputStream> parts = Stream.concat(
                        Stream.of(json(start)), Stream.generate(() -> part).limit((mostMebibytes << 20) / part.length))
                .<InputStream>map(ByteArrayInputStream::new)
                .toList();
        Enumeration<InputStream> unread = Collections.enumeration(parts);
        String message = assertThrows(
                        IOException.class,
                        () -> new JsonLines()
                                .read(new SequenceInputStream(unread), null)
                                .next())
                .getMessage();
        assertTrue(unread.hasMoreElements(), message);
        return message;
    }

    private static byte[] json(String text) {
        return text.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    }

    private static String exactly(StoredRecord record) {
        return Arrays.toString(record.key())
                + record.values().stream()
                        .map(value -> Arrays.toString(value.bytes()) + value.expiryMillis())
                        .toList();
    }

    private static List<String> texts(byte[] file) throws IOException {
        return read(file).stream()
                .map(record -> Codecs.STRING.decode(record.key()) + "="
                        + Codecs.STRING.decode(record.values().get(0).bytes()))
                .toList();
    }

    private static List<StoredRecord> read(byte[] file) throws IOException {
        FileFormat.Source source = new JsonLines().read(new ByteArrayInputStream(file), null);
        List<StoredRecord> all = new ArrayList<>();
        for (Optional<StoredRecord> next = source.next(); next.isPresent(); next = source.next()) {
            all.add(next.get());
        }
        return all;
    }
}
