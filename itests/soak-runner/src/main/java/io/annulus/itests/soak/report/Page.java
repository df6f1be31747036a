package io.annulus.itests.soak.report;

import static io.annulus.itests.soak.check.Elapsed.time;

import io.annulus.itests.soak.check.Findings;
import io.annulus.itests.soak.check.Growth;
import io.annulus.itests.soak.check.Resource;
import io.annulus.itests.soak.check.Sample;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders a run as one HTML page. */
public final class Page {
    private static final String HEAD = """
            <!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
            <title>Annulus soak</title>
            <style>
            body { font: 14px/1.4 system-ui, sans-serif; max-width: 1120px; margin: 2em auto; padding: 0 1em; color: #222 }
            table { border-collapse: collapse; width: 100% }
            th, td { text-align: left; vertical-align: top; padding: 3px 16px 3px 0; border-bottom: 1px solid #ddd }
            td:not(:last-child) { white-space: nowrap }
            h3 { margin-bottom: 0 } small { font-weight: normal; margin-left: .6em }
            text { font-size: 10px; fill: #555 } path { stroke: #ddd } rect { fill: #8883 } polyline { fill: none; stroke-width: 1.4 }
            .stall { stroke: #c00; stroke-width: 3 }
            </style>
            """;

    private Page() {}

    public static String of(String heading, RunRecord run) {
        StringBuilder page = new StringBuilder(HEAD + "<h1>" + escape(heading) + "</h1>");
        page.append(findings("Findings", "Kind", run.findings()));
        page.append("<h2>Calls</h2><p>Times are minutes and seconds since " + run.start()
                + ". Grey bands are events, and red bars are stalls of the machine.</p>");
        page.append(calls("p50 latency (ms)", Chart.Scale.LOGARITHMIC, run, RunRecord.Interval::p50Millis));
        page.append(calls("p99 latency (ms)", Chart.Scale.LOGARITHMIC, run, RunRecord.Interval::p99Millis));
        page.append(calls("Maximum latency (ms)", Chart.Scale.LOGARITHMIC, run, RunRecord.Interval::maxMillis));
        page.append(calls("Calls a second", Chart.Scale.LINEAR, run, RunRecord.Interval::perSecond));
        page.append("<h2>Resources</h2><p>Each line is one process.</p>");
        Stream.of(Resource.values()).forEach(resource -> page.append(usage(resource, run)));
        page.append(table(
                "Growth",
                List.of("Node", "Over the limit", "Lowest values of the last three quarters"),
                Growth.of(run.samples()),
                growth -> List.of(growth.node(), growth.keepsGrowing() ? "YES" : "no", growth)));
        page.append(table(
                "Events",
                List.of("From", "Until", "Event", "Detail"),
                run.marks().stream()
                        .sorted(Comparator.comparingLong(RunRecord.Mark::fromMillis))
                        .toList(),
                mark -> List.of(time(mark.fromMillis()), time(mark.untilMillis()), mark.kind(), mark.detail())));
        page.append(findings("Explained errors and problems", "Event", run.explained()));
        page.append(table(
                "Totals",
                List.of("What", "Count"),
                run.totals().entrySet(),
                total -> List.of(total.getKey(), total.getValue())));
        page.append(
                "<p>A strict call had overlapping quorums, and a weak one succeeded without. A refused call was not applied, and an"
                        + " unknown one may have been. The load skips steps when it is over 5 s late.</p>");
        return page.append("</html>\n").toString();
    }

    private static String calls(
            String title, Chart.Scale scale, RunRecord run, ToDoubleFunction<RunRecord.Interval> value) {
        Map<String, List<Chart.Point>> lines = new TreeMap<>();
        for (RunRecord.Interval interval : run.intervals()) {
            if (scale == Chart.Scale.LOGARITHMIC && interval.perSecond() == 0) {
                continue;
            }
            lines.computeIfAbsent(interval.keyspace(), any -> new ArrayList<>())
                    .add(new Chart.Point(interval.millis(), value.applyAsDouble(interval)));
        }
        Chart chart = new Chart(scale, run.millis());
        lines.forEach(chart::add);
        return chart.html(title, run.marks());
    }

    private static String usage(Resource resource, RunRecord run) {
        Chart chart = new Chart(Chart.Scale.LINEAR, run.millis());
        for (List<Sample> life : Growth.byProcess(run.samples())) {
            chart.add(
                    life.get(0).node(),
                    life.stream()
                            .map(sample -> new Chart.Point(sample.millis(), sample.of(resource)))
                            .toList());
        }
        return chart.html(resource.label(), run.marks());
    }

    private static String findings(String title, String kind, List<Findings.Row> rows) {
        return table(
                title,
                List.of("First", "Last", "Count", kind, "Node", "First text"),
                rows,
                row -> List.of(
                        time(row.firstMillis()),
                        time(row.lastMillis()),
                        row.count(),
                        row.kind(),
                        row.node(),
                        row.text()));
    }

    private static <T> String table(
            String title, List<String> columns, Collection<T> rows, Function<T, List<?>> cells) {
        String body = rows.stream().map(each -> row("td", cells.apply(each))).collect(Collectors.joining());
        return "<h2>" + title + "</h2>"
                + (rows.isEmpty() ? "<p>None.</p>" : "<table>" + row("th", columns) + body + "</table>");
    }

    private static String row(String tag, List<?> cells) {
        return cells.stream()
                .map(cell -> "<" + tag + ">" + escape(cell.toString()) + "</" + tag + ">")
                .collect(Collectors.joining("", "<tr>", "</tr>\n"));
    }

    static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
