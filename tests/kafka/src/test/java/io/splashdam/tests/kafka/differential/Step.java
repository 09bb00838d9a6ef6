package io.splashdam.tests.kafka.differential;

import java.util.function.BiConsumer;
import java.util.function.Function;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * A request of the script, in one version.
 *
 * @param request creates the request for a broker, from remembered values
 * @param learn remembers values of the response
 */
record Step(
        String name, int version, Function<Side, ? extends ApiMessage> request, BiConsumer<Side, ApiMessage> learn) {
    @Override
    public String toString() {
        return name + " v" + version;
    }
}
