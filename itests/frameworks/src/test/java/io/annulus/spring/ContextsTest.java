package io.annulus.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.aot.generate.DefaultGenerationContext;
import org.springframework.aot.generate.GeneratedFiles;
import org.springframework.aot.generate.InMemoryGeneratedFiles;
import org.springframework.aot.generate.NameGenerator;
import org.springframework.boot.Banner;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.aot.ApplicationContextAotGenerator;
import org.springframework.core.env.PropertySource;
import org.springframework.javapoet.ClassName;

@Tag("slow")
@Timeout(150)
class ContextsTest {
    @TempDir
    private Path directory;

    @Test
    void aTestLeavesTheDeploymentAlone() throws IOException {
        PropertySource<?> file = CacheSettingsTest.yaml("""
                annulus.node: {seeds: ['127.0.0.1:1'], host: '${POD_IP}', data-directory: 'DIR/data'}
                annulus.ring.disposable-members: 3
                annulus.transport.key-file: DIR/key
                annulus.backup.path: DIR/backups
                """.replace("DIR", directory.toString()));

        Catalog.runner()
                .withInitializer(
                        context -> context.getEnvironment().getPropertySources().addLast(file))
                .run(context -> assertEquals(1, cacheOf(context).get(1, () -> 1)));

        assertFalse(Files.exists(directory.resolve("data")));
    }

    @Test
    void aNodeOnAFreePortKeepsItsEntriesAndAPausedContextDoesNotBlockTheNext() {
        try (ConfigurableApplicationContext first = start()) {
            cacheOf(first).put(1, "stored");
            first.pause();
            try (ConfigurableApplicationContext second = start()) {
                assertNull(cacheOf(second).get(1));
            }
        }
        Catalog.runner()
                .withPropertyValues(onDisk())
                .run(context -> assertEquals("stored", cacheOf(context).get(1, String.class)));
    }

    @Test
    void aotProcessingGeneratesTheBeansAndStartsNoNode() throws IOException {
        InMemoryGeneratedFiles files = new InMemoryGeneratedFiles();
        DefaultGenerationContext generation =
                new DefaultGenerationContext(new NameGenerator(ClassName.get(Catalog.class)), files);
        try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
            TestPropertyValues.of(onDisk())
                    .and("annulus.spring.maps.stock.value-type=long")
                    .applyTo(context);
            context.register(AnnulusAutoConfiguration.class);
            new ApplicationContextAotGenerator().processAheadOfTime(context, generation);
        }
        generation.writeGeneratedContent();

        String source = files.getGeneratedFileContent(
                GeneratedFiles.Kind.SOURCE, "io/annulus/spring/StoreBeans__BeanDefinitions.java");
        assertTrue(source.contains("StoreBeans.map(") && source.contains("StoreBeans.keyspace("), source);
        assertFalse(Files.exists(directory.resolve("data")));
    }

    @Test
    void anEarlierSpringBootIsRefusedByName() {
        assertTrue(assertThrows(IllegalStateException.class, () -> StarterEnabled.requireSupported("3.5.7"))
                .getMessage()
                .contains("Spring Boot 3.5.7"));
    }

    private ConfigurableApplicationContext start() {
        return new SpringApplicationBuilder(AnnulusAutoConfiguration.class)
                .bannerMode(Banner.Mode.OFF)
                .properties(onDisk())
                .run();
    }

    private String[] onDisk() {
        return new String[] {"annulus.node.port=0", "annulus.node.data-directory=" + directory.resolve("data")};
    }

    private static Cache cacheOf(ApplicationContext context) {
        return context.getBean(CacheManager.class).getCache("items");
    }
}
