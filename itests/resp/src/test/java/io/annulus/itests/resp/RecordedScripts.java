package io.annulus.itests.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;

/** Scripts with the replies that Valkey gives. In the file, a reply has its other bytes than printable ASCII in hexadecimal, and may end early with "...". */
final class RecordedScripts {
    private RecordedScripts() {}

    static void check(RawClient client) throws IOException {
        List<String> wrong = new ArrayList<>();
        for (String line : Files.readAllLines(Path.of("src/test/resources/scripts.txt"), ISO_8859_1)) {
            String[] parts = line.split(" --> ", -1);
            client.call("DEL key");
            String reply = Pattern.compile("[^ -~]")
                    .matcher(client.eval(parts[0], "1 key 5 text"))
                    .replaceAll(other -> "%"
                            + HexFormat.of().toHexDigits((byte) other.group().charAt(0)));
            if (parts[1].endsWith("...") ? !reply.startsWith(parts[1].replace("...", "")) : !reply.equals(parts[1])) {
                wrong.add(line + "\n  but got " + reply);
            }
        }
        assertTrue(wrong.isEmpty(), String.join("\n", wrong));
    }
}
