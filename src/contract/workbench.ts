/** `write` shows the code with the lab beside or below it. `watch` gives all the room to the lab. */
export const LAYOUTS = ['write', 'watch'] as const
export type Layout = (typeof LAYOUTS)[number]

/** Controls that stay hidden until a lesson introduces them. */
export const ADVANCED_CONTROLS = ['all-tabs', 'seed', 'places', 'point-of-no-return'] as const
export type AdvancedControl = (typeof ADVANCED_CONTROLS)[number]
