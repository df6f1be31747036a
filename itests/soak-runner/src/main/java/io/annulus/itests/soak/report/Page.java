package io.annulus.itests.soak.report;

import static io.annulus.itests.soak.check.Elapsed.time;

import io.annulus.itests.soak.check.Findings;
import io.annulus.itests.soak.check.Growth;
import io.annulus.itests.soak.check.Resource;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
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
            """ + Chart.STYLE + "</style>\n";

    private Page() {}

    public static String of(String heading, RunRecord run) {
        StringBuilder page = new StringBuilder(HEAD + "<h1>" + escape(heading) + "</h1>");
        page.append(findings("Findings", "Kind", run.findings()));
        page.append("<h2>Calls</h2><p>Times are minutes and seconds since " + run.start()
                + ". Grey bands are events, and red bars are stalls of the machine.</p>");
        page.append(Chart.ofCalls("p50 latency (ms)", Chart.Scale.LOGARITHMIC, run, RunRecord.Interval::p50Millis)
                .html());
        page.append(Chart.ofCalls("p99 latency (ms)", Chart.Scale.LOGARITHMIC, run, RunRecord.Interval::p99Millis)
                .html());
        page.append(Chart.ofCalls("Maximum latency (ms)", Chart.Scale.LOGARITHMIC, run, RunRecord.Interval::maxMillis)
                .html());
        page.append(Chart.ofCalls("Calls a second", Chart.Scale.LINEAR, run, RunRecord.Interval::perSecond)
                .html());
        page.append("<h2>Resources</h2><p>Each line is one process.</p>");
        Stream.of(Resource.values())
                .forEach(resource -> page.append(Chart.ofUsage(resource, run).html()));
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
