package io.annulus.support.config.generate;

import io.annulus.support.config.Schema;
import io.annulus.support.config.Setting;
import io.annulus.support.config.keys.Schemas;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes the {@code .cfg} files that the features install. Each lists every key. */
public final class ShippedFiles {

    private static final Pattern EMPTY_CONFIG = Pattern.compile("<config name=\"(annulus\\.[^\"]+)\" ?/>");
    private static final Pattern COMMENT_LINE = Pattern.compile("(.{1,110})(?: |$)");

    private ShippedFiles() {}

    /** Arguments: a feature descriptor, and where to write it with each empty {@code <config name="annulus...."/>} filled in. */
    public static void main(String[] arguments) throws IOException {
        String filled = EMPTY_CONFIG
                .matcher(Files.readString(Path.of(arguments[0])))
                .replaceAll(config -> Matcher.quoteReplacement(element(config.group(1))));
        Path out = Path.of(arguments[1]);
        Files.createDirectories(out.getParent());
        Files.writeString(out, filled);
    }

    private static String element(String name) {
        Schema schema = Schemas.of(name)
                .orElseThrow(() ->
                        new IllegalArgumentException("The feature ships " + name + ", which no schema declares."));
        return "<config name=\"" + name + "\">\n" + Metatype.escape(text(schema)) + "    </config>";
    }

    /** The file with every key at its default. */
    public static String text(Schema schema) {
        StringBuilder text = new StringBuilder(comment(schema.description()));
        if (schema.isFactory()) {
            text.append(comment("To add another, copy this file to " + schema.name("NAME") + ".cfg."));
        }
        for (Setting<?> setting : schema.settings()) {
            text.append('\n').append(comment(setting.help()));
            text.append((setting.key() + " = " + setting.defaultText()).strip()).append('\n');
        }
        return text.toString();
    }

    private static String comment(String text) {
        return COMMENT_LINE.matcher(text).replaceAll("# $1\n");
    }
}
