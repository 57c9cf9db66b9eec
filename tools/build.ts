import { parseArgs } from 'node:util'
import { indexSetting, writeIndexSetting, type IndexSetting } from '../src/node/packages/index-setting.ts'
import { ANY_COURSE_PAGE, DIST } from '../src/node/system/paths.ts'
import { followPlan, type Make } from './plan/follow.ts'
import { makeSetup, orExplain } from './setup.ts'

export const BUILD_PLAN = new URL('./plan/build-plan.ts', import.meta.url)

/** Makes what a browser on this machine needs of dist/ and public/ to run any lesson. */
export async function makePage(make: Make, page: 'page' | 'pageForHosts' = 'page'): Promise<IndexSetting> {
  // The setting may change while the sources do not, so every build writes it.
  const index = indexSetting()
  await make(page, 'image', 'lessonPackages', 'editorPrograms')
  writeIndexSetting(DIST, index)
  return index
}

export async function buildPageForAnyCourse(): Promise<string> {
  await followPlan(BUILD_PLAN, async (make) => {
    await Promise.all([makeSetup(make), make('pageForAnyCourse')])
  })
  return ANY_COURSE_PAGE
}

/**
 * Sets up what is missing, and builds dist/ if any of its sources have changed: the whole app as static files, for any
 * host and any path. `forHosts`: adds files that only hosts need.
 */
export const build = ({ forHosts = false } = {}): Promise<void> =>
  followPlan(BUILD_PLAN, async (make) => {
    const [index] = await Promise.all([
      makePage(make, forHosts ? 'pageForHosts' : 'page'),
      makeSetup(make),
      make('host'),
    ])
    await make(forHosts ? 'siteForHosts' : 'site')
    if (forHosts) console.log(index.note)
  })

/** --local builds for this machine only, and saves the minutes that compressing takes. */
if (import.meta.main) {
  await orExplain('The build', () => {
    const { values } = parseArgs({
      options: { local: { type: 'boolean', default: false }, 'any-course': { type: 'boolean' } },
    })
    return values['any-course'] ? buildPageForAnyCourse().then(() => {}) : build({ forHosts: !values.local })
  })
}
