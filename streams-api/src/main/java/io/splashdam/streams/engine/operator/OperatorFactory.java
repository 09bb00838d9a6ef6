package io.splashdam.streams.engine.operator;

import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.OperatorSpec;

/** Creates the operator of a processor node, once per task. */
@FunctionalInterface
public interface OperatorFactory extends OperatorSpec {
    /** Creates the operator of one task. */
    Operator create(OperatorContext context);

    /** Creates the operators that run a processor of the application. */
    @FunctionalInterface
    interface Custom extends OperatorFactory {

        @Override
        default OperatorKind kind() {
            return OperatorKind.PROCESSOR;
        }
    }

    /** Returns a factory for operators that never run the user's code. */
    static OperatorFactory withoutUserCode(OperatorFactory plain) {
        return new OperatorFactory() {
            @Override
            public Operator create(OperatorContext context) {
                return plain.create(context);
            }

            @Override
            public boolean runsUserCode() {
                return false;
            }
        };
    }

    /** Returns a factory that differs from this one in its {@link #kind}. */
    default OperatorFactory as(OperatorKind kind) {
        OperatorFactory plain = this;
        return new OperatorFactory() {
            @Override
            public Operator create(OperatorContext context) {
                return plain.create(context);
            }

            @Override
            public boolean runsUserCode() {
                return plain.runsUserCode();
            }

            @Override
            public boolean ignoresValues() {
                return plain.ignoresValues();
            }

            @Override
            public OperatorKind kind() {
                return kind;
            }
        };
    }

    /** Returns true if the operator runs the user's code, whose exceptions go to an {@link OperatorFailureHandler}. */
    default boolean runsUserCode() {
        return true;
    }

    /**
     * Returns true if the operator only checks whether a value is null. Records that are repartitioned in memory before
     * this operator then do not need to carry their values.
     */
    default boolean ignoresValues() {
        return false;
    }
}
