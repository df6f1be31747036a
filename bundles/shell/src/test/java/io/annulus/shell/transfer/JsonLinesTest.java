package io.annulus.shell.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.bulk.StoredRecord;
import io.annulus.api.bulk.StoredValue;
import io.annulus.api.map.Codecs;
import io.annulus.api.transfer.FileFormat;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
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

    @Test
    void aLineBeyondTheLimitIsRefused() {
        String message = assertThrows(IOException.class, () -> read(new byte[JsonLines.MOST_LINE_CHARS + 1]))
                .getMessage();

        assertTrue(message.startsWith("Line 1 is longer than"), message);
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
