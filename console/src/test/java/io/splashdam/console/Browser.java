package io.splashdam.console;

import io.splashdam.broker.process.Programs;
import io.splashdam.console.http.Json;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import tools.jackson.databind.JsonNode;

/**
 * Drives Chromium with {@code browser.cjs}, which lists what a script can use. The tests of a JVM share one browser. They
 * are skipped without Chromium, Node, or playwright-core and axe-core on {@code NODE_PATH}.
 */
public final class Browser implements AutoCloseable {
    private static final String CHROMIUM = System.getenv().getOrDefault("CHROMIUM", "/usr/bin/chromium-headless-shell");

    /** Ends when this JVM closes its input. */
    private static Process driver;

    private final URI console;

    private Browser(URI console) {
        this.console = console;
    }

    /** Opens a screen, such as {@code groups/billing}. */
    public static Browser open(URI console, String screen) {
        require();
        return new Browser(console).go(screen);
    }

    /** Starts the browser in the background, or skips the test. */
    public static synchronized void require() {
        try {
            if (driver != null) {
                return;
            }
            String probe = "require.resolve('playwright-core'); require.resolve('axe-core')";
            if (!Files.isExecutable(Path.of(CHROMIUM))
                    || new ProcessBuilder("node", "-e", probe)
                                    .start()
                                    .onExit()
                                    .join()
                                    .exitValue()
                            != 0) {
                Programs.missing("Chromium with playwright-core and axe-core");
            }
            driver = new ProcessBuilder("node", "src/test/resources/browser.cjs", CHROMIUM)
                    .redirectError(ProcessBuilder.Redirect.appendTo(new File("target/browser.log")))
                    .start();
        } catch (IOException e) {
            Programs.missing("Node");
        }
    }

    /** Opens another screen. */
    public Browser go(String screen) {
        return call("page.goto", console + "#/" + screen);
    }

    /** Waits until a text is visible. */
    public Browser see(String text) {
        return call("see", text);
    }

    /** Waits until a text is visible within the elements of a CSS selector. */
    public Browser see(String text, String selector) {
        return call("see", text, selector);
    }

    /** Clicks the last button or link with this name. */
    public Browser click(String name) {
        return call("click", name);
    }

    /** Fails if axe finds a violation. */
    public Browser checkAccessibility() {
        return call("checkAccessibility");
    }

    private Browser call(String function, String... arguments) {
        run("await " + function + "(..." + Json.write(arguments) + ")");
        return this;
    }

    /** Runs the body of an async function, and returns its result. */
    public JsonNode run(String script) {
        try {
            driver.outputWriter(StandardCharsets.UTF_8)
                    .append(Json.write(script))
                    .append('\n')
                    .flush();
            String line = driver.inputReader(StandardCharsets.UTF_8).readLine();
            JsonNode response = Json.read(
                    Objects.requireNonNull(line, "The browser has ended; see target/browser.log"), JsonNode.class);
            if (response.has("error")) {
                throw new AssertionError(response.get("error").asString());
            }
            return response.path("result");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        call("page.goto", "about:blank");
    }
}
