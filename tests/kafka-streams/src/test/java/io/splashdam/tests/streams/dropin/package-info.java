/** Tests that the relocated jars can replace those of Kafka Streams. */
package io.splashdam.tests.streams.dropin;
