import { fileURLToPath } from 'node:url'

/**
 * The locations of the sandbox's parts in the project. The package faultline-host has its own:
 * src/cli/host-package/places.ts.
 */
const at = (place: string): string => fileURLToPath(new URL(`../../../${place}`, import.meta.url))

/** Files that the sandbox reads while it works, to create interpreters. The folder contains nothing of the user's. */
export const IMAGE = at('public/sandbox/')

/** Files that the sandbox reads to start. */
export const PROGRAM = [at('src/'), at('node_modules/'), at('package.json')]

/** The program that runs in the sandbox's process. */
export const CHILD = at('src/node/sandbox/engine.ts')

/** The compiled code that Node caches for the next start; null disables the cache. */
export const COMPILED: string | null = at('.cache/node/')

/** The packages that projects have asked for; null if none are fetched. */
export const PACKAGES: string | null = at('.cache/packages/')

/** The files that FastAPI's documentation pages fetch. tools/redoc.ts has downloaded the last one. */
export const KEPT = {
  'swagger-ui-bundle.js': at('node_modules/swagger-ui-dist/swagger-ui-bundle.js'),
  'swagger-ui.css': at('node_modules/swagger-ui-dist/swagger-ui.css'),
  'redoc.standalone.js': at('.cache/redoc/redoc.standalone.js'),
}

/** The environment variables that the sandbox's process needs to find these places. */
export const LOCATING: Record<string, string> = {}
