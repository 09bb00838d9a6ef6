package io.splashdam.spring;

import io.splashdam.broker.Splashdam;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.internal.command.HostedService;
import io.splashdam.pipeline.internal.command.Program;
import io.splashdam.pipeline.internal.plugin.Secrets;
import io.splashdam.shell.CommandFailure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.kafka.autoconfigure.KafkaConnectionDetails;
import org.springframework.boot.kafka.autoconfigure.KafkaProperties;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;
import org.springframework.util.ClassUtils;
import org.springframework.util.PlaceholderResolutionException;

/** Combines the application's pipeline with its settings, and chooses its log. It opens nothing by itself. */
final class ConfiguredPipeline {
    private final ListableBeanFactory beans;
    private final SplashdamProperties settings;
    private final Program program;

    /** The name of a broker that the application has declared itself. */
    private final @Nullable String ownBroker;

    ConfiguredPipeline(
            PipelineBuilder builder, SplashdamProperties settings, ListableBeanFactory beans, Environment environment) {
        this.beans = beans;
        this.settings = settings;
        this.ownBroker = Stream.of(beans.getBeanNamesForType(Splashdam.class))
                .filter(name -> !name.equals(SplashdamAutoConfiguration.BROKER))
                .findFirst()
                .orElse(null);
        this.program = keys().applyTo(builder.unwrap(Program.class), mainClass());
        if (!namesLog()) {
            UndeclaredBroker.expectPlausible(settings, beans.getBean(KafkaProperties.class), environment);
        }
    }

    private boolean namesLog() {
        return ownBroker != null
                || program.keys().containsKey("bootstrap")
                || program.keys().containsKey("embedded");
    }

    private PipelineKeys keys() {
        if (ownBroker != null) {
            return PipelineKeys.ofOpenBroker(settings);
        }
        KafkaProperties kafka = beans.getBean(KafkaProperties.class);
        KafkaConnectionDetails connection = beans.getBean(KafkaConnectionDetails.class);
        return connection instanceof EmbeddedConnection
                ? PipelineKeys.ofEmbedded(settings, kafka)
                : PipelineKeys.ofCluster(settings, kafka, connection);
    }

    private Class<?> mainClass() {
        for (String name : beans.getBeanNamesForAnnotation(SpringBootApplication.class)) {
            if (beans.getType(name) instanceof Class<?> type) {
                return ClassUtils.getUserClass(type);
            }
        }
        return PipelineBuilder.class;
    }

    /** Opens the log of the service, which has not started. */
    HostedService open(Arguments arguments) {
        List<String> options = new ArrayList<>(arguments.options());
        if (settings.recalculate() && !options.contains("--recalculate")) {
            options.add("--recalculate");
        }
        try {
            HostedService service = HostedService.open(
                    program, options, ownBroker == null ? null : beans.getBean(ownBroker, Splashdam.class));
            if (!namesLog() && service.broker() != null) {
                UndeclaredBroker.warn();
            }
            return service;
        } catch (CommandFailure e) {
            throw new PipelineFailure(e);
        }
    }

    Program program() {
        return program;
    }

    /** Returns the pipeline for a command, which opens the log itself. */
    Program forCommand() {
        if (ownBroker != null) {
            throw PipelineFailure.usage(
                    "a command cannot use the broker of the bean " + ownBroker,
                    "remove that bean, and set splashdam.embedded.directory");
        }
        return program;
    }

    /** Returns the passwords and tokens in the keys and in all settings of the application, which its functions may quote. */
    Secrets secrets(ConfigurableEnvironment environment) {
        Map<String, String> all = new HashMap<>();
        for (PropertySource<?> source : environment.getPropertySources()) {
            if (source instanceof EnumerablePropertySource<?> listed) {
                for (String name : listed.getPropertyNames()) {
                    String value = String.valueOf(listed.getProperty(name));
                    all.putIfAbsent(name, resolved(value, environment));
                }
            }
        }
        // This variable is the working directory, and not a password.
        all.keySet().removeAll(List.of("PWD", "OLDPWD"));
        return new Secrets().add(all).add(program.keys());
    }

    private static String resolved(String value, Environment environment) {
        try {
            return environment.resolvePlaceholders(value);
        } catch (PlaceholderResolutionException e) {
            // A variable that refers to itself must not stop an application that does not use it.
            return value;
        }
    }
}
