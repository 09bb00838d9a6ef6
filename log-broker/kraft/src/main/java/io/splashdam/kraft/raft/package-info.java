/** Replicates the metadata log with Kafka's Raft client. One thread polls the client; another replays its log. */
@NullMarked
package io.splashdam.kraft.raft;

import org.jspecify.annotations.NullMarked;
