/** The users, ACLs and quotas in the cluster metadata. All classes are immutable, and use the codes of Kafka's protocol. */
@NullMarked
package io.splashdam.broker.cluster.security;

import org.jspecify.annotations.NullMarked;
