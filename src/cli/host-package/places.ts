import { fileURLToPath } from 'node:url'

/** The locations of the sandbox's parts in the package faultline-host. Replaces src/node/sandbox/places.ts. */
const at = (place: string): string => fileURLToPath(new URL(`../${place}`, import.meta.url))

export const IMAGE = at('sandbox/')
export const PROGRAM = [at('dist/'), at('package.json')]
export const CHILD = at('dist/child.js')
export const WORKER = new URL('./worker.js', import.meta.url)
/** The package stores neither compiled code nor packages on disk, wherever it is installed. */
export const COMPILED: string | null = null
export const PACKAGES: string | null = null
export const KEPT = Object.fromEntries(
  ['swagger-ui-bundle.js', 'swagger-ui.css', 'redoc.standalone.js'].map((name) => [name, at(`pages/${name}`)]),
)
export const LOCATING = {}
