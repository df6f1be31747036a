package io.annulus.itests.soak.report;

import io.annulus.itests.soak.check.Elapsed;
import io.annulus.itests.soak.check.Growth;
import io.annulus.itests.soak.check.Resource;
import io.annulus.itests.soak.check.Sample;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/** Lines over the time of a run as inline SVG, with a band for each event. One thread. */
final class Chart {
    static final String STYLE = """
            text { font-size: 10px; fill: #555 } path { stroke: #ddd } rect { fill: #8883 } polyline { fill: none; stroke-width: 1.4 }
            .stall { stroke: #c00; stroke-width: 3 }
            """;

    private static final int LEFT = 50;
    private static final int WIDTH = 1_030;
    private static final int TOP = 62;
    private static final int HEIGHT = 140;
    private static final int TICKS = 5;
    private static final int LABEL_WIDTH = 13;
    private static final List<String> COLOURS =
            List.of("#0072b2", "#d55e00", "#009e73", "#cc79a7", "#e69f00", "#56b4e9", "#555");

    /** The vertical axis. */
    enum Scale {
        /** From 0 to a round number. */
        LINEAR,
        /** Five decades from 0.1. */
        LOGARITHMIC,
    }

    record Point(long millis, double value) {}

    private final Map<String, List<List<Point>>> lines = new LinkedHashMap<>();
    private final String title;
    private final Scale scale;
    private final List<RunRecord.Mark> marks;
    private final long endMillis;
    private double highest = 1;

    private Chart(String title, Scale scale, RunRecord run) {
        this.title = title;
        this.scale = scale;
        this.marks = run.marks();
        this.endMillis = Math.max(1, run.millis());
    }

    static Chart ofCalls(String title, Scale scale, RunRecord run, ToDoubleFunction<RunRecord.Interval> value) {
        Map<String, List<Point>> lines = new TreeMap<>();
        for (RunRecord.Interval interval : run.intervals()) {
            if (scale == Scale.LOGARITHMIC && interval.perSecond() == 0) {
                continue;
            }
            lines.computeIfAbsent(interval.keyspace(), any -> new ArrayList<>())
                    .add(new Point(interval.millis(), value.applyAsDouble(interval)));
        }
        Chart chart = new Chart(title, scale, run);
        lines.forEach(chart::add);
        return chart;
    }

    static Chart ofUsage(Resource resource, RunRecord run) {
        Chart chart = new Chart(resource.label(), Scale.LINEAR, run);
        for (List<Sample> life : Growth.byProcess(run.samples())) {
            chart.add(
                    life.get(0).node(),
                    life.stream()
                            .map(sample -> new Point(sample.millis(), sample.of(resource)))
                            .toList());
        }
        return chart;
    }

    /** Lines of the same name share a colour. */
    private void add(String name, List<Point> line) {
        lines.computeIfAbsent(name, any -> new ArrayList<>()).add(line);
        line.forEach(point -> highest = Math.max(highest, point.value));
    }

    String html() {
        return format(
                "<h3>%s%s</h3><svg role='img' aria-label='%1$s' viewBox='0 0 1120 225'>%s</svg>%n",
                title, legend(" <small style='color:%s'>&#9632;&nbsp;%s</small>"), drawing());
    }

    /** The chart with its heading, as a part of a larger image. */
    String svg(int top) {
        return format(
                "<g transform='translate(0 %d)'><text x='%d' y='-4' style='font-size:14px'>%s%s</text>%s</g>%n",
                top, LEFT, title, legend("<tspan dx='12' fill='%s'>&#9632; %s</tspan>"), drawing());
    }

    private String legend(String entry) {
        List<String> names = List.copyOf(lines.keySet());
        StringBuilder legend = new StringBuilder();
        for (int index = 0; index < Math.min(names.size(), COLOURS.size()); index++) {
            boolean isShared = index == COLOURS.size() - 1 && names.size() > COLOURS.size();
            legend.append(format(entry, COLOURS.get(index), isShared ? "others" : Page.escape(names.get(index))));
        }
        return legend.toString();
    }

    private String drawing() {
        StringBuilder svg = new StringBuilder(axes() + labels());
        marks.forEach(mark -> svg.append(band(mark)));
        int index = 0;
        for (List<List<Point>> named : lines.values()) {
            String colour = COLOURS.get(Math.min(index++, COLOURS.size() - 1));
            for (List<Point> line : named) {
                svg.append("<polyline stroke='" + colour + "' points='");
                line.forEach(point -> svg.append(format("%.1f,%.1f ", x(point.millis), y(point.value))));
                svg.append("'/>");
            }
        }
        return svg.toString();
    }

    /** Names as many events as fit side by side. */
    private String labels() {
        StringBuilder svg = new StringBuilder();
        double free = 0;
        for (RunRecord.Mark mark : marks) {
            double left = x(mark.fromMillis());
            if (left >= free && !mark.kind().equals(RunRecord.STALL)) {
                svg.append(format(
                        "<text transform='translate(%.1f %d) rotate(-50)' x='4' y='2'>%s</text>",
                        left, TOP, Page.escape(mark.kind())));
                free = left + LABEL_WIDTH;
            }
        }
        return svg.toString();
    }

    private String axes() {
        StringBuilder svg = new StringBuilder();
        for (int tick = 0; tick <= TICKS; tick++) {
            double value = scale == Scale.LINEAR ? tick * step() : Math.pow(10, tick - 1);
            svg.append(format(
                    "<path d='M%d %.1fh%d'/><text x='%d' y='%2$.1f' dy='3' text-anchor='end'>%s</text>",
                    LEFT, y(value), WIDTH, LEFT - 5, format("%.1f", value).replace(".0", "")));
            long millis = endMillis * tick / TICKS;
            svg.append(format(
                    "<text x='%.1f' y='%d' text-anchor='middle'>%s</text>",
                    x(millis), TOP + HEIGHT + 15, Elapsed.time(millis)));
        }
        return svg.toString();
    }

    private String band(RunRecord.Mark mark) {
        double left = x(mark.fromMillis());
        if (mark.kind().equals(RunRecord.STALL)) {
            return format("<path class='stall' d='M%.1f %dH%.1f'/>", left, TOP + HEIGHT + 3, x(mark.untilMillis()));
        }
        return format(
                "<rect x='%.1f' y='%d' width='%.1f' height='%d'><title>%s: %s</title></rect>",
                left,
                TOP,
                Math.max(1, x(mark.untilMillis()) - left),
                HEIGHT,
                Page.escape(mark.kind()),
                Page.escape(mark.detail()));
    }

    private double step() {
        double unit = Math.pow(10, Math.floor(Math.log10(highest / TICKS)));
        return Math.ceil(highest / TICKS / unit) * unit;
    }

    private double x(long millis) {
        return LEFT + (double) WIDTH * millis / endMillis;
    }

    private double y(double value) {
        double ticks = scale == Scale.LINEAR ? value / step() : Math.log10(value) + 1;
        return TOP + HEIGHT * (1 - Math.max(0, Math.min(1, ticks / TICKS)));
    }

    private static String format(String pattern, Object... values) {
        return String.format(Locale.ROOT, pattern, values);
    }
}
