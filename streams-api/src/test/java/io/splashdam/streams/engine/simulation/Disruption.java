package io.splashdam.streams.engine.simulation;

/** Acts beside the applications in each step, until it is over. The run comes to rest only afterwards. */
interface Disruption {
    Disruption NONE = new Disruption() {
        @Override
        public long step() {
            return 0;
        }

        @Override
        public boolean isOver() {
            return true;
        }
    };

    /** Returns by how many milliseconds this step takes longer than others. Not called after the end. */
    long step();

    boolean isOver();
}
