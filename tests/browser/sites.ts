import path from 'node:path'

/**
 * Which site each spec opens, by its path; `*` stands for any part of a name. A spec that is in neither REAL_SITE nor
 * NO_SITE opens the fixture site (tools/fixture-site.ts).
 */
const specs = (...names: string[]): string[] => names.map((name) => `tests/browser/${name}.spec.ts`)

/** These open dist/. */
const REAL_SITE = specs(
  // The quick tests, which so need no second build.
  ...['journey', 'page-first', 'page-run', 'page-edit'],
  // The lessons themselves, and what was stored with their earlier editions.
  ...[
    'walk',
    'page-front',
    'page-home',
    'page-incident',
    'page-unfinished',
    'page-calm',
    'page-puzzles',
    'page-parts',
    'page-earlier-edition',
    'released*',
  ],
  // The site's own files, as they are packed and served.
  ...['whole-site', 'serving', 'self-test', 'page-download', 'page-offline', 'page-updated', 'open-command'],
  ...['page-restart', 'container-on-pages'],
)

/** These make their own site, or need none. A lesson that they name is the real one. */
const NO_SITE = specs(
  ...['school*', 'chosen-site', 'course-site', 'learning-platform', 'static-hosts', 'verifier-page'],
  ...['panel-cost', 'panel-database', 'panel-logs', 'panel-metrics', 'panel-models', 'panel-requests', 'panels-alone'],
  ...['preview-frame', 'host-docs', 'author-command', 'swarm', 'axe', 'walk-eyes'],
)

export type Site = 'real' | 'fixture'

const isIn = (patterns: string[], spec: string): boolean => patterns.some((pattern) => path.matchesGlob(spec, pattern))

export const siteOf = (spec: string): Site | null =>
  isIn(NO_SITE, spec) ? null : isIn(REAL_SITE, spec) ? 'real' : 'fixture'
