import path from 'node:path'
import { CACHE, ROOT } from '../../../src/node/system/paths.ts'

/** The sources of the fixture site: lessons/ and docs/. */
export const FIXTURE = path.join(ROOT, 'tests/browser/fixture-site')
/** The course from which the site was built. */
export const FIXTURE_COURSE = path.join(CACHE, 'fixture-site/course')
export const FIXTURE_SITE = path.join(CACHE, 'fixture-site/site')
/** The folders to serve. The site has no copy of the sandbox, or of the other files in public/. */
export const FIXTURE_ROOTS = [path.join(ROOT, 'public'), FIXTURE_SITE]

/** Returns the path of a file or a folder in the frozen copy of a lesson. */
export const frozen = (lesson: string, name: string): string => path.join(FIXTURE, 'lessons', lesson, name)
