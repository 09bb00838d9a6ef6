package io.splashdam.broker.coordinator;

/**
 * Holds estimated sizes of waiting requests, which are used to limit their total size. The values are higher than the
 * real sizes.
 */
public final class RequestSize {
    public static final int BASE_BYTES = 512;
    public static final int ELEMENT_BYTES = 96;

    private RequestSize() {}
}
