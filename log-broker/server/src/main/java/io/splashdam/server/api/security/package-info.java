/** Implements the APIs that describe and change ACLs, SCRAM credentials and client quotas. The controller holds their state. */
@NullMarked
package io.splashdam.server.api.security;

import org.jspecify.annotations.NullMarked;
