/** Inside the page's bundle, this takes the place of what the build generates, and of what needs Python or React. */
import type { Lesson } from '../../../../src/contract/lesson.ts'
import type { Location } from '../../../../src/contract/location.ts'
import type { Authoring } from '../../../../src/page/authoring/stores/authoring.ts'
import type { Library } from '../../../../src/page/authoring/stores/library.ts'
import type { PageStores, StorePorts } from '../../../../src/page/shell/stores/stores.ts'
import type { Site } from './site.ts'

declare const SITE: Site

export { localRuntime } from './lab.ts'

export const site = SITE
export const { cards } = SITE
export const [title, summary, audience, front, puzzles, worlds] = ['', '', undefined, undefined, undefined, {}]
export const versions = { faultline: `v${SITE.version}`, course: `v${SITE.version}` }
export default SITE.reviews

export async function loadLesson(id: string): Promise<Lesson> {
  return SITE.lessons.find((lesson) => lesson.id === id)!
}

export const [endEarlyText, isEarlyTextShown] = [() => {}, () => false]
export const withPackages = async (_files: unknown, lab: unknown) => lab
export const fetchEarlierEditions = async () => []

export async function locateInPage(): Promise<Location> {
  const target = { file: 'orders/main.py', from: 11, to: 15, name: 'create_order', kind: 'function' } as const
  const lines = { from: 12, to: 12, isAddition: false }
  return { places: [{ target, bypassed: [], inSolution: target.name, lines }], checks: [], changed: {} }
}

export async function authoringPages(app: PageStores, ports: StorePorts): Promise<Authoring> {
  const { createAuthoring } = await import('../../../../src/page/authoring/stores/authoring.ts')
  const { around } = SITE
  const library: Library = {
    ...{ templates: around.templates, worlds: {}, builtIn: [], sources: [] },
    filesOf: async () => undefined,
    around: () => around,
  }
  return {
    ...createAuthoring(app, ports, () => Promise.reject(new Error('No uploads.'))),
    library: async () => library,
  }
}
