package io.annulus.shell.transfer;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The lines of a text file that are not blank. It is UTF-8, or UTF-16 with a byte order mark, and lines end with LF, CRLF or CR. */
final class TextLines {
    private static final char MARK = '\uFEFF';

    private final InputStream in;
    private final Charset charset;
    private final int mostChars;
    private final byte[] buffer = new byte[1 << 16];
    private int position;
    private int limit;
    private long number;
    private boolean followsReturn;

    TextLines(InputStream in, int mostChars) throws IOException {
        this.in = in;
        this.mostChars = mostChars;
        limit = in.readNBytes(buffer, 0, buffer.length);
        int first = limit < 2 ? 0 : (buffer[0] & 0xff) << Byte.SIZE | buffer[1] & 0xff;
        charset = first == MARK
                ? StandardCharsets.UTF_16BE
                : first == Character.reverseBytes(MARK) ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_8;
    }

    /** The number of the last line, from 1. */
    long number() {
        return number;
    }

    /** Concatenated files have a byte order mark at the start of any line. */
    Optional<String> next() throws IOException {
        for (Optional<byte[]> bytes = nextBytes(); bytes.isPresent(); bytes = nextBytes()) {
            String line;
            try {
                line = charset.newDecoder().decode(ByteBuffer.wrap(bytes.get())).toString();
            } catch (CharacterCodingException e) {
                throw new IOException(
                        "Line " + number + " is not " + charset
                                + " text. Save the file as UTF-8, and unpack it if it is compressed.",
                        e);
            }
            line = line.indexOf(MARK) == 0 ? line.substring(1) : line;
            if (!line.isBlank()) {
                return Optional.of(line);
            }
        }
        return Optional.empty();
    }

    private Optional<byte[]> nextBytes() throws IOException {
        int width = charset == StandardCharsets.UTF_8 ? 1 : 2;
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        number++;
        while (position < limit || fill()) {
            int start = position;
            int unit = 0;
            while (position < limit && unit != '\n' && unit != '\r') {
                unit = unitAt(position, width);
                position = Math.min(limit, position + width);
            }
            boolean isEnd = unit == '\n' || unit == '\r';
            line.write(buffer, start, position - start - (isEnd ? width : 0));
            if (line.size() / width > mostChars) {
                throw new IOException("Line " + number + " is longer than " + mostChars
                        + " characters. Write one JSON object on each line.");
            }
            boolean endsCrLf = followsReturn && unit == '\n' && line.size() == 0;
            followsReturn = unit == '\r';
            if (isEnd && !endsCrLf) {
                return Optional.of(line.toByteArray());
            }
        }
        return line.size() == 0 ? Optional.empty() : Optional.of(line.toByteArray());
    }

    private int unitAt(int at, int width) {
        if (width == 1 || at + 1 == limit) {
            return width == 1 ? buffer[at] : 0;
        }
        char unit = (char) (buffer[at] << Byte.SIZE | buffer[at + 1] & 0xff);
        return charset == StandardCharsets.UTF_16BE ? unit : Character.reverseBytes(unit);
    }

    private boolean fill() throws IOException {
        position = 0;
        limit = in.readNBytes(buffer, 0, buffer.length);
        return limit > 0;
    }
}
