/** Contains two classes of Splashdam that need access to the inside of Kafka's controller. All others are Kafka's own. */
@NullMarked
package org.apache.kafka.controller;

import org.jspecify.annotations.NullMarked;
