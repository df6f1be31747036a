package io.annulus.rig.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The dnsmasq that the nodes with a path use, from {@link Machines#nameServer}. It knows one name and forwards nothing. Any thread. */
public final class NameServer implements AutoCloseable {

    public static final String NAME = "members.annulus.test";

    private static final String ADDRESS = "10.3.0.1";

    private final Set<String> hosts = new TreeSet<>();
    private final Path table;
    private final ChildProcess process;

    NameServer(Namespace router) throws IOException, InterruptedException {
        table = Files.writeString(router.directory().resolve("hosts"), "");
        Path resolver = Files.writeString(router.directory().resolve("resolv.conf"), "nameserver " + ADDRESS + "\n");
        router.run(
                "ip link set lo up; ip address add $1 dev lo; mount --bind \"$2\" /etc/resolv.conf", ADDRESS, resolver);
        List<String> command = new ArrayList<>(router.enter("--net"));
        command.addAll(List.of(
                "sh",
                "-c",
                "PATH=$PATH:/usr/sbin:/sbin; exec setpriv --pdeathsig KILL dnsmasq --no-daemon --conf-file=/dev/null"
                        + " --no-resolv --no-hosts --local=/#/ --addn-hosts=\"$0\"",
                table.toString()));
        process = ChildProcess.start(command, router.directory().resolve("dnsmasq.log"));
        process.awaitOutput(table.toString());
    }

    public synchronized void add(String host) throws IOException, InterruptedException {
        hosts.add(host);
        publish();
    }

    public synchronized void remove(String host) throws IOException, InterruptedException {
        hosts.remove(host);
        publish();
    }

    private void publish() throws IOException, InterruptedException {
        Path next = Files.write(
                table.resolveSibling("hosts.next"),
                hosts.stream().map(host -> host + " " + NAME).toList());
        Files.move(next, table, StandardCopyOption.ATOMIC_MOVE);
        process.signal("HUP");
    }

    @Override
    public void close() {
        process.kill();
    }
}
