package io.annulus.shell.command;

import io.annulus.api.ring.RingJob;
import io.annulus.shell.Answers;
import io.annulus.shell.Node;
import io.annulus.support.json.Json;
import java.io.PrintStream;
import java.util.List;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

/** {@code kv:jobs}. */
@Service
@Command(
        scope = "kv",
        name = "jobs",
        description = "Lists topology changes: the queued jobs, the running job and the last job that ended.")
public final class JobsCommand extends ListAction {

    @Override
    protected void run(Node node, PrintStream out) throws Exception {
        List<RingJob> jobs = Answers.await(node.topology().jobs(), Jobs.PATIENCE_MILLIS);
        if (json) {
            out.println(Json.of(jobs.stream().map(Jobs::fields).toList()));
        } else {
            Tables.print(
                    out,
                    !noFormat,
                    List.of("Job", "State", "Streamed", "Changes", "Explanation"),
                    jobs.stream().map(Jobs::row).toList());
        }
    }
}
