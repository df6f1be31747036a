package io.annulus.itests.figures;

import io.annulus.itests.scale.ArcDoubling;
import io.annulus.itests.scale.ContendedKey;
import io.annulus.itests.scale.FeedAndStatus;
import io.annulus.itests.scale.Housekeeping;
import io.annulus.itests.scale.LargeArcs;
import io.annulus.itests.scale.LargeRing;
import io.annulus.itests.scale.LongAbsence;
import io.annulus.itests.scale.OriginRetirement;
import io.annulus.itests.scale.PurgeBesideDeadMember;
import io.annulus.itests.scale.PurgeRate;
import io.annulus.itests.scale.RecordGrowth;
import io.annulus.itests.scale.ZoneOutage;
import io.annulus.itests.simulation.StoreKind;
import io.annulus.replication.TombstoneConfig;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints the table of figures: all of it, or the groups that the arguments name. */
public final class FiguresMain {

    private static final String SEED = "--seed";
    private static final String RUNS = "--runs";
    private static final List<Measurement> ALL = List.of(
            new PlacementFigures(),
            MembershipFigures.standard(),
            new ChangeFigures(),
            new OutageFigures(),
            new ClockFigures(),
            new QuorumFigures(),
            new CounterFigures(),
            new SiblingFigures(),
            new LatencyFigures(),
            new OverloadFigures(),
            new ReturnFigures(),
            new RepairFigures(),
            new HealingFigures(),
            new ForgetFigures(),
            new UpkeepFigures());

    /** Those that take long, and run only when they are named. */
    private static final List<Measurement> LONG = List.of(
            MembershipFigures.day(),
            new LargeArcs(3_200_000_000L, 8_192),
            new ArcDoubling(Integer.getInteger("annulus.nodes", 1_024)),
            new LongAbsence(50, 1L << 30),
            new ZoneOutage(360, 21_600),
            new LargeRing(1_000),
            new PurgeRate(600_000),
            new FeedAndStatus(Integer.getInteger("annulus.nodes", 1_000)),
            new ContendedKey(100, 4, 3_000),
            new PurgeBesideDeadMember(10_000),
            new OriginRetirement(1_000, StoreKind.MAP, TombstoneConfig.ofHours(1)),
            new Housekeeping(Integer.getInteger("annulus.nodes", 1_000), 0),
            new Housekeeping(Integer.getInteger("annulus.nodes", 1_000), 7),
            new RecordGrowth(1_000_000, 1_000_000, 25));

    private FiguresMain() {}

    public static void main(String[] args) {
        System.exit(run(Arrays.asList(args)));
    }

    /** Runs a command line; 0 when every promise holds, 1 when one is missed, 2 for bad usage. */
    static int run(List<String> args) {
        List<String> names = new ArrayList<>(args);
        long seed;
        int runs;
        try {
            seed = option(names, SEED, 1);
            runs = Math.toIntExact(option(names, RUNS, 100));
        } catch (ArithmeticException | NumberFormatException | IndexOutOfBoundsException e) {
            return usage(SEED + " and " + RUNS + " each require an integer");
        }
        for (String name : names) {
            if (named().noneMatch(measurement -> measurement.name().equals(name))) {
                return usage("unknown measurement '" + name + "'");
            }
        }
        return print(names, seed, runs);
    }

    private static long option(List<String> args, String name, long usual) {
        int at = args.indexOf(name);
        if (at < 0) {
            return usual;
        }
        args.remove(at);
        return Long.parseLong(args.remove(at));
    }

    private static int print(List<String> names, long seed, int runs) {
        System.out.println("| measurement | target | result |\n|---|---|---|");
        boolean reached = true;
        for (Measurement measurement : named().toList()) {
            if (names.isEmpty() && ALL.contains(measurement) || names.contains(measurement.name())) {
                for (Figure figure : measurement.measure(seed, runs)) {
                    System.out.println(figure.row());
                    reached &= figure.reached();
                }
            }
        }
        return reached ? 0 : 1;
    }

    private static Stream<Measurement> named() {
        return Stream.concat(ALL.stream(), LONG.stream());
    }

    private static int usage(String problem) {
        String known = named().map(Measurement::name).collect(Collectors.joining(" "));
        System.err.println("figures: " + problem + "\nusage: figures [" + SEED + " N] [" + RUNS
                + " N] [NAME ...], where NAME is one of: " + known);
        return 2;
    }
}
