package io.splashdam.streams.engine.group;

import io.splashdam.streams.engine.log.CommitFailure;
import io.splashdam.streams.engine.log.Election;
import io.splashdam.streams.engine.log.RecordSource;
import io.splashdam.streams.engine.restore.StateUpdater;
import io.splashdam.streams.engine.runtime.StandaloneTasks;
import io.splashdam.streams.engine.runtime.TaskEngine;
import io.splashdam.streams.engine.runtime.ThreadTasks;
import io.splashdam.streams.processor.TaskId;
import java.util.Set;

/**
 * Runs the tasks of a thread while its instance is elected. Until then, their stores follow the changelogs. Owned by a
 * stream thread.
 */
public final class ElectedTasks implements ThreadTasks {
    private final StandaloneTasks tasks;
    private final Election election;
    private final StateUpdater stateUpdater;
    private final Set<TaskId> standbyTasks;
    private boolean isActive;

    /**
     * Creates the work of a thread.
     *
     * @param stateUpdater must not be started yet
     * @param standbyTasks the tasks whose stores are kept up to date while another instance is elected
     */
    public ElectedTasks(StandaloneTasks tasks, Election election, StateUpdater stateUpdater, Set<TaskId> standbyTasks) {
        this.tasks = tasks;
        this.election = election;
        this.stateUpdater = stateUpdater;
        this.standbyTasks = standbyTasks;
    }

    @Override
    public TaskEngine engine() {
        return tasks.engine();
    }

    @Override
    public RecordSource source() {
        return tasks.source();
    }

    @Override
    public void start() {
        stateUpdater.start(() -> {});
    }

    @Override
    public boolean startReadyTasks() {
        Election.Role role = election.role();
        if (isActive) {
            if (role == Election.Role.STANDBY) {
                throw new CommitFailure("another instance has taken over", null);
            }
            return true;
        }
        stateUpdater.throwIfFailed();
        if (role == Election.Role.ACTIVE) {
            stateUpdater.close();
            tasks.start();
            isActive = true;
        } else if (role == Election.Role.STANDBY) {
            stateUpdater.updateStandbys(standbyTasks);
        }
        return role != Election.Role.UNDECIDED;
    }

    @Override
    public boolean isOutdated() {
        return tasks.isOutdated();
    }

    @Override
    public boolean isStandby() {
        return !isActive;
    }

    @Override
    public boolean waitsForCluster() {
        return true;
    }

    @Override
    public void onFailure() {
        election.verify();
    }

    @Override
    public void close() {
        stateUpdater.close();
    }
}
