package io.splashdam.console.search;

import io.splashdam.console.filter.Filter;

/**
 * Defines which records match.
 *
 * @param toMs the last timestamp that matches
 * @param includesUncommitted whether records of aborted and open transactions match
 */
public record Query(Filter filter, long fromMs, long toMs, boolean includesUncommitted) {}
