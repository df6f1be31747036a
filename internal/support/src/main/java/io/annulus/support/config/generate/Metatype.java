package io.annulus.support.config.generate;

import io.annulus.support.config.Schema;
import io.annulus.support.config.Setting;
import io.annulus.support.config.keys.Schemas;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes the OSGi metatype of a bundle. Every attribute is a string, so that values can have units. */
public final class Metatype {

    private Metatype() {}

    /** Arguments: the bundle's artifact id and its output directory. */
    public static void main(String[] arguments) throws IOException {
        for (Schema schema : Schemas.ALL) {
            if (schema.artifactId().equals(arguments[0])) {
                Path folder = Files.createDirectories(Path.of(arguments[1], "OSGI-INF", "metatype"));
                Files.writeString(folder.resolve(schema.pid() + ".xml"), of(schema));
            }
        }
    }

    static String of(Schema schema) {
        StringBuilder xml = new StringBuilder("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n")
                .append("<metatype:MetaData xmlns:metatype=\"http://www.osgi.org/xmlns/metatype/v1.2.0\">\n")
                .append("  <OCD")
                .append(attribute("id", schema.pid()))
                .append(attribute("name", schema.pid().replace("annulus.", "Annulus ")))
                .append(attribute("description", schema.description()))
                .append(">\n");
        for (Setting<?> setting : schema.settings()) {
            xml.append("    <AD")
                    .append(attribute("id", setting.key()))
                    .append(attribute("name", setting.key()))
                    .append(attribute("type", "String"))
                    .append(attribute(
                            "required", String.valueOf(!setting.defaultText().isEmpty())))
                    .append(attribute("default", setting.defaultText()))
                    .append(attribute("description", setting.help()))
                    .append("/>\n");
        }
        return xml.append("  </OCD>\n  <Designate")
                .append(attribute(schema.isFactory() ? "factoryPid" : "pid", schema.pid()))
                .append("><Object")
                .append(attribute("ocdref", schema.pid()))
                .append("/></Designate>\n</metatype:MetaData>\n")
                .toString();
    }

    private static String attribute(String name, String value) {
        return " " + name + "=\"" + escape(value).replace("\"", "&quot;") + "\"";
    }

    static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;");
    }
}
