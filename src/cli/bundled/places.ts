import { fileURLToPath } from 'node:url'

/**
 * The locations of the sandbox's parts when the command runs from its bundle (made by tools/command.ts during set-up).
 * The bundle also contains the sandbox's program.
 */
export { COMPILED, IMAGE, KEPT, LOCATING, PACKAGES } from '../../node/sandbox/places.ts'

const BUNDLE = new URL('../../../.cache/command/', import.meta.url)

export const PROGRAM = [fileURLToPath(BUNDLE), fileURLToPath(new URL('../../../package.json', import.meta.url))]
export const CHILD = fileURLToPath(new URL('child.js', BUNDLE))
