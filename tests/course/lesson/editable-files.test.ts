import { expect, it } from 'vitest'
import { getFileText, type Files } from '../../../src/contract/files.ts'
import { gradedFiles, gradedLab } from '../../../src/contract/learner-files.ts'
import { applyEdition } from '../../../src/course/editions/apply-edition.ts'
import { listEditionsOf1_1 } from '../../../src/course/editions/editions-of-1-1.ts'
import { editionOf } from '../../../src/course/lesson/archive/edition-of.ts'
import { readUntrusted } from '../../../src/course/lesson/untrusted/read-folder.ts'
import { readLab } from '../../../src/lab/read-lab.ts'
import { COMPOSE, lesson } from '../../cli/course.ts'

const OTHERS = {
  'start/compose.yaml': `${COMPOSE}  payments: {build: ./payments, command: uvicorn main:app --port 8002}\n`,
  'start/greeter/client.py': '',
  'start/greeter/given/stats.py': '',
  'start/greeter/requirements.txt': '',
  'start/payments/main.py': '',
}

function read(keys: string, files: Files = lesson(OTHERS)) {
  const text = getFileText(files, 'lesson.md')!.replace('points:', `${keys}\npoints:`)
  return readUntrusted(
    { id: 'own/hello', files: { ...files, 'lesson.md': text }, withheld: {} },
    { templates: {}, worlds: {}, lessons: [], part: { id: 'own', title: 'Own', order: 1 } },
  )
}

it.each([
  ['', ['greeter/client.py', 'greeter/given/stats.py']],
  ['editable: solution', undefined],
  ['editable: service', ['greeter/client.py', 'greeter/given/stats.py']],
  ['locked: [greeter/given/]', ['greeter/client.py']],
  ['editable: service\nlocked: [greeter/client.py]', ['greeter/given/stats.py']],
])('[G80] a lesson with “%s” lets learners change %j too', async (keys, editable) => {
  const loaded = await read(keys)
  expect([loaded.problems, loaded.lesson.editable]).toEqual([[], editable])
})

it('[G80] a service in the root gains neither the lab’s files nor another service’s', async () => {
  const { 'lesson.md': text, 'checks/test_hello.py': checks } = lesson()
  const loaded = await read('', {
    'lesson.md': text!.replace('greeter/', ''),
    'checks/test_hello.py': checks!,
    'start/compose.yaml': OTHERS['start/compose.yaml'].replace('./greeter', '.'),
    'start/.env': '',
    'start/main.py': '',
    'start/app/client.py': '',
    'start/payments/main.py': '',
    'solution/main.py': 'solved = True',
  })
  expect(loaded.lesson.editable).toEqual(['app/client.py'])
})

it('[G80] services that mount their code are told apart by their volumes', async () => {
  const service = (name: string) =>
    `  ${name}: {image: python:3.14, command: python /app/main.py, volumes: [./${name}:/app]}\n`
  const compose = `services:\n${service('greeter')}${service('payments')}`
  const loaded = await read('', lesson({ ...OTHERS, 'start/compose.yaml': compose }))
  expect(loaded.lesson.editable).toEqual(['greeter/client.py', 'greeter/given/stats.py'])
})

it.each([
  ['locked: [greeter/clint.py]', /does not get Did you mean greeter.client.py/],
  ['locked: [greeter/main.py]', /the solution changes/],
  ['editable: solution\nlocked: [greeter/client.py]', /already locked/],
])('[G80] “%s” is refused', async (keys, why) => {
  expect((await read(keys)).fatal.map(({ message, help }) => `${message} ${help}`)).toEqual([
    expect.stringMatching(why),
  ])
})

it('[G80] [G81] grades edits in the service, and takes locked and missing files from the lesson', async () => {
  const { lesson: open } = await read('locked: [greeter/given]')
  const own = { ...open.start, 'greeter/client.py': 'mine' }
  expect(gradedFiles(open, { ...own, 'greeter/given/stats.py': 'faked', 'payments/main.py': 'easier' })).toEqual({
    files: own,
    putBack: ['greeter/given/stats.py', 'payments/main.py'],
  })
  expect(gradedFiles(open, { 'greeter/main.py': 'mine' }).files).toEqual({ ...open.start, 'greeter/main.py': 'mine' })
})

it.each([
  ['greeter/client.py', 'greeter/client/__init__.py', false],
  ['greeter/client.py', 'greeter/client.pyc', false],
  ['greeter/client.py', 'greeter/__pycache__/client.cpython-314.pyc', false],
  ['greeter/client.py', 'greeter/client_v2.py', true],
  ['greeter/client.py', 'greeter/mine/client.py', true],
  ['greeter/client.py', 'greeter/__init__.py', true],
  ['greeter/given', 'greeter/given/more.json', false],
  ['greeter/given/stats.py', 'greeter/given.py', false],
  ['greeter/given/stats.py', 'greeter/given/more.py', true],
])('[G85] with %s locked, a new %s counts: %s', async (locked, path, counts) => {
  const { lesson: open } = await read(`locked: [${locked}]`)
  expect(gradedFiles(open, { ...open.start, [path]: 'mine' }).putBack).toEqual(counts ? [] : [path])
})

it('[G85] a locked Dockerfile keeps the way in which its service is started', async () => {
  const files = lesson({ ...OTHERS, 'start/greeter/Dockerfile': 'FROM python:3.14\nCOPY . .\n' })
  const startedAs = async (keys: string) => {
    const { lesson: open, lab } = await read(keys, files)
    const compose = getFileText(open.start, 'compose.yaml')!.replace('main:app', 'easier:app')
    return gradedLab(open, lab!, readLab({ ...open.start, 'compose.yaml': compose }).lab).services[0]!.command
  }
  expect(await startedAs('locked: [greeter/client.py]')).toContain('easier:app')
  expect(await startedAs('locked: [greeter/Dockerfile]')).toContain('main:app')
})

it('[G81] earlier work keeps the files that counted in its edition, whatever is locked or open today', async () => {
  const [before, today] = [(await read('editable: solution')).lesson, (await read('locked: [greeter/given]')).lesson]
  const files = { ...today.start, 'greeter/client.py': 'mine', 'greeter/given/more.py': 'mine' }
  expect(gradedFiles(today, files).putBack).toEqual(['greeter/given/more.py'])
  expect(gradedFiles(applyEdition(today, editionOf(before)), files).putBack).toEqual(['greeter/client.py'])
  expect(gradedFiles(applyEdition(before, editionOf(today)), files).putBack).toEqual(['greeter/given/more.py'])
  expect(listEditionsOf1_1(today).map((one) => gradedFiles(one, files).putBack)).toEqual([[], ['greeter/client.py']])
})

it.each([
  ['ENV LIMIT=3\r\nRUN pip install \\\r\n  .', []],
  ['RUN pip install . tenacity', ['greeter/Dockerfile']],
])('[G80] a Dockerfile with %j counts only if it installs what the lesson does', async (lines, putBack) => {
  const dockerfile = (more: string) => `FROM python:3.14\nCOPY . .\n${more}\n`
  const { lesson: open } = await read('', lesson({ 'start/greeter/Dockerfile': dockerfile('RUN pip install .') }))
  expect(gradedFiles(open, { ...open.start, 'greeter/Dockerfile': dockerfile(lines) }).putBack).toEqual(putBack)
})
