/**
 * Sends the same requests to Apache Kafka and to Splashdam, and compares all fields of the responses.
 *
 * <pre>
 *   RecordSteps, TopicSteps, …, TransactionDataSteps ──► Script ──► Side (Kafka, a process)    ──► Flat ─┐
 *                                                        └───────► Side (Splashdam, this JVM) ──► Flat ─┴─► differences − AllowedDifference
 * </pre>
 *
 * <p>Values that always differ, such as ids, addresses and times, are replaced by names before the comparison. Owned by
 * the test's thread.
 */
package io.splashdam.tests.kafka.differential;
