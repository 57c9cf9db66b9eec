/** An instruction is a turn of a loop or a call, as in the limit for endless loops. CPython reports every fiftieth. */
export const INSTRUCTIONS_PER_TICK = 50

/**
 * [G49] How many instructions the services should need for one check on one seed, apart from the lab's first start.
 * That takes about five seconds in a browser.
 */
export const CHECK_BUDGET = 5_000_000
