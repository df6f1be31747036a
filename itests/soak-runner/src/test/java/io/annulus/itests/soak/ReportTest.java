package io.annulus.itests.soak;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.annulus.itests.soak.check.Findings;
import io.annulus.itests.soak.report.Page;
import io.annulus.itests.soak.report.Plot;
import io.annulus.itests.soak.report.RunRecord;
import java.io.StringReader;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;
import org.xml.sax.InputSource;

class ReportTest {
    private final RunRecord run = new RunRecord();

    @Test
    void findingsUseTheTimesOfTheCharts() {
        assertEquals(
                "growth on node0 at 3:55 (1x): text",
                new Findings.Row("growth", "node0", "text", 235_500, 235_500, 1).toString());
    }

    @Test
    void theVerdictNamesTheEventsThatDidNotOccur() {
        List.of("restart", "kill", "redeploy", "fill", "join", "repair", "client", "burst", "narrowing", "drain")
                .forEach(event -> run.mark(event, "", 0));

        assertEquals(
                "passed, with the machine stalled for 0 % of the time. Events not reached: decommission, backup",
                Soak.verdict(run));
    }

    @Test
    void anInterruptionKeepsOnlyEarlierFindings() {
        run.find("lost value", "node0", "");
        run.interrupt();
        run.find("unexplained error", "node0", "");

        assertTrue(Soak.verdict(run).startsWith("FAILED (lost value) and interrupted,"));
    }

    @Test
    void thePlotIsAnImageWithoutOverlappingLabels() throws Exception {
        run.mark("repair", "a < b", 0);
        run.mark("backup", "", 0);
        run.latency("causal", 2_000_000);
        run.endInterval();

        String plot = Plot.of("this & that", run);

        Element image = DocumentBuilderFactory.newDefaultNSInstance()
                .newDocumentBuilder()
                .parse(new InputSource(new StringReader(plot)))
                .getDocumentElement();
        assertEquals("http://www.w3.org/2000/svg", image.getNamespaceURI());
        assertEquals(1, image.getElementsByTagName("polyline").getLength());
        assertTrue(plot.contains(">repair</text>") && !plot.contains(">backup</text>"), plot);
    }

    @Test
    void eventsAreListedByTheirStart() {
        run.mark(RunRecord.STALL, "", 2);
        run.mark("repair", "", 1);

        String page = Page.of("", run);

        assertTrue(page.indexOf("<td>repair") < page.indexOf("<td>stall"));
    }
}
