package io.annulus.shell.command;

import io.annulus.api.cluster.Endpoint;
import io.annulus.api.region.LinkStatus;
import io.annulus.api.region.RegionLink;
import io.annulus.api.region.Regions;
import io.annulus.shell.Answers;
import io.annulus.shell.CommandException;
import io.annulus.shell.Node;
import io.annulus.shell.Spans;
import io.annulus.shell.TrailingOptions;
import io.annulus.shell.Words;
import io.annulus.shell.osgi.NodeAction;
import io.annulus.support.config.Unit;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;

/** {@code kv:region}. */
@Service
@Command(
        scope = "kv",
        name = "region",
        description =
                "Adds, changes, pauses, resumes, syncs or detaches the link to another region, for this whole region, or creates its credentials.")
public final class RegionCommand extends NodeAction {
    private static final List<String> ACTIONS =
            List.of("credentials", "add", "pause", "resume", "sync", "detach", "accept-loss", "promote");

    /** Adding a link looks whether its keyspaces are empty, which takes long in a large ring. */
    private static final int MOST_MILLIS = 120_000;

    @Argument(
            index = 0,
            name = "action",
            required = true,
            description =
                    "credentials, add, pause, resume, sync, detach, accept-loss or promote. For an existing link, add changes the given options. accept-loss stops waiting for nodes that have left this ring. promote makes this region the home of a linearizable keyspace.")
    String action;

    @Argument(
            index = 1,
            name = "region",
            required = true,
            description = "Name of the other region, or for promote the keyspace.")
    String region;

    @Argument(index = 2, name = TrailingOptions.NAME, multiValued = true, description = TrailingOptions.DESCRIPTION)
    List<String> trailing;

    @Option(
            name = "--as",
            description = "For credentials and add: the name of this region. Needed until it has a link.",
            valueToShowInHelp = "")
    String ownName;

    @Option(
            name = "--gateways",
            description = "For add: the other region's gateways as host:port, separated by commas.",
            valueToShowInHelp = "")
    String gateways;

    @Option(
            name = "--keyspaces",
            description =
                    "For add: the keyspaces of the link, separated by commas. One may have a direction of its own, as in orders,locks:send.",
            valueToShowInHelp = "")
    String keyspaces;

    @Option(
            name = "--direction",
            description =
                    "For add: both, send or receive, for the keyspaces without a direction of their own. A new link has both.",
            valueToShowInHelp = "")
    String direction;

    @Option(
            name = "--throttle",
            description = "For add: the rate limit for all that this region sends, such as 20MiB. 0 means none.",
            valueToShowInHelp = "")
    String throttle;

    @Option(
            name = "--accept-old-data",
            description =
                    "For add: take that region's old values although this one may have deleted them, or keep this region's. Deleted keys may come back.")
    boolean acceptsOldData;

    @Option(
            name = "--directory",
            description = "For credentials: where to create the files. By default, credentials.directory.",
            valueToShowInHelp = "")
    String directory;

    @Option(
            name = "--confirm",
            description =
                    "For detach, accept-loss and promote, or to take keyspaces from a link: the second argument again.",
            valueToShowInHelp = "")
    String confirm;

    @Override
    protected void run(Node node, PrintStream out) throws Exception {
        if (!ACTIONS.contains(action)) {
            throw new CommandException("'" + action + "' is not an action. Use one of " + String.join(", ", ACTIONS)
                    + ", and then the region's name.");
        }
        if (!action.equals("add")
                && (acceptsOldData
                        || Stream.of(gateways, keyspaces, direction, throttle).anyMatch(Objects::nonNull))) {
            throw new CommandException("The options of a link work only with kv:region add. Nothing was changed.");
        }
        Regions regions = RegionsCommand.service(node);
        switch (action) {
            case "credentials" -> createCredentials(regions, out);
            case "add" -> add(regions, out);
            case "pause" ->
                await(
                        regions.pause(region, true),
                        "is paused. Writes wait in the backlog, and tombstones are not purged.",
                        out);
            case "resume" -> await(regions.pause(region, false), "is resumed.", out);
            case "sync" -> await(regions.sync(region), "runs a full sync. Follow it with kv:regions.", out);
            case "accept-loss" -> acceptLoss(regions, out);
            case "promote" -> promote(regions, region, out);
            default -> detach(regions, out);
        }
    }

    private void createCredentials(Regions regions, PrintStream out) throws CommandException {
        String own = ownName(regions);
        try {
            List<Path> files = regions.createCredentials(
                    own, region, Optional.ofNullable(directory).map(Path::of));
            out.println("Copy " + files.get(0) + " to every node of region " + own + ".");
            out.println("Move " + files.get(1) + " to every node of region " + region + ".");
        } catch (IOException e) {
            throw new CommandException(
                    "The credentials were not created: " + Words.ended(String.valueOf(e.getMessage()))
                            + " Check the directory and its permissions.",
                    e);
        }
    }

    private void add(Regions regions, PrintStream out) throws CommandException, InterruptedException {
        Optional<RegionLink> old = regions.links().stream()
                .map(LinkStatus::link)
                .filter(link -> link.region().equals(region))
                .findAny();
        if (old.isEmpty() && (gateways == null || keyspaces == null)) {
            throw new CommandException("A new link needs --gateways and --keyspaces, as in kv:region add " + region
                    + " --as THIS_REGION --gateways 10.1.0.1:7900 --keyspaces default. Nothing was changed.");
        }
        RegionLink link = new RegionLink(
                region,
                gateways == null
                        ? old.orElseThrow().gateways()
                        : listed(gateways).map(Endpoint::parse).toList(),
                keyspaces == null
                        ? old.orElseThrow().keyspaces()
                        : listed(keyspaces).map(item -> item.split(":", 2)[0]).collect(Collectors.toSet()),
                direction == null
                        ? old.map(RegionLink::direction).orElse(RegionLink.Direction.BOTH)
                        : parsed("--direction", direction),
                throttle == null
                        ? old.map(RegionLink::bytesPerSecond).orElse(0L)
                        : Spans.parse("--throttle", throttle, Unit.BYTES_PER_SECOND, 0, 1L << 40),
                keyspaces == null ? old.orElseThrow().keyspaceDirections() : ownDirections());
        List<String> removed = old.stream()
                .flatMap(known -> known.keyspaces().stream())
                .filter(name -> !link.keyspaces().contains(name))
                .toList();
        if (!removed.isEmpty() && !region.equals(confirm)) {
            throw new CommandException("This would detach " + removed + " from region " + region
                    + ". Nothing was changed. List them in --keyspaces too, or add --confirm " + region + ".");
        }
        await(
                regions.add(ownName(regions), link, acceptsOldData),
                (old.isPresent() ? "is changed" : "is added")
                        + ". It starts with a full sync once that region has its side too. Follow it with kv:regions.",
                out);
    }

    private void detach(Regions regions, PrintStream out) throws CommandException, InterruptedException {
        if (!region.equals(confirm)) {
            throw new CommandException("This would drop the backlog for region " + region
                    + ", and purge tombstones without it. Nothing was changed. To do it, add --confirm " + region
                    + ".");
        }
        await(regions.detach(region), "is detached. Tombstone purge no longer waits for it.", out);
    }

    private void promote(Regions regions, String keyspace, PrintStream out)
            throws CommandException, InterruptedException {
        if (!keyspace.equals(confirm)) {
            throw new CommandException("This would make keyspace '" + keyspace
                    + "' writable here, without the writes and leases that its home has not sent. Nothing was changed. Make sure that no client uses it there, and add --confirm "
                    + keyspace + ".");
        }
        out.println("This region is now the home of keyspace '" + Answers.await(regions.promote(keyspace), MOST_MILLIS)
                + "'. It grants no lease until you run kv:repair --holders-stopped.");
    }

    private void acceptLoss(Regions regions, PrintStream out) throws CommandException, InterruptedException {
        if (!region.equals(confirm)) {
            throw new CommandException("Region " + region
                    + " would count as caught up without the writes that only former members of this ring hold. Nothing was changed. To do it, add --confirm "
                    + region + ".");
        }
        await(regions.acceptLoss(region), "no longer waits for the nodes that have left.", out);
    }

    private Map<String, RegionLink.Direction> ownDirections() throws CommandException {
        Map<String, RegionLink.Direction> directions = new TreeMap<>();
        for (String[] item : listed(keyspaces)
                .map(text -> text.split(":", 2))
                .filter(parts -> parts.length == 2)
                .toList()) {
            if (directions.put(item[0], parsed("The direction", item[1])) != null) {
                throw new CommandException(
                        "--keyspaces gives '" + item[0] + "' two directions. Nothing was changed. List it once.");
            }
        }
        return directions;
    }

    private static RegionLink.Direction parsed(String what, String direction) throws CommandException {
        return Stream.of(RegionLink.Direction.values())
                .filter(known -> known.text().equalsIgnoreCase(direction))
                .findAny()
                .orElseThrow(() ->
                        new CommandException(what + " '" + direction + "' is unknown. Use both, send or receive."));
    }

    private String ownName(Regions regions) throws CommandException {
        return Optional.ofNullable(ownName)
                .or(regions::name)
                .orElseThrow(() ->
                        new CommandException("This region has no name yet. Give it one with --as, such as --as east."));
    }

    private void await(CompletionStage<RegionLink> change, String result, PrintStream out)
            throws CommandException, InterruptedException {
        out.println("The link to region " + Answers.await(change, MOST_MILLIS).region() + " " + result);
    }

    private static Stream<String> listed(String text) {
        return Stream.of(text.split(",")).map(String::strip).filter(item -> !item.isEmpty());
    }
}
