import { randomUUID } from 'node:crypto'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { launcherPage, platformOrigin, siteAddress } from '../../../../src/publish/lms/launcher.ts'
import { Cmi5Session } from '../../../../src/page/school/platform/adapters/cmi5.ts'
import { remoteSession } from '../../../../src/page/school/platform/adapters/hosted/remote-session.ts'
import { SessionServer } from '../../../../src/page/school/platform/adapters/hosted/session-server.ts'
import type { Session } from '../../../../src/page/school/platform/adapters/session.ts'
import { FakeLrs, verbOf } from './fake-lrs.ts'
import { APP, freshBrowser, idle, LESSONS, STARTER } from './learner.ts'
import { moodleGrade } from './moodle.ts'
import { Player } from './player.ts'

const PLATFORM = 'https://moodle.example'

/** A launcher on a platform. `frame` loads the site in it. */
function launcher(open: () => Session, origin = PLATFORM) {
  const visited: string[] = []
  const server = new SessionServer(open, (address) => visited.push(address))
  function frame(source?: object): Promise<Session> {
    let listener = (_event: object): void => {}
    const parent = {
      // Spelled out, because packages that are already on platforms depend on these words.
      postMessage(data: string) {
        expect(data).toBe('faultline: hello 1')
        const { port1, port2 } = new MessageChannel()
        onTestFinished(() => port1.close())
        server.serve(port1)
        listener({ source: source ?? parent, origin, data: 'faultline: welcome 1', ports: [port2] })
      },
    }
    const own = { parent, addEventListener: (_: string, given: typeof listener) => (listener = given) }
    return remoteSession(own as unknown as Window, ['https://canvas.example', PLATFORM])
  }
  return { server, visited, frame }
}

describe('[K15] a hosted site behind a launcher', () => {
  it('reports to SCORM, and an edit just before the tab closes resumes in another browser', async () => {
    const player = new Player()
    const { server, frame } = launcher(() => player.launch())
    const home = await freshBrowser().open(await frame())
    await home.earn(LESSONS[0])
    await expect.poll(() => moodleGrade([player.track])).toBe(12.5)
    await home.edit(LESSONS[1], `${STARTER}last = 1\n`)
    await idle()
    // Nothing more arrives from the frame.
    server.end()
    expect(player.track['cmi.core.lesson_status']).toBe('incomplete')
    const school = await freshBrowser().open(await launcher(() => player.launch()).frame())
    expect((await school.files(LESSONS[1]))[APP]).toContain('last = 1')
  })

  it('passes on why a result did not arrive, and keeps the session when the site reloads', async () => {
    const player = new Player()
    const open = vi.fn(() => player.launch())
    const { frame } = launcher(open)
    const first = await frame()
    await first.begin()
    expect(first.room(50_000)).toBe(60_000)
    await first.save('saved')
    first.end()
    const second = await frame()
    expect([await second.load(), open.mock.calls.length]).toEqual(['saved', 1])
    player.network = 'down'
    await expect(second.report({ score: 1, isComplete: true })).rejects.toMatchObject({
      message: expect.stringContaining('cannot be reached'),
      canRetry: true,
    })
    await expect(second.report({ score: 7, isComplete: true })).rejects.toThrow('not a result')
  })

  it('reports to cmi5, and leaves only to the address that the platform gave', async () => {
    const lrs = new FakeLrs()
    lrs.data['returnURL'] = 'https://lms.example/course'
    const visit = { read: () => null, write() {} }
    const { server, frame, visited } = launcher(
      () => new Cmi5Session(lrs.launch(), { fetch: lrs.fetch, visit, now: () => 0, newUuid: randomUUID }),
    )
    const session = await frame()
    await session.begin()
    await session.report({ score: 1, isComplete: true })
    session.leave!()
    session.stage!('unsaved')
    await session.load()
    server.end()
    await idle()
    expect(lrs.statements.map(verbOf)).toEqual(['initialized', 'passed', 'completed', 'terminated'])
    expect([lrs.refused, visited, [...lrs.documents.values()]]).toEqual([
      [],
      ['https://lms.example/course'],
      ['{"resumeData":"unsaved"}'],
    ])
  })

  it('starts no session for a platform that it does not know, and says how to allow it', async () => {
    const open = vi.fn(() => new Player().launch())
    const { server, frame } = launcher(open, `${PLATFORM}.example`)
    await expect(frame()).rejects.toThrow(`--allow-platform ${PLATFORM}.example`)
    server.end()
    expect(open).not.toHaveBeenCalled()
  })

  it('ignores a welcome from any window but its parent', async () => {
    vi.useFakeTimers({ toFake: ['setTimeout'] })
    onTestFinished(() => void vi.useRealTimers())
    const refused = expect(launcher(() => new Player().launch()).frame({})).rejects.toThrow('opened outside')
    await vi.runAllTimersAsync()
    await refused
  })
})

describe('[K15] the addresses that build is given', () => {
  it.each(['', '/', '/index.html', '/platform.html?x=1', '/#/lesson/a/b', '/ '])('name the site with %j', (end) => {
    expect(siteAddress(`https://School.example:443/course${end}`)).toBe('https://school.example/course/')
  })

  it('name a platform by any of its pages', () => {
    expect(platformOrigin('https://moodle.example:8443/course/view.php?id=4')).toBe('https://moodle.example:8443')
  })

  it.each(['moodle.example', 'http://moodle.example', 'https://*.moodle.example'])('must not be %s', (given) => {
    for (const read of [platformOrigin, siteAddress])
      expect(() => read(given)).toThrow('such as https://moodle.example')
  })

  it('stay text in the launcher', () => {
    const page = launcherPage('</title><b>"', { kind: 'scorm', site: 'https://a.example/</script>/' })
    expect([page.includes('<b>'), page.match(/<\/script>/g)!.length]).toEqual([false, 2])
  })
})
