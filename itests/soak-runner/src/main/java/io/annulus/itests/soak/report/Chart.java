package io.annulus.itests.soak.report;

import io.annulus.itests.soak.check.Elapsed;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Lines over the time of a run as inline SVG, with a band for each event. One thread. */
final class Chart {
    private static final int LEFT = 50;
    private static final int WIDTH = 1_030;
    private static final int TOP = 62;
    private static final int HEIGHT = 140;
    private static final int TICKS = 5;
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
    private final Scale scale;
    private final long endMillis;
    private double highest = 1;

    Chart(Scale scale, long endMillis) {
        this.scale = scale;
        this.endMillis = Math.max(1, endMillis);
    }

    /** Lines of the same name share a colour. */
    void add(String name, List<Point> line) {
        lines.computeIfAbsent(name, any -> new ArrayList<>()).add(line);
        line.forEach(point -> highest = Math.max(highest, point.value));
    }

    String html(String title, List<RunRecord.Mark> marks) {
        StringBuilder legend = new StringBuilder();
        StringBuilder svg = new StringBuilder(axes());
        marks.forEach(mark -> svg.append(band(mark)));
        int index = 0;
        for (String name : lines.keySet()) {
            String colour = COLOURS.get(Math.min(index++, COLOURS.size() - 1));
            legend.append(format(" <small style='color:%s'>&#9632;&nbsp;%s</small>", colour, Page.escape(name)));
            for (List<Point> line : lines.get(name)) {
                svg.append("<polyline stroke='" + colour + "' points='");
                line.forEach(point -> svg.append(format("%.1f,%.1f ", x(point.millis), y(point.value))));
                svg.append("'/>");
            }
        }
        return format(
                "<h3>%s%s</h3><svg role='img' aria-label='%1$s' viewBox='0 0 1120 225'>%s</svg>%n", title, legend, svg);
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
                "<rect x='%.1f' y='%d' width='%.1f' height='%d'><title>%s: %s</title></rect>"
                        + "<text transform='translate(%1$.1f %2$d) rotate(-50)' x='4' y='2'>%5$s</text>",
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
