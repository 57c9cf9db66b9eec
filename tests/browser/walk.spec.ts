import { getErrorMessage } from '../../src/lib/error-message.ts'
import { LESSONS } from '../../tools/testing/course.ts'
import { DESKTOP, holdSandbox, LAPTOP } from './page.ts'
import { test } from './test.ts'
import { auditSizes } from './walk/audit-sizes.ts'
import { play } from './walk/play.ts'
import { rememberLayout } from './walk/stores.ts'
import { Witness } from './walk/witness.ts'

test.use({ viewport: DESKTOP, actionTimeout: 30_000, contextOptions: { reducedMotion: 'reduce' } })
test.describe.configure({ timeout: 600_000 })

for (const id of LESSONS) {
  test(`[U17] [U44] ${id} is seen whole and accessible, and what its links promise is in view`, async ({ page }) => {
    const releaseSandbox = await holdSandbox(page)
    await page.goto(`./#/lesson/${id}`)
    await page.getByRole('group', { name: 'Lab' }).waitFor()

    const restoreLayout = await rememberLayout(page)
    await test.step('at three sizes, in both themes', () => auditSizes(page))
    await restoreLayout()
    await page.setViewportSize(LAPTOP)
    await page.getByRole('group', { name: 'Layout' }).waitFor()
    releaseSandbox()

    const witness = new Witness(page, id)
    await play(page, id, witness).catch((error: unknown) => witness.reports(`cannot go on: ${getErrorMessage(error)}`))
    if (witness.failures.length > 0) throw new Error(witness.failures.join('\n'))
  })
}
