package io.splashdam.spring.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.core.annotation.AliasFor;

/**
 * Starts the application like {@code @SpringBootTest}, with a broker in memory and its schema registry. The pipeline and Spring's Kafka
 * clients use that broker, whichever cluster the settings name. The pipeline is ready before the first test.
 *
 * <pre>{@code
 * @PipelineTest(topics = "payments")
 * class FraudTest {
 *     @Autowired Splashdam broker;
 *     @Autowired Pipeline pipeline;
 * }
 * }</pre>
 *
 * Test classes with equal annotations share their context, and so their records. {@code @DirtiesContext} gives each its own.
 *
 * <p>A pipeline that fails never ends the process of a test.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@SpringBootTest
public @interface PipelineTest {
    /** Names the topics to create before the start, such as those that other teams write. */
    String[] topics() default {};

    /** Sets the number of partitions of each of these topics. */
    int partitions() default 1;

    /**
     * Permits a bean of {@code Database} that is not in memory. Set it only if the test's settings name a database for tests, because
     * sinks write their rows and their offsets there, and sources advance their replication slots.
     */
    boolean externalDatabase() default false;

    /** Adds settings of the application, each in the format {@code key=value}. */
    @AliasFor(annotation = SpringBootTest.class)
    String[] properties() default {};

    /** Names the classes of the context. By default, Spring searches for the application. */
    @AliasFor(annotation = SpringBootTest.class)
    Class<?>[] classes() default {};

    /** Specifies whether a web server starts. */
    @AliasFor(annotation = SpringBootTest.class)
    SpringBootTest.WebEnvironment webEnvironment() default SpringBootTest.WebEnvironment.MOCK;
}
