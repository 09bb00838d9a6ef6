/**
 * Contains the connectors for HTTP. {@link io.splashdam.connect.http.HttpSource} receives requests such as webhooks.
 * {@link io.splashdam.connect.http.HttpSink} sends records to a server, such as Elasticsearch or OpenSearch. All classes are immutable.
 */
@NullMarked
package io.splashdam.connect.http;

import org.jspecify.annotations.NullMarked;
