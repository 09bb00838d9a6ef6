/**
 * Gives up damaged records of which no sound copy exists (docs/internals/design/damage.md). Both steps run while
 * nothing else uses the logs.
 *
 * <pre>
 *  splashdam repair: DamageSurvey ─► file skip-damage ─► next start: recovery ─► LogRewrite
 * </pre>
 */
@NullMarked
package io.splashdam.broker.log.repair;

import org.jspecify.annotations.NullMarked;
