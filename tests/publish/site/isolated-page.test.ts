import { expect, it } from 'vitest'
import { isolatedPage, webContainerTags } from '../../../src/publish/site/isolated-page.ts'

const PAGE = '<head><meta content="frame-src about:"></head><body></body>'

it('a site gets its account for WebContainers from the build, so that nobody has to edit a built file', () => {
  const tags = webContainerTags({ FAULTLINE_WEBCONTAINER_API_KEY: 'wc_$&"', FAULTLINE_WEBCONTAINER_CLIENT_ID: 'id' })
  expect(isolatedPage(PAGE, tags)).toMatch(
    /<meta name="webcontainer-api-key" content="wc_\$&(amp|#38);&(quot|#34);"><meta name="webcontainer-client-id" content="id"><\/head>/,
  )
  expect(isolatedPage(PAGE, webContainerTags({}))).not.toContain('<meta name')
})
