package io.annulus.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.backup.Backups;
import io.annulus.api.transfer.Progress;
import io.annulus.embedded.AnnulusNode;
import io.annulus.rig.process.Await;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.mock.env.MockEnvironment;

@Timeout(150)
class CacheSettingsTest {
    @ParameterizedTest
    @CsvSource({"ANNULUS_SPRING_CACHETTLS_USERPROFILES", "ANNULUS_SPRING_CACHE_TTLS_USER_PROFILES"})
    void aVariableOverridesAFileForEverySpelling(String variable) throws IOException {
        for (String cache :
                List.of("userProfiles", "user-profiles", "user.profiles", "user:profiles", "user_profiles")) {
            StandardEnvironment environment = new StandardEnvironment();
            environment.getPropertySources().addLast(yaml("annulus.spring.cache-ttls: {'" + cache + "': 5s}"));
            assertEquals(
                    Optional.of(Duration.ofSeconds(5)),
                    CacheSettings.of(environment).ttls().of(cache),
                    cache);

            environment
                    .getPropertySources()
                    .addFirst(new SystemEnvironmentPropertySource("systemEnvironment", Map.of(variable, "1s")));
            assertEquals(
                    1_000,
                    CacheSettings.of(environment)
                            .configurationOf(cache)
                            .getExpiryPolicyFactory()
                            .create()
                            .getExpiryForCreation()
                            .getAdjustedTime(0),
                    cache);
        }
    }

    @ParameterizedTest
    @CsvSource({"cache-ttls,soon", "cache-ttls,-1s", "near-cache-ages,2d", "near-cache-sizes,1MB"})
    void anInvalidValueIsNamed(String key, String value) {
        Environment environment = new MockEnvironment().withProperty("annulus.spring." + key + ".a", value);
        assertTrue(assertThrows(IllegalArgumentException.class, () -> CacheSettings.of(environment))
                .getMessage()
                .contains(key));
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void listsApplyAndPropertiesWithoutEffectAreReported(CapturedOutput log) throws IOException {
        PropertySource<?> file = yaml("""
                annulus.jcache.allow: [org.acme.**, java.io.File]
                annulus.spring.cache-ttls: {items: 1m, itmes: 1m}
                annulus.spring.near-cache-ages.files: 1h
                spring.cache.cache-names: [files, others]
                """);
        new ApplicationContextRunner()
                .withUserConfiguration(Catalog.class)
                .withSystemProperties("annulus.spring.cache-tll=1s")
                .withInitializer(
                        context -> context.getEnvironment().getPropertySources().addLast(file))
                .run(context -> {
                    assertEquals(
                            Set.of("files", "others"),
                            context.getBean(CacheManager.class).getCacheNames());
                    Cache files = context.getBean(CacheManager.class).getCache("files");
                    files.put(1, new File("a"));
                    files.get(1);
                    context.getBean(AnnulusNode.class).close();
                    assertEquals(new File("a"), files.get(1, () -> new File("not from the near cache")));
                });
        assertTrue(log.getAll().contains("cache-ttls.itmes applies to none"));
        assertFalse(log.getAll().contains("cache-ttls.items"));
        assertTrue(log.getAll().contains("cache-tll is not a property"));
    }

    @Test
    void aBackupLeavesOutACachesKeyspaceWithTheSharedOne(@TempDir Path directory) throws IOException {
        Catalog.runner()
                .withPropertyValues(
                        "annulus.node.port=0",
                        "annulus.node.data-directory=" + directory.resolve("data"),
                        "annulus.backup.path=" + Files.createDirectory(directory.resolve("backups")),
                        "annulus.backup.exclude=jcache",
                        "annulus.backup.slices=1")
                .run(context -> {
                    Backups backups = context.getBean(AnnulusNode.class).backups();
                    context.getBean(CacheManager.class).getCache("items").put(1, 1);
                    Set<String> saved = new HashSet<>();

                    Await.until("a backup", () -> {
                        try {
                            return saved.addAll(backups.create(Progress.NONE)
                                    .backup()
                                    .orElseThrow()
                                    .keys()
                                    .keySet());
                        } catch (IllegalStateException theScheduledOneRuns) {
                            return false;
                        }
                    });

                    assertEquals(Set.of("default", "spring"), saved);
                });
    }

    static PropertySource<?> yaml(String text) throws IOException {
        return new YamlPropertySourceLoader()
                .load("application.yaml", new ByteArrayResource(text.getBytes(StandardCharsets.UTF_8)))
                .get(0);
    }
}
