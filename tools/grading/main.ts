import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { parseArgs } from 'node:util'
import { loadLesson } from '../../src/course/lesson/load.ts'
import { createProcessRuntime } from '../../src/node/sandbox/index.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { setup } from '../setup.ts'
import { checkAsInPage, disagreement, filesInPage } from './as-in-page.ts'
import { makeClass } from './class.ts'
import { misgraded, type Written } from './misgraded.ts'
import { withProvedFailures } from './proved-failures.ts'
import { BUNDLE, gradeClass } from './run.ts'
import { writeClass } from './write.ts'

/**
 * Grades an invented class, and reports whether anybody was lost or misgraded. Then grades the class again, gets killed
 * `--kills` times, and compares the output. It also checks the first `--page` submissions as the page does.
 */
const { values } = parseArgs({
  options: {
    count: { type: 'string', default: '200' },
    seed: { type: 'string', default: '1' },
    kills: { type: 'string', default: '10' },
    page: { type: 'string', default: '0' },
    lesson: { type: 'string', multiple: true, default: ['04-resilience/01-timeouts'] },
  },
})
await setup()
const [count, kills] = [Number(values.count), Number(values.kills)]
const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'faultline-class-'))
const at = (name: string): string => path.join(folder, name)
const say = (text: string): void => {
  process.stdout.write(`${text}\n`)
}

const lessons = await Promise.all(values.lesson.map((id) => loadLesson(path.join(ROOT, 'lessons', id))))
const handedIn = withProvedFailures(makeClass(lessons, count, Number(values.seed)))
writeClass(at('class'), handedIn)
say(`${count} submissions in ${at('class')}`)

const { seconds, peakMb, stderr, code } = await gradeClass(at('class'), at('whole'), { program: BUNDLE })
if (!fs.existsSync(at('whole/results.json'))) throw new Error(`it ended with ${code}:\n${stderr.slice(-4000)}`)
say(
  `${((count / seconds) * 60).toFixed(0)} a minute (${seconds.toFixed(0)} s), at most ${peakMb.toFixed(0)} MB, load ${os.loadavg()[0]!.toFixed(1)}`,
)
const written = JSON.parse(fs.readFileSync(at('whole/results.json'), 'utf8')) as Written
const wrong = misgraded(handedIn, written)
say(wrong.length === 0 ? 'none lost, none misgraded' : wrong.join('\n'))

let differ: string[] = []
if (kills > 0) {
  for (let i = 0; i < kills; i++)
    await gradeClass(at('class'), at('killed'), { program: BUNDLE, killAfter: Math.ceil(count / (kills + 1)) })
  await gradeClass(at('class'), at('killed'), { program: BUNDLE })
  const files = (fs.readdirSync(at('whole'), { recursive: true }) as string[]).filter(
    (name) => !name.startsWith('graded') && fs.statSync(at(`whole/${name}`)).isFile(),
  )
  differ = files.filter(
    (name) =>
      !fs.existsSync(at(`killed/${name}`)) ||
      !fs.readFileSync(at(`whole/${name}`)).equals(fs.readFileSync(at(`killed/${name}`))),
  )
  say(
    differ.length === 0
      ? `killed ${kills} times: the same ${files.length} files`
      : `killed ${kills} times, these differ: ${differ.join(', ')}`,
  )
}
const runtime = createProcessRuntime()
const asked = handedIn.filter((one) => filesInPage(one) !== null).slice(0, Number(values.page))
const disagreements: string[] = []
for (const one of asked) {
  const { lesson } = lessons.find((loaded) => loaded.lesson.id === one.lesson)!
  const standing = written.results.find(({ learner, lesson: id }) => learner === one.learner && id === one.lesson)!
  const found = disagreement(lesson, await checkAsInPage(lesson, filesInPage(one)!, runtime), standing.best!.grade)
  if (found !== null) disagreements.push(`${one.learner} (${one.kind}): ${found}`)
}
runtime.dispose()
if (asked.length > 0)
  say(disagreements.length === 0 ? `the page says the same of ${asked.length}` : disagreements.join('\n'))

if (wrong.length + differ.length + disagreements.length > 0) process.exitCode = 1
else fs.rmSync(folder, { recursive: true })
