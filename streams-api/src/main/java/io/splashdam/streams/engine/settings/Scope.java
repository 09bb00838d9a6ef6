package io.splashdam.streams.engine.settings;

/** Specifies what a setting configures. Whatever has one of these parts also has those before it. */
enum Scope {
    /** The topology itself, which is all that the test driver has. */
    TOPOLOGY,
    /** Threads, commits and files. */
    APPLICATION,
    /** Kafka's clients, which an application in the process of a single broker does not have. */
    CLIENTS,
    /** The group in which instances share the tasks, unless they have {@code exchange=local}. */
    GROUP,
    /** The assignment of tasks by an instance, with {@code group.protocol=classic}. */
    ASSIGNMENT,
    /** Nothing: the setting is only accepted so that programs for Kafka Streams run. */
    NONE
}
