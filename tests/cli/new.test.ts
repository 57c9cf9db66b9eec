import { cpSync, mkdirSync, readFileSync, writeFileSync, readdirSync } from 'node:fs'
import path from 'node:path'
import { afterEach, expect, it } from 'vitest'
import { listRepositoryFiles } from '../../src/cli/new/repository.ts'
import { faultline, folder } from './faultline.ts'

let made: ReturnType<typeof folder>[] = []
afterEach(() => {
  for (const one of made) one.remove()
  made = []
})
const empty = (): string => {
  const one = folder({})
  made.push(one)
  return one.dir
}

it('[G7] a new course can be checked at once, and so can all that is added to it', { timeout: 180_000 }, async () => {
  const dir = empty()
  const course = path.join(dir, 'mine')
  // A repository in which the package has been installed.
  mkdirSync(course)
  writeFileSync(path.join(course, 'package.json'), '{}')
  expect(await faultline(course, 'new', 'course', '.', 'REST: "the basics"')).toMatchObject({ code: 0, stderr: '' })
  expect((await faultline(course, 'new', 'part', 'Résilience')).stdout).toContain('lessons/02-resilience\n')
  expect((await faultline(course, 'new', 'lesson', '01-rest-the-basics', 'Say no: 404 & co.')).stdout).toContain(
    'lessons/01-rest-the-basics/02-say-no-404-co\n',
  )
  const lesson = 'lessons/01-rest-the-basics/02-say-no-404-co'
  expect((await faultline(course, 'new', 'mutant', lesson, 'Returns 500')).stdout).toContain(
    `${lesson}/mutants/returns-500\n`,
  )

  const mutant = path.join(course, lesson, 'mutants/returns-500')
  writeFileSync(
    path.join(mutant, 'orders/main.py'),
    readFileSync(path.join(mutant, 'orders/main.py'), 'utf8').replace('return {"hello": "world"}', 'raise ValueError'),
  )
  // An author may also make a mutant's folder by hand.
  const byHand = path.join(course, lesson, 'mutants/by-hand')
  cpSync(path.join(mutant, 'orders'), path.join(byHand, 'orders'), { recursive: true })
  const checked = await faultline(course, 'check', '--fix', '--to-diffs', '--jobs', '1')
  expect(checked, checked.stdout).toMatchObject({ code: 0, stderr: '' })
  expect(checked.stdout).toContain('2 lessons, 12 variants')
  expect(readdirSync(byHand).sort()).toEqual(['mutant.diff', 'mutant.yaml'])
  expect(readdirSync(mutant).sort()).toEqual(['mutant.diff', 'mutant.yaml'])
  expect(readFileSync(path.join(mutant, 'mutant.diff'), 'utf8')).toContain(
    '-    return {"hello": "world"}\n+    raise ValueError\n',
  )
  expect(readFileSync(path.join(mutant, 'mutant.yaml'), 'utf8')).toBe(
    'fails: [test_says_hello]\nhint: \'The body must be {"hello": "world"}.\'\n',
  )
})

it('[G7] a new course is a repository, and keeps the files that its folder has', async () => {
  const dir = empty()
  writeFileSync(path.join(dir, 'AGENTS.md'), 'Mine.')
  await faultline(dir, 'new', 'course', '.', 'REST')
  const read = (name: string) => readFileSync(path.join(dir, name), 'utf8')
  expect(read('AGENTS.md')).toBe('Mine.')
  expect(read('.github/workflows/check.yml')).toContain('run: npm run check')
  const { scripts, devDependencies } = JSON.parse(read('package.json'))
  expect(scripts.check).toBe('faultline check')
  expect(readdirSync(path.resolve(dir, devDependencies.faultline.replace(/^file:/, '')))).toContain('sandbox-templates')
  expect(read('lessons/01-rest/01-hello/lesson.md')).not.toMatch(/Say (in one sentence|what)/)
})

it.each([
  ['git+https://git.example/faultline.git#v2', 'git+https://git.example/faultline.git#v2'],
  ['git+https://me:s3cret@git.example/faultline.git', 'git+https://git.example/faultline.git'],
  ['https://files.example/faultline.tgz?token=s3cret', 'https://files.example/faultline.tgz'],
  ['git+ssh://git@git.example/faultline.git', 'git+ssh://git@git.example/faultline.git'],
  ['file:packages/faultline-1.2.0.tgz', 'file:../packages/faultline-1.2.0.tgz'],
])('[G7] a course depends on the Faultline that was installed from %s', (installed, written) => {
  const dir = empty()
  writeFileSync(path.join(dir, 'package.json'), JSON.stringify({ dependencies: { faultline: installed } }))
  const files = listRepositoryFiles(path.join(dir, 'course'), path.join(dir, 'node_modules', 'faultline'))
  expect(JSON.parse(String(files['package.json'])).devDependencies).toEqual({ faultline: written })
})

it('[G7] a lesson can start from a template, or where another ends', { timeout: 180_000 }, async () => {
  const dir = empty()
  const run = (...args: string[]) => faultline(dir, ...args)
  const read = (name: string) => readFileSync(path.join(dir, 'lessons/01-rest', name), 'utf8')
  await run('new', 'course', '.', 'REST')
  const locking = read('01-hello/lesson.md').replace('\nopen:', '\nlocked: [orders/Dockerfile]\nopen:')
  writeFileSync(path.join(dir, 'lessons/01-rest/01-hello/lesson.md'), locking)
  expect(await run('new', 'lesson', '01-rest', 'Again', '--from', 'hello')).toMatchObject({ code: 0, stderr: '' })
  expect(read('02-again/start/orders/main.py')).toBe(read('01-hello/solution/orders/main.py'))
  expect(readdirSync(path.join(dir, 'lessons/01-rest/02-again/start'))).toEqual(['orders'])
  expect(read('02-again/lesson.md')).toContain('url: http://orders:8001/hello')
  expect(read('02-again/lesson.md')).toContain('locked:\n  - orders/Dockerfile')

  expect(await run('new', 'lesson', '01-rest', 'Pay', '--template', 'fastapi-pair')).toMatchObject({ code: 0 })
  expect(read('03-pay/lesson.md')).toContain('template: "fastapi-pair"')
  const checked = await run('check', '--solution', '--jobs', '1')
  expect(checked, checked.stdout).toMatchObject({ code: 0, stdout: expect.stringContaining('3 lessons') })

  const refused = await run('new', 'lesson', '01-rest', 'Other', '--template', 'flask')
  expect(refused).toMatchObject({ code: 2, stderr: expect.stringContaining('`fastapi-kafka`') })
  expect(readdirSync(path.join(dir, 'lessons/01-rest'))).not.toContain('04-other')
})

it('[G7] a lesson from another keeps its settings, and says which variant it has copied', async () => {
  const dir = empty()
  const text = (name: string) => path.join(dir, 'lessons/01-rest', name, 'lesson.md')
  const settings = 'editable: solution\nmachinesDiffer: false\nruntime: webcontainer\n'
  await faultline(dir, 'new', 'course', '.', 'REST')
  const first = readFileSync(text('01-hello'), 'utf8').replace(/^seeds: .*/m, 'seeds: [4, 5]')
  writeFileSync(text('01-hello'), first.replace('\nopen:', `\n${settings}draw: {item: [teapot, kettle]}\nopen:`))
  expect(await faultline(dir, 'new', 'lesson', '01-rest', 'Again', '--from', 'hello')).toMatchObject({
    code: 0,
    stderr: expect.stringContaining('hello has variants, and only its first is copied: item teapot.'),
  })
  for (const kept of [settings, 'seeds: [4, 5]\n']) expect(readFileSync(text('02-again'), 'utf8')).toContain(kept)
})

it('[G7] what cannot be begun is told with the way out', async () => {
  const dir = empty()
  const first = await faultline(dir, 'new', 'lesson', '04-resilience', 'Retries')
  expect(first).toMatchObject({ code: 2, stdout: '' })
  expect(first.stderr).toContain(
    '04-resilience is not a part of a course: it has no module.yaml. Create one: npx faultline new part "Title"',
  )
  await faultline(dir, 'new', 'part', 'Resilience')
  expect((await faultline(dir, 'new', 'lesson', '4-resilience', 'Retries')).stderr).toContain(
    'The parts here: 01-resilience',
  )
  expect((await faultline(dir, 'new', 'lesson', '01-resilience', '?!')).stderr).toContain(
    'needs at least one letter or digit',
  )
  expect((await faultline(dir, 'new', 'course', '.', 'Mine')).stderr).toContain('. already has a lessons/ folder')
})

it('[D70] titles without the letters a to z get folders of their own', async () => {
  const dir = empty()
  const made = async (...args: string[]) => (await faultline(dir, 'new', ...args)).stdout.split('\n')[0]
  expect(await made('course', '.', 'Основы микросервисов')).toBe('lessons/01-part/01-hello')
  expect(await made('part', '重试')).toBe('lessons/02-part')
  expect(await made('lesson', '01-part', 'Ошибки')).toBe('lessons/01-part/02-lesson')
  expect(await made('mutant', 'hello', 'Без ответа')).toBe('lessons/01-part/01-hello/mutants/без-ответа')
  expect(await made('mutant', 'hello', 'Не тот')).toBe('lessons/01-part/01-hello/mutants/не-тот')
})

it('[D77] a build refuses the placeholders of a course and of its lessons, and a check names them', async () => {
  const dir = empty()
  await faultline(dir, 'new', 'course', '.', 'REST')
  await faultline(dir, 'new', 'lesson', '01-rest', 'Next')
  const refused = async () => {
    const { code, stderr } = await faultline(dir, 'build', '--local')
    expect(code).not.toBe(0)
    return stderr.match(/\S+:\d+(?=:.* is a placeholder)/g)
  }
  const inLesson = [3, 5].map((line) => `lessons/01-rest/02-next/lesson.md:${line}`)
  expect(await refused()).toEqual(inLesson)
  const settings = path.join(dir, 'lessons/course.yaml')
  writeFileSync(settings, readFileSync(settings, 'utf8').replace('# summary', 'summary'))
  expect(await refused()).toEqual(['lessons/course.yaml:2', ...inLesson])
  expect(await faultline(dir, 'check', 'next', '--quick', '--jobs', '1')).toMatchObject({
    code: 0,
    stdout: expect.stringContaining(
      `still missing: your own words in place of “Say in one sentence what the learner builds.” (${inLesson[0]})`,
    ),
  })
})
