package io.splashdam.spring;

import java.io.PrintStream;
import java.util.Map;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.context.logging.LoggingApplicationListener;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;

/** Adds the starter's defaults before the log is set up, and prepares a process that only runs a command. */
final class StartListener implements ApplicationListener<ApplicationEnvironmentPreparedEvent>, Ordered {
    private static final Map<String, Object> DEFAULTS = Map.of(
            // Each of Kafka's clients logs more than a hundred lines at the level INFO.
            "logging.level.org.apache.kafka", "warn",
            // While a killed process has an open transaction, this class warns about each offset several times a
            // second.
            "logging.level.org.apache.kafka.clients.admin.internals.ListConsumerGroupOffsetsHandler", "error",
            // Actuator would leave out a status that is not in this list.
            "management.endpoint.health.status.order", "down,out-of-service,paused,up,unknown");

    private static final Map<String, Object> OF_COMMAND = Map.of(
            "spring.main.web-application-type", "none",
            "spring.main.banner-mode", "off",
            "spring.main.register-shutdown-hook", "false");

    @Override
    public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
        MutablePropertySources sources = event.getEnvironment().getPropertySources();
        sources.addLast(new MapPropertySource("splashdamDefaults", DEFAULTS));
        Arguments arguments = Arguments.of(event.getArgs());
        if (arguments.isService()) {
            return;
        }
        sources.addFirst(new MapPropertySource("splashdamCommand", OF_COMMAND));
        sources.addLast(new MapPropertySource("splashdamCommandLog", Map.of("logging.level.root", "warn")));
        // Spring logs to the standard output, where a script expects only the result.
        PrintStream out = System.out;
        System.setOut(System.err);
        event.getSpringApplication()
                .addInitializers(context -> context.getBeanFactory()
                        .registerSingleton("splashdamCommand", new PipelineCommand(arguments, out)));
    }

    @Override
    public int getOrder() {
        return LoggingApplicationListener.DEFAULT_ORDER - 1;
    }
}
