/**
 * Hosts the worker of Kafka Connect for {@code broker}, {@code connect} and pipelines. The thread "connect-host" makes all
 * calls into the worker's class loader (docs/internals/design/connectors.md).
 */
@NullMarked
package io.splashdam.app.worker;

import org.jspecify.annotations.NullMarked;
