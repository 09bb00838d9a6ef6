/**
 * Simulates a cluster on one thread. Logs, recovery, ring, replication and coordinators are real; disks, network, clocks
 * and clients are simulated. A seed determines the whole run. See "Simulation of a cluster" in docs/internals/testing.md.
 *
 * <pre>
 *   Workload ─► Network ─► Machine (SimulatedBroker) ◄─ images ─ Controllers
 *                  ▲          ▲   │ after each step                 │
 *                  └─ Faults ─┘   └─► Invariants ◄─── History ◄─────┘
 * </pre>
 *
 * <p>Messages are dropped, doubled and delayed, and the network is partitioned. Brokers and controllers are paused,
 * and lose power or their disks. Brokers are also killed, or wrongly fenced. Disks hang or are nearly full, and wall
 * clocks jump. Any number of faults may overlap. In two of three seeds, {@code DiskDamage} also flips a bit, loses or
 * misdirects a write, or cuts or removes a file. The next storage fault waits until the previous one has been
 * repaired. A partition may then stop only if no other replica is eligible, and it is uncertain whether any replica
 * has all committed records.
 *
 * <p>Plain, idempotent and transactional producers write to topics with both kinds of durability, with compaction and
 * retention. A group commits offsets. An administrator deletes records and topics, elects leaders, and moves replicas.
 *
 * <p>Classes such as {@code OneLeaderPerEpoch}, {@code NoAcknowledgedRecordLost}, {@code EqualPrefixes} and
 * {@code TransactionsAreAtomic} check a broker after each of its steps, and {@code NoDamagedRecordServed} fetches from
 * a damaged one. No broker may log an error. After the faults, all clients must finish, no transaction may be open,
 * and {@code ReplicasConverge} must hold.
 *
 * <p>A partition may lose committed records in two cases, which occur in about 2.5 % of the partitions. In the first,
 * all in-sync and eligible replicas have failed uncleanly, and no replica that can lead has all committed records. The
 * second is an unclean election by {@code unclean.leader.election.enable}, or on request during a reassignment. The
 * atomicity of transactions is not checked after such a loss.
 *
 * <p>Controllers are separate nodes without cluster formation and snapshots. Brokers get their images from the
 * simulation, and keep their directory id when they lose a disk.
 *
 * <p>Each run has ten simulated seconds of faults. {@code ClusterSimulationTest} has a model of the controller,
 * {@code QuorumSimulationTest} has Kafka's controllers, and {@code OverloadSimulationTest} overloads the cluster.
 *
 * <p>Add a check of replicas to {@code ReplicaObserver}. For a history that few seeds contain, add a script as in
 * {@code PublishedHistoriesTest}, {@code RareHistoriesTest}, {@code DamageHistoriesTest} or
 * {@code UncleanRecoveryTest}. To plant another fault, add a patch to {@code planted-faults} whose first line describes
 * it.
 *
 * <p>Not simulated are races between threads, the wire protocol and fetch sessions, failing disks, disks that producers
 * fill, changes of settings, group membership, several transactions of version 1 in one producer epoch, and the expiry
 * of producers.
 */
@NullMarked
package io.splashdam.broker.simulation.cluster;

import org.jspecify.annotations.NullMarked;
