import { expect, it } from 'vitest'
import { readLocks, toggleLock } from '../../../src/page/authoring/stores/counted-files.ts'
import { lesson } from '../../cli/course.ts'

const LOCKABLE = ['app/client.py', 'app/data/a.json', 'app/data/b.json']

it.each([
  ['', 'app/client.py', ['app/client.py']],
  ['locked: [app/data]', 'app/client.py', ['app/data', 'app/client.py']],
  ['locked: [app/data]', 'app/data/a.json', ['app/data/b.json']],
  ['locked: [app/client.py]', 'app/client.py', []],
  ['editable: solution', 'app/client.py', ['app/data/a.json', 'app/data/b.json']],
])('[AU20] in a lesson with “%s”, a click on %s leaves %j locked', (keys, path, locked) => {
  const text = lesson()['lesson.md']!.replace('points:', `${keys}\npoints:`)
  expect(readLocks(toggleLock(text, LOCKABLE, path), LOCKABLE)).toEqual(locked)
})
