import { describe, expect, it } from 'vitest'
import { findApi } from '../../../../src/page/school/platform/adapters/scorm-api.ts'

describe('[K9] a SCORM 1.2 platform', () => {
  type Fake = { parent: Fake; top: Fake; opener: Fake | null; API?: unknown }
  const windowIn = (parent: Fake | null, more: object = {}): Fake => {
    const own = { opener: null, ...more } as Fake
    own.parent = parent ?? own
    own.top = parent?.top ?? own
    return own
  }
  const found = (own: Fake): unknown => findApi(own as unknown as Window)
  const API = {}
  const foreign = Object.defineProperty({}, 'API', {
    get() {
      throw new DOMException('', 'SecurityError')
    },
  })

  it('is found above the page, also behind a frame of another site, or where the window was opened', () => {
    const platform = windowIn(null, { API })
    expect(found(windowIn(windowIn(platform)))).toBe(API)
    expect(found(windowIn(Object.assign(foreign, { parent: platform, top: platform, opener: null }) as Fake))).toBe(API)
    expect(found(windowIn(null, { opener: windowIn(platform) }))).toBe(API)
    expect(found(windowIn(windowIn(null, { opener: platform })))).toBe(API)
    expect(found(windowIn(windowIn(null)))).toBeNull()
  })
})
