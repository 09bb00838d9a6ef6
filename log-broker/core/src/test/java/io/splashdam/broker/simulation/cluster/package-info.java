/**
 * Simulates a cluster on one thread. Logs, recovery, ring, replication and coordinators are real; disks, network, clocks
 * and clients are simulated. A seed determines the whole run. See "Simulation of a cluster" in docs/internals/testing.md.
 *
 * <pre>
 *   Workload ─► Network ─► Machine (SimulatedBroker) ◄─ images ─ Controllers
 *                  ▲          ▲   │ after each step                 │
 *                  └─ Faults ─┘   └─► Invariants ◄─── History ◄─────┘
 * </pre>
 */
@NullMarked
package io.splashdam.broker.simulation.cluster;

import org.jspecify.annotations.NullMarked;
