import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { Router } from 'wouter'
import { AppStoresProvider } from '../../../src/page/shared/hooks.tsx'
import type { PageStores } from '../../../src/page/shell/stores/stores.ts'
import { PuzzleInvitation } from '../../../src/page/home/PuzzleInvitation.tsx'

const render = (stores: object): string =>
  renderToStaticMarkup(
    <AppStoresProvider stores={stores as PageStores}>
      <Router ssrPath="/">
        <PuzzleInvitation />
      </Router>
    </AppStoresProvider>,
  )

it("[RV9] the invitation names the course's featured puzzle, and is absent without any", () => {
  const html = render({ puzzles: { count: 3, id: 'twice', goal: 'Make it charge twice.', countSolved: () => 0 } })
  expect(html).toMatch(/passes its tests\. Make it charge twice\..*"\/puzzles\/twice".*"\/puzzles".*All 3 puzzles/)
  expect(render({})).toBe('')
})

it('[RV9] whoever has solved a puzzle is offered another', () => {
  const html = render({ puzzles: { count: 3, id: 'twice', goal: 'Make it charge twice.', countSolved: () => 1 } })
  expect(html).toMatch(/solved 1 of 3.*"\/puzzles".*Try another/)
  expect(html).not.toContain('twice')
})
