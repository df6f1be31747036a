package io.annulus.transport.codec;

import io.annulus.api.admin.Problem;
import io.annulus.api.cluster.NodeId;
import io.annulus.spi.message.HealthGossip;
import io.annulus.transport.sbe.HealthGossipDecoder;
import io.annulus.transport.sbe.HealthGossipDecoder.DigestsDecoder;
import io.annulus.transport.sbe.HealthGossipDecoder.ReportsDecoder;
import io.annulus.transport.sbe.HealthGossipDecoder.ReportsDecoder.ProblemsDecoder;
import io.annulus.transport.sbe.HealthGossipEncoder;
import io.annulus.transport.sbe.HealthGossipEncoder.DigestsEncoder;
import io.annulus.transport.sbe.HealthGossipEncoder.ReportsEncoder;
import io.annulus.transport.sbe.HealthGossipEncoder.ReportsEncoder.ProblemsEncoder;
import java.util.List;

/** The reports of nodes about their problems. */
final class HealthCodec extends Codec<HealthGossip, HealthGossipEncoder, HealthGossipDecoder> {

    HealthCodec() {
        super(HealthGossip.class, new HealthGossipEncoder(), new HealthGossipDecoder());
    }

    @Override
    long variableBytes(HealthGossip message) {
        return (long) message.digests().size() * Integer.BYTES
                + (long) message.reports().size() * (ENTRY_BYTES + NAME_BYTES)
                + message.reports().stream()
                        .flatMap(report -> report.problems().stream())
                        .mapToLong(problem -> ENTRY_BYTES + problem.message().length())
                        .sum();
    }

    @Override
    void encode(HealthGossip message, HealthGossipEncoder encoder) {
        DigestsEncoder digests = encoder.wanted(message.wanted())
                .digestsCount(Texts.count("digests", message.digests().size()));
        message.digests().forEach(digest -> digests.next().digest(digest));
        ReportsEncoder reports =
                encoder.reportsCount(Texts.count("reports", message.reports().size()));
        for (HealthGossip.Report report : message.reports()) {
            ProblemsEncoder problems = reports.next()
                    .reportVersion(report.version())
                    .refusesWrites(Texts.flag(report.refusesWrites()))
                    .problemsCount(Texts.count("problems", report.problems().size()));
            report.problems()
                    .forEach(problem -> problems.next()
                            .impact(Codes.IMPACT.encode(problem.impact()))
                            .kind(Texts.checked("kind", problem.kind()))
                            .text(Texts.checked("problem", problem.message())));
            reports.node(Texts.checked("node", report.node().name()));
        }
    }

    @Override
    HealthGossip decode(HealthGossipDecoder decoder, Payload payload) throws MalformedMessageException {
        DigestsDecoder hashes = decoder.digests();
        payload.group("digests", hashes.actingBlockLength(), DigestsDecoder.sbeBlockLength(), hashes.count());
        List<Integer> digests = Payload.entries(hashes, DigestsDecoder::digest);
        ReportsDecoder reports = decoder.reports();
        payload.group("reports", reports.actingBlockLength(), ReportsDecoder.sbeBlockLength(), reports.count());
        return new HealthGossip(digests, decoder.wanted(), Payload.entries(reports, entry -> report(entry, payload)));
    }

    private static HealthGossip.Report report(ReportsDecoder entry, Payload payload) throws MalformedMessageException {
        long version = entry.reportVersion();
        boolean refusesWrites = payload.isSet(entry.refusesWrites());
        ProblemsDecoder group = entry.problems();
        payload.group("problems", group.actingBlockLength(), ProblemsDecoder.sbeBlockLength(), group.count());
        List<Problem> problems = Payload.entries(group, problem -> {
            Problem.Impact impact = Codes.IMPACT.decode(problem.impact(), payload);
            return new Problem(payload.text(problem::wrapKind), impact, payload.text(problem::wrapText));
        });
        return new HealthGossip.Report(new NodeId(payload.text(entry::wrapNode)), version, refusesWrites, problems);
    }
}
