import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { Router } from 'wouter'
import { AppStoresProvider, type AppStores } from '../../../src/page/stores/index.ts'
import { PuzzleInvitation } from '../../../src/page/ui/puzzles/PuzzleInvitation.tsx'

const render = (stores: object): string =>
  renderToStaticMarkup(
    <AppStoresProvider stores={stores as AppStores}>
      <Router ssrPath="/">
        <PuzzleInvitation />
      </Router>
    </AppStoresProvider>,
  )

it("[RV9] the invitation names the course's featured puzzle, and is absent without any", () => {
  const html = render({ puzzles: { count: 3, id: 'twice', goal: 'Make it charge twice.' } })
  expect(html).toMatch(/passes its tests\. Make it charge twice\..*"\/puzzles\/twice".*"\/puzzles".*All 3 puzzles/)
  expect(render({})).toBe('')
})
