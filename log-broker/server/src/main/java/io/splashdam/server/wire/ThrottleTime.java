package io.splashdam.server.wire;

import org.apache.kafka.common.protocol.ApiMessage;

/** Sets the throttle time of generated responses, which have no common interface for it. */
public final class ThrottleTime {
    private ThrottleTime() {}

    /** Does nothing if the response has no such field. */
    public static void set(ApiMessage response, int throttleMs) {
        try {
            response.getClass().getMethod("setThrottleTimeMs", int.class).invoke(response, throttleMs);
        } catch (NoSuchMethodException e) {
            // The client is muted nevertheless.
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "Expected an accessible setter, but " + response.getClass() + " has none", e);
        }
    }
}
