package io.annulus.itests.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.rig.artifact.Artifact;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;

/** Rules for the Declarative Services descriptors of all bundles. */
class ComponentLifecycleTest {

    /** Felix may drop an instance after its constructor, without deactivating it. The one exception only notes why it stops. */
    @Test
    void whatHasSomethingToCloseOpensItInAnActivateMethod() throws IOException {
        assertEquals(
                List.of("io.annulus.replication.osgi.MergeFunctionsComponent"),
                names(each -> each.hasAttribute("deactivate") && !each.hasAttribute("activate")));
    }

    /** Without one, every delivery of the configuration restarts the component. */
    @Test
    void whatHasAConfigurationHasAModifiedMethod() throws IOException {
        assertEquals(
                List.of(), names(each -> each.hasAttribute("configuration-pid") && !each.hasAttribute("modified")));
    }

    /** bnd finds the methods of a superclass only with {@code -dsannotations-options: inherit}. */
    @Test
    void whatOffersNoServiceDoesSomething() throws IOException {
        assertEquals(
                List.of(),
                names(each -> Artifact.elements(each, "service").isEmpty()
                        && !each.hasAttribute("activate")
                        && !each.hasAttribute("init")));
    }

    /** Felix builds and sets a new list without a lock. If two services go at once, one of them can stay in the field. */
    @Test
    void aDynamicListOfServicesIsUpdatedInPlace() throws IOException {
        assertEquals(
                List.of(),
                names(each -> Artifact.elements(each, "reference").stream()
                        .anyMatch(reference -> reference.hasAttribute("field")
                                && reference.getAttribute("policy").equals("dynamic")
                                && reference.getAttribute("cardinality").endsWith("n")
                                && !reference.getAttribute("field-option").equals("update"))));
    }

    private static List<String> names(Predicate<Element> wanted) throws IOException {
        List<Element> components = new ArrayList<>();
        List<Path> modules =
                new ArrayList<>(List.of(Path.of("../../aeron-transport"), Path.of("../../storage-engine")));
        for (String folder : List.of("bundles", "operations", "integrations")) {
            try (Stream<Path> listed = Files.list(Path.of("../..", folder))) {
                listed.filter(module -> Files.exists(module.resolve("bnd.bnd"))).forEach(modules::add);
            }
        }
        modules.forEach(module -> components.addAll(new Artifact(module.resolve("target/classes")).xml("OSGI-INF")));
        assertTrue(components.size() > 30, "Only " + components.size() + " descriptors were found.");
        return components.stream()
                .filter(wanted)
                .map(each -> each.getAttribute("name"))
                .toList();
    }
}
