package io.splashdam.broker.config;

/**
 * Describes the resources that some defaults depend on. Passed as a parameter, so that tests can use fixed values.
 *
 * @param cores the number of available processors
 * @param maxHeapBytes the maximum heap size of the JVM
 */
public record Machine(int cores, long maxHeapBytes) {
    /** Returns the resources of this process. */
    public static Machine ofThisProcess() {
        Runtime runtime = Runtime.getRuntime();
        return new Machine(runtime.availableProcessors(), runtime.maxMemory());
    }
}
