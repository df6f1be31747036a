package io.annulus.shell.command;

import io.annulus.api.Annulus;
import io.annulus.shell.CommandException;
import io.annulus.shell.Node;
import io.annulus.shell.Spans;
import io.annulus.shell.TrailingOptions;
import io.annulus.shell.osgi.SettingCompleter;
import io.annulus.shell.osgi.SettingsCompleter;
import io.annulus.shell.setting.Change;
import io.annulus.shell.setting.Rules;
import io.annulus.shell.setting.Settings;
import io.annulus.support.config.ConfigFile;
import io.annulus.support.config.Environment;
import io.annulus.support.config.Schema;
import io.annulus.support.config.Setting;
import io.annulus.support.config.Texts;
import io.annulus.support.config.Values;
import io.annulus.support.config.keys.Schemas;
import io.annulus.support.config.system.KarafText;
import io.annulus.support.json.Json;
import io.annulus.support.json.JsonObject;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;

/** {@code kv:set}. */
@Service
@Command(
        scope = "kv",
        name = "set",
        description =
                "Changes a setting of this node temporarily. It reverts when its time is over or Karaf restarts. Without a value,"
                        + " shows the current values; without arguments, lists the temporary changes.")
public final class SetCommand extends ListAction {

    private static final long LOOK_MILLIS = 1_000;
    private static final int LOOKS = 30;

    @Argument(
            index = 0,
            name = "configuration",
            description = "Name of the file in etc without .cfg, such as annulus.repair.")
    @Completion(SettingsCompleter.class)
    String name;

    @Argument(index = 1, name = "key", description = "The key to change, such as bytes.per.second.")
    @Completion(SettingCompleter.class)
    String key;

    @Argument(
            index = 2,
            name = "value",
            description = "The new value, as in the file; units such as 32MB or 30s are allowed.")
    String value;

    @Argument(index = 3, name = TrailingOptions.NAME, multiValued = true, description = TrailingOptions.DESCRIPTION)
    List<String> trailing;

    @Option(name = "--for", description = "How long the change lasts, such as 30s, 10m or 2h.")
    String time = "10m";

    @Option(name = "--keep", description = "Make the change permanent by writing it to the file.")
    boolean keep;

    @Option(name = "--yes", description = "Apply the change even if it interrupts service.")
    boolean yes;

    @Option(
            name = "--revert",
            description = "Revert temporary changes: all, or those of the named configuration or key.")
    boolean revert;

    @Override
    protected void run(Node node, PrintStream out) throws Exception {
        Settings settings = node.now(Settings.class)
                .orElseThrow(() -> new CommandException("settings cannot be changed yet; retry in a few seconds"));
        boolean isOfVariables = name != null
                && !revert
                && value == null
                && Schemas.of(name).filter(schema -> !schema.isFactory()).isPresent()
                && !inEffect(node, Map.of()).isEmpty();
        if (name != null && settings.of(name).isEmpty() && !isOfVariables) {
            throw new CommandException("there is no configuration '" + name + "'; the configurations are "
                    + String.join(", ", settings.names()));
        }
        if (name != null
                && !revert
                && settings.of(name).filter(KarafText::isUtf16).isPresent()) {
            throw new CommandException("etc/" + name + ".cfg is UTF-16, which Karaf cannot change; save it as UTF-8");
        }
        if (revert) {
            revert(settings, out);
        } else if (name == null) {
            listChanges(settings, out);
        } else if (value == null) {
            listValues(inEffect(node, settings.of(name).orElse(Map.of())), out);
        } else {
            change(node, settings, out);
        }
    }

    private void change(Node node, Settings settings, PrintStream out) throws CommandException, InterruptedException {
        Map<String, Object> before = settings.of(name).orElseThrow();
        Schema schema = Schemas.of(name)
                .orElseThrow(() -> new CommandException("nothing reads the configuration " + name + "; see kv:doctor"));
        Setting<?> setting = schema.find(key)
                .orElseThrow(() ->
                        new CommandException(name + " has no key '" + key + "'; kv:set " + name + " lists the keys"));
        Values values = values(node, schema, before);
        Optional<Environment.Variable> variable = values.variable(setting);
        if (variable.isPresent()) {
            throw new CommandException(
                    key + " is set to '" + variable.get().value() + "' by the variable "
                            + variable.get().name()
                            + ", which overrides kv:set. Nothing was changed. Change or unset the variable, and restart Karaf.");
        }
        String was = values.text(setting);
        String spelling = before.keySet().stream()
                .filter(each -> KarafText.decoded(each).equals(values.spelling(setting)))
                .findFirst()
                .orElse(setting.key());
        if (keep && !Change.isOfFile(before)) {
            throw new CommandException(
                    "a bundle provides " + name + "; to change it permanently, create etc/" + name + ".cfg");
        }
        String cost = Rules.costOf(name, setting.key());
        long until = settings.nowMillis() + Spans.millis("--for", time);
        Map<String, Object> after =
                keep ? Change.kept(before, spelling, value) : Change.with(before, spelling, value, until);
        String problem = settings.problem(name, inEffect(node, after));
        if (!problem.isEmpty()) {
            throw new CommandException(problem + " Nothing was changed.");
        }
        if (!cost.isEmpty() && !yes) {
            throw new CommandException("when " + key + " changes, " + cost + "; use kv:set --yes to change it anyway");
        }
        boolean wasServing = isServing(node);
        settings.put(name, after);
        if (wasServing && !cost.isEmpty() && !servesAgain(node)) {
            settings.put(name, before);
            throw new CommandException("the node did not serve again within " + LOOKS + " s, so " + key
                    + " was set back to " + was + "; see log:display for the cause");
        }
        Change.in(before).stream()
                .filter(change -> keep && !change.key().equals(spelling))
                .forEach(change ->
                        out.println(change.key() + " is " + change.before().orElse("its default")
                                + " again, because a permanent change ends the temporary ones"));
        out.println(key + " is " + value + " now; it was " + was
                + (keep
                        ? ". The change is saved in etc/" + name + ".cfg"
                        : ". It reverts in " + Spans.duration(Spans.millis("--for", time))));
    }

    private Values values(Node node, Schema schema, Map<String, Object> properties) {
        return new Environment(node.host()::variable)
                .apply(schema, name, ConfigFile.missing(name), KarafText.decoded(properties));
    }

    /** The properties with the values of the variables, which are never saved. */
    private Map<String, Object> inEffect(Node node, Map<String, Object> properties) {
        Map<String, Object> all = KarafText.decoded(properties);
        Schemas.of(name)
                .ifPresent(schema -> values(node, schema, properties)
                        .variables()
                        .forEach(variable -> {
                            all.keySet().removeIf(each -> schema.find(each).equals(schema.find(variable.key())));
                            all.put(variable.key(), variable.value());
                        }));
        return all;
    }

    private boolean isNamed(String spelling) {
        return key == null || Texts.fold(key).equals(Texts.fold(spelling));
    }

    private static boolean isServing(Node node) {
        return node.now(Annulus.class)
                .map(annulus ->
                        annulus.status().serving() && !annulus.keyspaces().isEmpty())
                .orElse(false);
    }

    /** What is restarted goes a moment later. */
    private static boolean servesAgain(Node node) throws InterruptedException {
        for (int look = 0; look < LOOKS; look++) {
            node.console().pause(LOOK_MILLIS);
            if (isServing(node)) {
                return true;
            }
        }
        return false;
    }

    private void revert(Settings settings, PrintStream out) {
        int ended = 0;
        for (String each : name == null ? settings.names() : List.of(name)) {
            Map<String, Object> values = settings.of(each).orElseThrow();
            List<Change> changes = Change.in(values).stream()
                    .filter(change -> isNamed(change.key()))
                    .toList();
            if (!changes.isEmpty()) {
                settings.put(each, Change.without(values, changes::contains));
                changes.forEach(change -> out.println(
                        change.key() + " of " + each + " is " + change.before().orElse("its default") + " again"));
                ended += changes.size();
            }
        }
        if (ended == 0) {
            out.println("There are no temporary changes.");
        }
    }

    private void listChanges(Settings settings, PrintStream out) {
        List<List<?>> rows = new ArrayList<>();
        List<JsonObject> all = new ArrayList<>();
        for (String each : settings.names()) {
            for (Change change : Change.in(settings.of(each).orElseThrow())) {
                long left = Math.max(0, change.untilMillis() - settings.nowMillis());
                String before = change.before().orElse("");
                rows.add(List.of(each, change.key(), change.value(), before, Spans.duration(left)));
                all.add(new JsonObject()
                        .with("configuration", each)
                        .with("key", change.key())
                        .with("value", change.value())
                        .with("before", before)
                        .with("untilMillis", change.untilMillis()));
            }
        }
        if (json) {
            out.println(Json.of(all));
        } else {
            Tables.print(out, !noFormat, List.of("Configuration", "Key", "Value", "Previous", "Reverts in"), rows);
        }
    }

    private void listValues(Map<String, Object> values, PrintStream out) {
        Map<String, Object> settings = new TreeMap<>();
        values.forEach((each, held) -> {
            if (Change.isSetting(each) && isNamed(each)) {
                settings.put(each, held.toString());
            }
        });
        printMap(out, settings, "Key");
    }
}
