package io.splashdam.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Starts a broker for a test class, without a field of type {@link SplashdamExtension}.
 *
 * <pre>{@code
 * @SplashdamTest(topics = {"orders", "payments"}, settings = "message.max.bytes=4096")
 * class OrdersTest {
 *     @Test
 *     void ordersArrive(@BootstrapServers String bootstrap) { … }
 * }
 * }</pre>
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ExtendWith(SplashdamExtension.class)
public @interface SplashdamTest {
    /** Topics to create before the first test. Each has {@link #partitions} partitions. */
    String[] topics() default {};

    /** Sets the number of partitions of each topic. */
    int partitions() default 1;

    /** Sets broker settings, each in the format {@code key=value}. */
    String[] settings() default {};

    /** Specifies whether records are stored in a temporary directory instead of in memory. */
    boolean onDisk() default false;

    /** Specifies whether the broker has a schema registry, see {@link SplashdamExtension#schemas}. */
    boolean schemas() default false;
}
