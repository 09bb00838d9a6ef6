package io.splashdam.streams.engine.kafka;

/** Distinguishes the consumers of an application, which have their own settings and methods of the client supplier. */
enum ConsumerRole {
    /** Reads the source topics of tasks. */
    MAIN("main.consumer."),
    /** Reads changelogs, and the timestamps of a backlog. */
    RESTORE("restore.consumer."),
    /** Reads the topics of global stores. */
    GLOBAL("global.consumer.");

    final String prefix;

    ConsumerRole(String prefix) {
        this.prefix = prefix;
    }
}
