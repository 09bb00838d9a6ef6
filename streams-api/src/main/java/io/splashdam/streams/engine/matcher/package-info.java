/**
 * Finds the matches of a pattern among the events of one key, without stores or clocks.
 *
 * <p>Each event that fits a first step begins an <i>attempt</i>. An attempt has a <i>branch</i> for each way to assign its events to steps, and
 * the {@code Automaton} says what an event does to branches. Attempts with equal branches have the same future, so they form one <i>cohort</i> and
 * advance together. The {@code KeyMatcher} decides which finished attempts are reported.
 *
 * <pre>
 *   failed{3} followedBy passed      events     f1  f2  f3  f4  f5
 *                                    attempts   f1  f2  f3 │ f4 │ f5
 *                                    cohorts    3 failures │ 2  │ 1
 * </pre>
 *
 * <p>All state is owned by the task's thread.
 */
@NullMarked
package io.splashdam.streams.engine.matcher;

import org.jspecify.annotations.NullMarked;
