package io.splashdam.broker.coordinator.assignor;

import java.util.Map;

/**
 * The {@code uniform} assignor. Distributes partitions as evenly as the subscriptions allow, and lets members keep as
 * many of their previous partitions as possible.
 */
final class UniformAssignor implements PartitionAssignor {
    @Override
    public String name() {
        return "uniform";
    }

    @Override
    public Map<String, Assignment> assign(GroupSpec group) {
        return group.isHomogeneous() ? new EqualShares(group).assign() : new BalancedShares(group).assign();
    }
}
