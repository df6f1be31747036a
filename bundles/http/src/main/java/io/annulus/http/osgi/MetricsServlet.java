package io.annulus.http.osgi;

import io.annulus.watch.metrics.Metrics;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import javax.servlet.Servlet;
import javax.servlet.http.HttpServlet;
import javax.servlet.http.HttpServletRequest;
import javax.servlet.http.HttpServletResponse;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** {@code /annulus/metrics}. */
@Component(
        service = Servlet.class,
        property = {
            "osgi.http.whiteboard.servlet.name=annulus-metrics",
            "osgi.http.whiteboard.servlet.pattern=/annulus/metrics"
        })
public final class MetricsServlet extends HttpServlet {

    private static final long serialVersionUID = 1;

    private final transient LocalNode node;
    private final transient AccessGuard guard;

    @Activate
    public MetricsServlet(@Reference LocalNode node, @Reference AccessGuard guard) {
        this.node = node;
        this.guard = guard;
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        if (!guard.admits(request, response)) {
            return;
        }
        byte[] text = Metrics.text(node.figures()).getBytes(StandardCharsets.UTF_8);
        response.setContentType(Metrics.CONTENT_TYPE);
        response.setContentLength(text.length);
        response.getOutputStream().write(text);
    }
}
