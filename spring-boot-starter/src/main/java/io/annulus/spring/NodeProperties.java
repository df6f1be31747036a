package io.annulus.spring;

import io.annulus.api.KeyspaceSettings;
import io.annulus.embedded.AnnulusConfig;
import io.annulus.jcache.AnnulusCachingProvider;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.UnboundElementsSourceFilter;
import org.springframework.core.env.Environment;

/** Turns {@code annulus.FILE.KEY} and {@code annulus.keyspace.NAME.KEY} into the keys of the configuration files. */
final class NodeProperties {
    private static final Logger LOG = LoggerFactory.getLogger(NodeProperties.class);
    private static final String FILES = "node|storage|transport|membership|ring|replication|repair|backup|regions";

    /** The groups are the file and the key. An index at the end marks an element of a list. */
    private static final Pattern SETTING =
            Pattern.compile("(" + FILES + "|(?:keyspace|client)\\.[^.]+)\\.(.+?)(?:\\.\\d+)?");

    private NodeProperties() {}

    /** @throws IllegalArgumentException naming the property, if one is unknown or invalid */
    static AnnulusConfig read(Environment environment) {
        Map<String, String> settings = new TreeMap<>();
        for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
            settingsOf(source, environment).forEach(settings::putIfAbsent);
        }
        for (String keyspace : List.of(Keyspaces.SPRING, Keyspaces.CACHES)) {
            settings.putIfAbsent("annulus.keyspace-" + keyspace + "/mode", KeyspaceSettings.LINEARIZABLE);
        }
        return apply(AnnulusConfig.in(Path.of("annulus-data")), settings);
    }

    /** Each source is read by itself, so that a list or another spelling in one overrides the whole value in another. */
    private static Map<String, String> settingsOf(ConfigurationPropertySource source, Environment environment) {
        Map<String, String> settings = new TreeMap<>();
        new Binder(List.of(source), new PropertySourcesPlaceholdersResolver(environment))
                .bind("annulus", Bindable.mapOf(String.class, String.class))
                .orElse(Map.of())
                .forEach((name, value) -> {
                    Matcher setting = SETTING.matcher(name);
                    if (setting.matches()) {
                        String key = setting.group(2).toLowerCase(Locale.ROOT).replaceAll("[._-]", "");
                        settings.merge(
                                "annulus." + setting.group(1).replace('.', '-') + "/" + key,
                                value,
                                (list, next) -> list + "," + next);
                    } else if (!name.startsWith("spring.") && !AnnulusCachingProvider.ALLOW.equals("annulus." + name)) {
                        refuse(name, source);
                    }
                });
        return settings;
    }

    /** Variables and system properties also come from elsewhere, such as {@code ANNULUS_PORT} from a Kubernetes service. */
    private static void refuse(String name, ConfigurationPropertySource source) {
        String message = "annulus." + name + " is not a property of the starter. Use annulus.(" + FILES
                + "|keyspace.NAME|client.NAME|spring).KEY.";
        if (new UnboundElementsSourceFilter().apply(source)) {
            throw new IllegalArgumentException(message);
        }
        LOG.info(message);
    }

    /** Properties have no order, but some are valid only after another, such as a quorum of 4 after {@code copies}. */
    private static AnnulusConfig apply(AnnulusConfig base, Map<String, String> settings) {
        AnnulusConfig config = base;
        Map<String, String> refused = new TreeMap<>();
        for (Map.Entry<String, String> setting : settings.entrySet()) {
            try {
                config = config.with(setting.getKey(), setting.getValue());
            } catch (IllegalArgumentException e) {
                refused.put(setting.getKey(), setting.getValue());
                if (refused.size() == settings.size()) {
                    throw e;
                }
            }
        }
        return refused.isEmpty() ? config : apply(config, refused);
    }
}
