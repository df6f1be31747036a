package io.annulus.support.volume;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The mounts of this Linux process. {@link Files#getFileStore} would miss a bind mount from the same device. */
public final class Volumes {
    private static final Path MOUNTS = Path.of("/proc/self/mountinfo");
    private static final Pattern ESCAPE = Pattern.compile("\\\\([0-7]{3})");
    private static final int ROOT = 3;
    private static final int MOUNT_POINT = 4;

    private Volumes() {}

    /** The volume that holds a path or would hold it, as in {@code /dev/sdb1 on /mnt/data}. */
    public static String of(Path path) throws IOException {
        Path existing = path.toAbsolutePath();
        while (!Files.exists(existing)) {
            existing = existing.getParent();
        }
        return of(existing.toRealPath().toString(), new String(Files.readAllBytes(MOUNTS), UTF_8));
    }

    static String of(String realPath, String mountInfo) {
        String volume = "the root file system";
        int longest = 0;
        for (String line : mountInfo.split("\n")) {
            List<String> fields = List.of(line.split(" "));
            String point = unescaped(fields.get(MOUNT_POINT));
            // The root's device may change with each boot, and a later mount hides an earlier one.
            if (point.length() >= longest && (realPath + "/").startsWith(point + "/")) {
                String source = fields.get(fields.indexOf("-") + 2);
                String root = fields.get(ROOT);
                volume = unescaped(root.equals("/") ? source : source + "[" + root + "]") + " on " + point;
                longest = point.length();
            }
        }
        return volume;
    }

    private static String unescaped(String field) {
        return ESCAPE.matcher(field)
                .replaceAll(code -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 8))));
    }
}
