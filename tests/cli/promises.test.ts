import { afterEach, expect, it, vi } from 'vitest'
import { course, lesson, project } from './course.ts'
import { faultline, folder } from './faultline.ts'

vi.setConfig({ testTimeout: 180_000 })

let made: ReturnType<typeof folder> | null = null
afterEach(() => made?.remove())

const LESSON = 'lessons/01-part/01-hello'
const promiseFor = (route: string): string => `import pytest

@pytest.mark.promise
def is_instant(history):
    """A greeting takes no time"""
    history.assert_within(0, "${route}")
`

it('[G50] names the promise that has failed a check', async () => {
  made = folder(project({ 'checks/test_promises.py': promiseFor('GET /hello') }))
  const { stdout } = await faultline(made.dir, 'test', '.')
  expect(stdout).toContain('Broken promise: A greeting takes no time')
})

it('[G51] tells an author where traffic and promises test nothing', async () => {
  const traffic = `
def test_promises(traffic):
    traffic.route("GET", "http://greeter:8001/helo")
    traffic.run()
`
  made = folder(course(lesson({ 'checks/test_promises.py': promiseFor('GET /hallo') + traffic })))
  const { stdout } = await faultline(made.dir, 'check', LESSON, '--solution')
  expect(stdout).toContain('GET http://greeter:8001/helo got 404 {"detail":"Not Found"} without any fault')
  expect(stdout).toContain('a promise looks for GET /hallo, but the traffic has none')
  expect(stdout).toContain('the traffic never sends greeter GET /hello')
})

it('[G6] does not ignore harmless mutants in a file with the other ending', async () => {
  made = folder(course(lesson({ 'mutants/harmless.yml': 'harmless: []\n' })))
  const { stderr } = await faultline(made.dir, 'mutate', LESSON)
  expect(stderr).toContain('Rename it to mutants/harmless.yaml')
})
