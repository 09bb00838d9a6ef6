/** Holds empty classes whose names the build step of Quarkus requires. */
package org.apache.kafka.streams.processor.internals.assignment;
