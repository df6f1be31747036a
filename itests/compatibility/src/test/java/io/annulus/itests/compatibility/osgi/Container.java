package io.annulus.itests.compatibility.osgi;

import static io.annulus.itests.compatibility.osgi.Overrides.proxy;
import static io.annulus.rig.artifact.Artifact.elements;

import io.annulus.api.Keyspace;
import io.annulus.embedded.AnnulusNode;
import io.annulus.rig.artifact.Artifact;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.Dictionary;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.karaf.shell.api.console.Session;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.cm.Configuration;
import org.osgi.service.cm.ConfigurationAdmin;
import org.osgi.service.event.Event;
import org.osgi.service.event.EventAdmin;
import org.w3c.dom.Element;

/**
 * Activates the monitoring bundles' components from their Declarative Services descriptors, and gives them and the commands the services
 * of an embedded node. The test's thread.
 */
public final class Container {

    /** A registered service with its properties. */
    public record Registration(Object service, Map<String, Object> properties) {}

    /** An event that was posted to EventAdmin. */
    public record Posted(String topic, List<String> properties) {}

    private interface Step {
        void run() throws ReflectiveOperationException;
    }

    private static final List<String> BUNDLES = List.of("io.annulus.watch", "io.annulus.health", "io.annulus.http");

    private final Overrides overrides;
    private final List<Object> services = new CopyOnWriteArrayList<>();
    private final List<Registration> registrations = new ArrayList<>();
    private final List<Posted> events = new CopyOnWriteArrayList<>();
    private final List<Element> inactive = new ArrayList<>();
    private final Deque<Step> deactivations = new ArrayDeque<>();

    public Container(AnnulusNode node, Overrides overrides, Object... more)
            throws IOException, ReflectiveOperationException {
        this.overrides = overrides;
        services.addAll(List.of(more));
        services.addAll(List.of(node.annulus(), node.topology(), node.regions(), context(), eventAdmin()));
        services.add(proxy(Session.class, (self, method, arguments) -> null));
        services.add(withCommandAcl(new Properties()));
        // The properties of a component without a configuration.
        services.add(Map.of());
        services.addAll(Parts.of(node));
        Map<String, Artifact> bundles = Artifact.bundles();
        BUNDLES.forEach(name -> inactive.addAll(bundles.get(name).xml("OSGI-INF")));
        while (!inactive.isEmpty()) {
            Element next = inactive.stream()
                    .filter(component -> missing(component).isEmpty())
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException("Neither the embedded node nor a component provides "
                            + inactive.stream()
                                    .flatMap(component -> missing(component).stream())
                                    .toList()
                            + ". Pass a substitute to the Container."));
            inactive.remove(next);
            activate(next);
        }
    }

    /** A Configuration Admin that has only the ACL file of the commands, and none while {@code rules} is empty. */
    public static Object withCommandAcl(Properties rules) {
        Configuration[] file = {proxy(Configuration.class, (self, method, arguments) -> rules)};
        return proxy(
                ConfigurationAdmin.class,
                (self, method, arguments) ->
                        String.valueOf(arguments[0]).contains("acl.kv") && !rules.isEmpty() ? file : null);
    }

    public <T> Optional<T> find(Class<T> type) {
        return services.stream().filter(type::isInstance).findFirst().map(service -> overrides.wrap(type, service));
    }

    public <T> T get(Class<T> type) {
        return find(type).orElseThrow(() -> new IllegalStateException("There is no service " + type.getName()));
    }

    public List<Registration> registrations(Class<?> type) {
        return registrations.stream()
                .filter(each -> type.isInstance(each.service()))
                .toList();
    }

    public List<Posted> events() {
        return events;
    }

    public void deactivate() throws ReflectiveOperationException {
        for (Step step : deactivations) {
            step.run();
        }
    }

    /** Calls a method of a component by name, whatever its visibility. */
    public static void call(Object component, String name, Object... arguments) throws ReflectiveOperationException {
        Method method = Stream.of(component.getClass().getDeclaredMethods())
                .filter(each -> each.getName().equals(name) && each.getParameterCount() == arguments.length)
                .findFirst()
                .orElseThrow(
                        () -> new NoSuchMethodException(component.getClass().getName() + "." + name));
        method.setAccessible(true);
        method.invoke(component, arguments);
    }

    /** Mandatory services that do not exist, and optional ones that an inactive component will provide. */
    private List<String> missing(Element component) {
        List<String> coming = inactive.stream()
                .flatMap(other -> elements(other, "provide").stream())
                .map(provided -> provided.getAttribute("interface"))
                .toList();
        return elements(component, "reference").stream()
                .filter(reference -> !reference.getAttribute("cardinality").startsWith("0")
                        || coming.contains(reference.getAttribute("interface")))
                .map(reference -> reference.getAttribute("interface"))
                .filter(type -> find(Artifact.load(type)).isEmpty())
                .toList();
    }

    private void activate(Element descriptor) throws ReflectiveOperationException {
        Class<?> type =
                Artifact.load(elements(descriptor, "implementation").get(0).getAttribute("class"));
        Constructor<?> constructor = type.getConstructors()[0];
        Object component = constructor.newInstance(
                Stream.of(constructor.getParameterTypes()).map(this::get).toArray());
        for (Element reference : elements(descriptor, "reference")) {
            Optional<?> service = find(Artifact.load(reference.getAttribute("interface")));
            if (reference.hasAttribute("field")) {
                Field field = type.getDeclaredField(reference.getAttribute("field"));
                field.setAccessible(true);
                Object single = field.getType() == Optional.class ? service : service.orElse(null);
                field.set(
                        component,
                        field.getType() == List.class ? service.stream().toList() : single);
            } else if (reference.getAttribute("interface").equals(Keyspace.class.getName())) {
                Map<String, Object> keyspace = Map.of("kv.keyspace", "default");
                call(component, reference.getAttribute("bind"), keyspace);
                deactivations.push(() -> call(component, reference.getAttribute("unbind"), keyspace));
            }
        }
        for (Method method : type.getDeclaredMethods()) {
            if (method.getName().equals("activate")) {
                call(
                        component,
                        "activate",
                        Stream.of(method.getParameterTypes()).map(this::get).toArray());
            }
        }
        Map<String, Object> properties = new HashMap<>();
        elements(descriptor, "property")
                .forEach(each -> properties.put(
                        each.getAttribute("name"),
                        each.hasAttribute("value") ? each.getAttribute("value") : each.getTextContent()));
        registrations.add(new Registration(component, properties));
        services.add(0, component);
        if (descriptor.hasAttribute("deactivate")) {
            deactivations.push(() -> call(component, descriptor.getAttribute("deactivate")));
        }
    }

    private BundleContext context() {
        return proxy(BundleContext.class, (self, method, arguments) -> switch (method.getName()) {
            case "getServiceReference" ->
                find((Class<?>) arguments[0])
                        .map(service -> proxy(ServiceReference.class, (reference, any, none) -> service))
                        .orElse(null);
            case "getService" -> ((ServiceReference<?>) arguments[0]).getProperty("service");
            case "getServiceReferences" -> List.of();
            case "ungetService" -> true;
            case "getAllServiceReferences" -> null;
            case "getBundles" -> new Bundle[0];
            case "getProperty" -> System.getProperty((String) arguments[0]);
            case "registerService" -> register(arguments[1], (Dictionary<?, ?>) arguments[2]);
            default -> throw new UnsupportedOperationException("The Container does not implement " + method);
        });
    }

    private Object register(Object service, Dictionary<?, ?> dictionary) {
        Map<String, Object> properties = new HashMap<>();
        Collections.list(dictionary.keys()).forEach(key -> properties.put(key.toString(), dictionary.get(key)));
        registrations.add(new Registration(service, properties));
        return proxy(ServiceRegistration.class, (self, method, arguments) -> null);
    }

    private EventAdmin eventAdmin() {
        return proxy(EventAdmin.class, (self, method, arguments) -> {
            Event event = (Event) arguments[0];
            return events.add(new Posted(event.getTopic(), List.of(event.getPropertyNames())));
        });
    }
}
