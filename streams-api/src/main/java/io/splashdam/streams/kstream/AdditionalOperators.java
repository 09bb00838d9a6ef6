package io.splashdam.streams.kstream;

/**
 * Supports the operators that Kafka Streams does not have. They have default methods, so that a class that implements
 * one of Kafka's interfaces compiles without them.
 */
final class AdditionalOperators {
    private AdditionalOperators() {}

    static UnsupportedOperationException notImplemented(Object stream, String operator) {
        return new UnsupportedOperationException(stream.getClass().getName() + " does not implement " + operator
                + "; call it on a stream that a StreamsBuilder has created");
    }
}
