package io.splashdam.broker.limit;

/** Interrupts work that needs a large part of the heap while another thread has one. The caller repeats it later. */
public final class HeapBusyException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Creates the exception without a stack trace, because it is expected. */
    public HeapBusyException() {
        super("another thread is processing a large request", null, false, false);
    }
}
