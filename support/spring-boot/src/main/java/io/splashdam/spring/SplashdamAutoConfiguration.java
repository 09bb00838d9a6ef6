package io.splashdam.spring;

import io.micrometer.core.instrument.MeterRegistry;
import io.splashdam.broker.Splashdam;
import io.splashdam.connect.jdbc.Database;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.internal.command.HostedService;
import javax.sql.DataSource;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration;
import org.springframework.boot.kafka.autoconfigure.KafkaConnectionDetails;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.ConfigurableEnvironment;

/** Declares the beans that run the application's {@link PipelineBuilder}. Without such a bean, it declares none. */
@AutoConfiguration(
        before = KafkaAutoConfiguration.class,
        afterName = "org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration")
@ConditionalOnBean(PipelineBuilder.class)
@EnableConfigurationProperties(SplashdamProperties.class)
public final class SplashdamAutoConfiguration {
    static final String BROKER = "splashdamBroker";

    /** The builder needs this bean even if its pipeline does not run. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(DataSourceBuilder.class)
    static class OfDatabase {
        @Bean
        @Lazy
        @ConditionalOnMissingBean
        Database splashdamDatabase(DataSource source) {
            return ApplicationDatabase.of(source);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnBooleanProperty(name = "splashdam.enabled", matchIfMissing = true)
    static class OfService {
        @Bean
        @ConditionalOnMissingBean(KafkaConnectionDetails.class)
        @Conditional(NoClusterCondition.class)
        EmbeddedConnection splashdamKafkaConnection(ObjectProvider<Splashdam> broker) {
            return new EmbeddedConnection(broker::getObject);
        }

        @Bean
        ConfiguredPipeline splashdamConfiguredPipeline(
                PipelineBuilder builder,
                SplashdamProperties settings,
                ListableBeanFactory beans,
                ConfigurableEnvironment environment) {
            return new ConfiguredPipeline(builder, settings, beans, environment);
        }

        @Bean
        HostedService splashdamService(ConfiguredPipeline pipeline, ApplicationArguments given) {
            Arguments arguments = Arguments.of(given.getSourceArgs());
            if (!arguments.isService()) {
                throw PipelineFailure.usage(
                        "during a command, beans cannot use the running pipeline or its embedded broker",
                        "run the pipeline as a service");
            }
            return pipeline.open(arguments);
        }

        @Bean(destroyMethod = "")
        Pipeline splashdamPipeline(ConfiguredPipeline pipeline, HostedService service) {
            return (Pipeline) pipeline.program().toPipeline().apply(service.run());
        }

        @Bean(name = BROKER, destroyMethod = "")
        @Lazy
        @ConditionalOnMissingBean
        Splashdam splashdamBroker(HostedService service) {
            if (service.broker() instanceof Splashdam broker) {
                return broker;
            }
            throw PipelineFailure.usage(
                    "a bean needs the embedded broker, but the pipeline runs on a cluster",
                    "set spring.kafka.bootstrap-servers, and use Spring's clients, such as KafkaTemplate");
        }

        @Bean
        PipelineLifecycle splashdamLifecycle(
                HostedService service, SplashdamProperties settings, ConfigurableApplicationContext context) {
            return new PipelineLifecycle(service, new LateFailure(context, settings.exitOnFailure()));
        }

        @Configuration(proxyBeanMethods = false)
        @ConditionalOnClass(HealthIndicator.class)
        @ConditionalOnEnabledHealthIndicator("splashdam")
        static class OfHealth {
            @Bean
            HealthIndicator splashdamHealthIndicator(
                    ConfiguredPipeline pipeline,
                    HostedService service,
                    PipelineLifecycle lifecycle,
                    ConfigurableEnvironment environment) {
                return new PipelineHealth(service.site(), lifecycle, pipeline.secrets(environment));
            }
        }

        @Configuration(proxyBeanMethods = false)
        @ConditionalOnClass(MeterRegistry.class)
        @ConditionalOnBean(MeterRegistry.class)
        static class OfMeters {
            @Bean
            @Lazy(false)
            PipelineMeters splashdamMeters(HostedService service, MeterRegistry registry) {
                return new PipelineMeters(service.site(), registry);
            }
        }
    }
}
