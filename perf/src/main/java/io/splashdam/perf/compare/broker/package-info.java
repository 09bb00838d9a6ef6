/**
 * The workloads of {@code perf compare} that measure brokers. They run the loads of {@code perf.kafka} in this process.
 *
 * <pre>
 *   BrokerWorkloads ─► WriteWorkload │ ReadWorkload │ MemoryWorkload │ FailoverWorkload ─► OwnTopic, LoadRun
 * </pre>
 *
 * The command's thread owns everything.
 */
@NullMarked
package io.splashdam.perf.compare.broker;

import org.jspecify.annotations.NullMarked;
