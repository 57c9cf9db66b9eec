/** This machine lacks the program that a benchmark measures against. The message says how to get it. */
export class MissingPeer extends Error {}

/** The exit code after a MissingPeer, which tells it from a broken benchmark. */
export const NO_PEER = 77
