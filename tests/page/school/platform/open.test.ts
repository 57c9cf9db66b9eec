import { afterEach, describe, expect, it, vi } from 'vitest'
import { openPlatform as open } from '../../../../src/page/school/platform/adapters/open.ts'
import { startDirectSession } from '../../../../src/page/school/platform/adapters/direct-session.ts'

const openPlatform = (kind: string, course: string) => open(() => startDirectSession(kind), course)

afterEach(() => {
  vi.unstubAllGlobals()
})

/** A page in a window, with the API that a platform provides. */
function page(search: string, API?: object) {
  const listeners = new Map<string, (event: object) => void>()
  const location = { search, reload: vi.fn() }
  const window = {
    API,
    opener: null,
    addEventListener: (name: string, listener: (event: object) => void) => listeners.set(name, listener),
  }
  Object.assign(window, { parent: window, top: window })
  vi.stubGlobal('window', window)
  vi.stubGlobal('location', location)
  return { location, happens: (name: string, event = {}) => listeners.get(name)!(event) }
}

const scorm = (learner: string) => {
  const calls: string[] = []
  const does = (name: string) => () => {
    calls.push(name)
    return 'true'
  }
  return {
    calls,
    LMSInitialize: does('initialize'),
    LMSFinish: does('finish'),
    LMSCommit: does('commit'),
    LMSSetValue: () => 'true',
    LMSGetValue: (name: string) => (name === 'cmi.core.student_id' ? learner : ''),
  }
}

describe('[K9] [K12] the work of a learner', () => {
  it('is kept apart from that of others in the same browser, and in other courses of the platform', () => {
    const owners = [
      ['jane', 'course-a'],
      ['john', 'course-a'],
      ['jane', 'course-b'],
    ].map(([learner, course]) => {
      page('?lesson=01-a/01-b', scorm(learner!))
      return openPlatform('scorm', course!).learner
    })
    expect(new Set(owners).size).toBe(3)
    const launch = (registration: string) =>
      `?${new URLSearchParams({ endpoint: 'https://a.example/', fetch: 'https://a.example/', actor: '{}', registration, activityId: 'x' })}`
    page(launch('1'))
    expect(openPlatform('cmi5', 'course-a').learner).toBe('course-a 1')
  })

  it('ends for the platform with the page; one that the browser brings back begins anew', () => {
    const api = scorm('jane')
    const { location, happens } = page('?lesson=01-a/01-b', api)
    openPlatform('scorm', 'course-a')
    happens('pageshow', { persisted: false })
    happens('pagehide')
    expect([api.calls, location.reload.mock.calls.length]).toEqual([['initialize', 'finish'], 0])
    happens('pageshow', { persisted: true })
    expect(location.reload).toHaveBeenCalledOnce()
  })

  it.each([
    ['scorm', 'This page was opened outside the platform.'],
    ['cmi5', 'is missing its `endpoint`'],
  ])('goes on without a platform, and the learner reads why it hears nothing (%s)', (kind, why) => {
    page('?lesson=01-a/01-b')
    const { learner, store } = openPlatform(kind, 'course-a')
    expect([learner, store.getState().problem]).toEqual([
      '',
      { missing: 'connection', reason: expect.stringContaining(why), retry: null },
    ])
  })
})
