package io.splashdam.console.search;

import io.splashdam.console.filter.Filter;
import io.splashdam.console.schemas.Decoder;
import org.jspecify.annotations.Nullable;

/**
 * Defines which records match.
 *
 * @param toMs the last timestamp that matches
 * @param includesUncommitted whether records of aborted and open transactions match
 * @param decoder null if the filter reads the bytes as they are
 */
public record Query(Filter filter, @Nullable Decoder decoder, long fromMs, long toMs, boolean includesUncommitted) {}
