package io.annulus.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.annulus.support.json.Json;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Chromium without a window, driven by the WebDriver protocol (W3C). */
public final class Browser implements AutoCloseable {

    /** Keys as the protocol names them. */
    static final String TAB = "\uE004";

    static final String DOWN = "\uE015";

    private static final String TRUE = "{\"value\":true}";
    private static final Pattern PORT = Pattern.compile("successfully on port (\\d+)");
    private static final Pattern SESSION = Pattern.compile("\"sessionId\":\"([^\"]+)\"");

    private final Process driver;
    private final HttpClient client = HttpClient.newHttpClient();
    private final String address;
    private final String session;

    /** Skips the test unless Chromium and its driver are on the path: Debian has them as chromium and chromium-driver. */
    public static Browser start(Path profile) throws IOException, InterruptedException {
        Optional<Path> chromium = program("chromium");
        Optional<Path> driver = program("chromedriver");
        assumeTrue(chromium.isPresent() && driver.isPresent(), "there is no chromium, or no chromedriver");
        return new Browser(chromium.get(), driver.get(), profile);
    }

    private Browser(Path chromium, Path chromedriver, Path profile) throws IOException, InterruptedException {
        driver = new ProcessBuilder(chromedriver.toString(), "--port=0")
                .redirectErrorStream(true)
                .start();
        try {
            address = "http://127.0.0.1:" + port(driver.inputReader(StandardCharsets.UTF_8)) + "/session";
            session = address + '/' + begin(chromium, profile);
        } catch (IOException e) {
            driver.destroy();
            throw e;
        }
    }

    private String begin(Path chromium, Path profile) throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of(
                "--headless",
                "--disable-gpu",
                "--disable-quic",
                "--disable-dev-shm-usage",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--window-size=1280,1500",
                "--user-data-dir=" + profile));
        if (System.getProperty("user.name").equals("root")) {
            arguments.add("--no-sandbox");
        }
        Map<String, Object> wanted = Map.of(
                "goog:loggingPrefs", Map.of("browser", "ALL"),
                "goog:chromeOptions", Map.of("binary", chromium.toString(), "args", arguments));
        Matcher begun = SESSION.matcher(post(address, Map.of("capabilities", Map.of("alwaysMatch", wanted))));
        if (!begun.find()) {
            throw new IOException("chromedriver began no session");
        }
        return begun.group(1);
    }

    /** A program by its name, if there is one. */
    private static Optional<Path> program(String name) {
        return Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
                .map(directory -> Path.of(directory, name))
                .filter(Files::isExecutable)
                .findFirst();
    }

    private static String port(BufferedReader output) throws IOException {
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            Matcher port = PORT.matcher(line);
            if (port.find()) {
                return port.group(1);
            }
        }
        throw new IOException("chromedriver did not start");
    }

    public void open(String url) throws IOException, InterruptedException {
        post(session + "/url", Map.of("url", url));
    }

    void prefer(String scheme) throws IOException, InterruptedException {
        Map<String, Object> feature = Map.of("name", "prefers-color-scheme", "value", scheme);
        post(
                session + "/goog/cdp/execute",
                Map.of("cmd", "Emulation.setEmulatedMedia", "params", Map.of("features", List.of(feature))));
    }

    /** Gives the page the size of another screen. */
    public void narrow(int width, int height) throws IOException, InterruptedException {
        Map<String, Object> screen = Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", true);
        post(session + "/goog/cdp/execute", Map.of("cmd", "Emulation.setDeviceMetricsOverride", "params", screen));
    }

    void press(String key) throws IOException, InterruptedException {
        List<Map<String, String>> press =
                List.of(Map.of("type", "keyDown", "value", key), Map.of("type", "keyUp", "value", key));
        post(session + "/actions", Map.of("actions", List.of(Map.of("type", "key", "id", "keys", "actions", press))));
    }

    /** Waits until an expression is true. After half a minute, fails with the text of the page. */
    public void await(String expression) throws IOException, InterruptedException {
        String script = "const done = arguments[0], end = Date.now() + 29000; const look = () => (" + expression
                + ") ? done(true) : Date.now() > end ? done(document.body.innerText) : setTimeout(look, 20); look();";
        assertEquals(TRUE, post(session + "/execute/async", Map.of("script", script, "args", List.of())), expression);
    }

    /** Waits until the first element that matches a selector has a text in it. */
    public void awaitText(String selector, String text) throws IOException, InterruptedException {
        await("document.querySelector(" + Json.of(selector) + ")?.textContent.includes(" + Json.of(text) + ")");
    }

    /** Fails with the text of the page unless an expression is true now. */
    public void check(String expression) throws IOException, InterruptedException {
        assertEquals(TRUE, ask("(" + expression + ") === true || document.body.innerText"), expression);
    }

    /** The answer holds the value of the expression as JSON. */
    public String ask(String expression) throws IOException, InterruptedException {
        return post(session + "/execute/sync", Map.of("script", "return " + expression, "args", List.of()));
    }

    /** What the page wrote to the browser's console. */
    String console() throws IOException, InterruptedException {
        return post(session + "/se/log", Map.of("type", "browser"));
    }

    public void photograph(Path file) throws IOException, InterruptedException {
        String answer =
                send(HttpRequest.newBuilder(URI.create(session + "/screenshot")).GET());
        String picture = answer.substring(answer.indexOf(":\"") + 2, answer.lastIndexOf('"'));
        Files.write(file, Base64.getDecoder().decode(picture));
    }

    private String post(String url, Map<String, ?> body) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(URI.create(url)).POST(HttpRequest.BodyPublishers.ofString(Json.of(body))));
    }

    private String send(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> answer = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        if (answer.statusCode() != 200) {
            throw new IOException("the browser said " + answer.body());
        }
        return answer.body();
    }

    @Override
    public void close() throws IOException {
        try {
            send(HttpRequest.newBuilder(URI.create(session)).DELETE());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            driver.destroy();
        }
    }
}
