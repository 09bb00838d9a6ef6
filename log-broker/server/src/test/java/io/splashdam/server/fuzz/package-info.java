/**
 * Sends random requests to a broker, and checks that other clients are not affected.
 *
 * <pre>
 *   PlausibleMessages ──► Mutation ──► Attacker × n ──TCP──► broker ◄── Bystander
 *          ▲                              │                    │
 *        Memory ◄── ids in responses ─────┘      FuzzRun, LogWatch: checks after each round
 * </pre>
 *
 * <p>Each round has a seed. {@link io.splashdam.server.fuzz.FuzzRun} owns the broker. Each attacker owns its sockets and its
 * random generator.
 */
package io.splashdam.server.fuzz;
