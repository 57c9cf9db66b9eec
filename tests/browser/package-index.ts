import type { BrowserContext } from '@playwright/test'
import { INDEX_SETTING } from '../../src/contract/packages.ts'
import { wheel } from '../cli/wheels.ts'
import { startIndex, type MockIndex } from '../lab/packages/mock-index.ts'
import { test as base } from './test.ts'

/** Points the site at a package index for one browser profile, without a new build. null switches installing off. */
export const useIndex = async (context: BrowserContext, index: Pick<MockIndex, 'url'> | null): Promise<void> =>
  void (await context.route(`**/${INDEX_SETTING}`, (route) => route.fulfill({ json: { url: index?.url ?? null } })))

/** A release of a package whose `greet("Ada")` returns "Hello, Ada! (VERSION)". It needs a second package for that. */
export const greeter = (version: string) =>
  wheel(
    'greeter',
    version,
    `from marks import MARK\n\ndef greet(name: str) -> str:\n    return f"Hello, {name}{MARK} (${version})"\n`,
    ['marks>=1'],
  )

/** `test` with the fixture `index`: a mock index that has greeter 1.0, and that the site uses in `context`. */
export const test = base.extend<{ index: MockIndex }>({
  index: async ({ context }, provide) => {
    const index = await startIndex([greeter('1.0'), wheel('marks', '1.2', 'MARK = "!"\n')])
    await useIndex(context, index)
    await provide(index)
    await index.close()
  },
})
