package io.annulus.itests.soak.report;

import io.annulus.itests.soak.check.Resource;
import java.util.List;
import java.util.Locale;

/** Renders the main charts of a run as one SVG image, which a Markdown page can show. */
public final class Plot {
    private static final int HEADING_HEIGHT = 75;
    private static final int CHART_HEIGHT = 255;
    private static final String IMAGE = """
            <svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 1120 %d' font-family='sans-serif'>
            <style>%s</style><rect width='100%%' height='100%%' style='fill:#fff'/>
            <text x='50' y='24' style='font-size:16px'>%s</text>
            <text x='50' y='42'>Times are minutes and seconds. Grey bands are events, and red bars are stalls of the machine.</text>
            %s</svg>
            """;

    private Plot() {}

    public static String of(String heading, RunRecord run) {
        List<Chart> charts = List.of(
                Chart.ofCalls("p99 latency (ms)", Chart.Scale.LOGARITHMIC, run, RunRecord.Interval::p99Millis),
                Chart.ofUsage(Resource.HEAP, run),
                Chart.ofUsage(Resource.RESIDENT, run),
                Chart.ofUsage(Resource.DISK, run));
        StringBuilder body = new StringBuilder();
        int height = HEADING_HEIGHT;
        for (Chart chart : charts) {
            body.append(chart.svg(height));
            height += CHART_HEIGHT;
        }
        return String.format(Locale.ROOT, IMAGE, height, Chart.STYLE, Page.escape(heading), body);
    }
}
