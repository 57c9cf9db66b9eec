import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { lazyPanel } from '../../../src/page/panels/parts/lazy-panel.tsx'

it('[U14] a panel whose code was fetched ahead is shown at once, without a stand-in', async () => {
  const code = Promise.resolve(() => <p>Requests</p>)
  const { Panel, preload } = lazyPanel('The traces', () => code)
  preload()
  await code
  expect(renderToStaticMarkup(<Panel />)).toBe('<p>Requests</p>')
})
