/**
 * Tests with external clients and tools, in several versions and languages. They connect to the broker's listener and
 * read its files.
 */
package io.splashdam.tests.kafka.clients;
