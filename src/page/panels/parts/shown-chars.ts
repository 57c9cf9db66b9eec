/**
 * The number of characters that a browser can lay out within a frame or two. Megabytes would block the page for a
 * second.
 */
export const SHOWN_CHARS = 64_000
