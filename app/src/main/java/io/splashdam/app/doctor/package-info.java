/**
 * The command {@code splashdam doctor}, which finds out why clients cannot reach or use a broker. Its output fits on
 * one screen and contains a remedy for each failure.
 *
 * <pre>
 *   DoctorCommand ─► host names, TCP, minimal Kafka requests (WireProbe)            ─┐
 *                 ├► advertised addresses, versions, clocks (evaluated without I/O)  ├─► Finding… ─► ✓ ! ✗ lines or JSON
 *                 └► ClusterHealth, RoundTrip (Kafka's clients, a temporary topic)  ─┘
 * </pre>
 *
 * <p>All checks run on one thread. The temporary topic is deleted at the end.
 */
@NullMarked
package io.splashdam.app.doctor;

import org.jspecify.annotations.NullMarked;
