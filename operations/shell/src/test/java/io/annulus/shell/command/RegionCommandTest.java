package io.annulus.shell.command;

import static io.annulus.simulator.fake.Proxies.proxy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.api.region.LinkStatus;
import io.annulus.api.region.RegionLink;
import io.annulus.api.region.Regions;
import io.annulus.shell.CommandException;
import io.annulus.shell.Node;
import io.annulus.shell.TrailingOptions;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RegionCommandTest {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
    private final List<LinkStatus> links = new ArrayList<>();
    private final List<Object> promoted = new ArrayList<>();
    private final Regions regions = proxy(Regions.class, (self, method, arguments) -> switch (method.getName()) {
        case "name" -> Optional.of("east");
        case "links" -> links;
        case "survey" -> CompletableFuture.completedStage(links);
        case "add" -> {
            links.clear();
            links.add(new LinkStatus((RegionLink) arguments[1], LinkStatus.State.UP, 0, 0, 0, 0, ""));
            yield CompletableFuture.completedStage(arguments[1]);
        }
        case "promote" -> {
            promoted.add(arguments[0]);
            yield CompletableFuture.completedStage(arguments[0]);
        }
        default -> throw new AssertionError(method);
    });
    private final Node fake = new FakeNode(FakeKeyspace.holding()).node();
    private final Node node = proxy(
            Node.class,
            (self, method, arguments) -> arguments != null && arguments[0] == Regions.class
                    ? Optional.of(regions)
                    : method.invoke(fake, arguments));

    @Test
    void aKeyspaceKeepsItsOwnDirectionThroughOtherChangesAndShowsIt() throws Exception {
        run("add", "west", "--gateways", "127.0.0.1:7900", "--keyspaces", "orders,locks:send");
        run("add", "west", "--throttle", "1MiB");
        new RegionsCommand().run(node, out);

        assertEquals(
                Map.of("locks", RegionLink.Direction.SEND), links.get(0).link().keyspaceDirections());
        assertEquals(RegionLink.Direction.BOTH, links.get(0).link().directionOf("orders"));
        assertTrue(bytes.toString(StandardCharsets.UTF_8).contains("locks:send,orders"));
    }

    @Test
    void anUnknownDirectionChangesNothing() {
        CommandException failure = assertThrows(
                CommandException.class,
                () -> run("add", "west", "--gateways", "127.0.0.1:7900", "--keyspaces", "locks:up"));

        assertEquals("The direction 'up' is unknown. Use both, send or receive.", failure.getMessage());
        assertEquals(List.of(), links);
    }

    @Test
    void aPromotionAndALossNeedConfirmation() throws Exception {
        assertThrows(CommandException.class, () -> run("accept-loss", "west"));
        assertThrows(CommandException.class, () -> run("promote", "locks"));
        assertEquals(List.of(), promoted);

        run("promote", "locks", "--confirm", "locks");
        assertEquals(List.of("locks"), promoted);
    }

    private void run(String action, String name, String... options) throws Exception {
        RegionCommand command = new RegionCommand();
        command.action = action;
        command.region = name;
        command.trailing = List.of(options);
        TrailingOptions.apply(command);
        command.run(node, out);
    }
}
