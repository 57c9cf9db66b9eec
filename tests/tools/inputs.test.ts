import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { doubtsAbout } from '../../tools/testing/doubts.ts'
import { wordsIn } from '../../tools/testing/inputs/on-demand.ts'
import { Inputs } from '../../tools/testing/inputs/inputs.ts'
import { jobOf, project } from './test-project.ts'

const [FIRST, SECOND] = ['91-part/01-first', '91-part/02-second']
const empty = (...names: string[]): Record<string, string> => Object.fromEntries(names.map((name) => [name, '']))
const ofLesson = (lesson: string) => jobOf(lesson.slice(11), { file: 'tests/each/it.test.ts', lesson })

const JOBS = [
  ...['pure', 'program', 'fixture', 'command', 'manual', 'named', 'course'].map((name) => jobOf(name)),
  ...[FIRST, SECOND].map(ofLesson),
  jobOf('page', { runner: 'browser', file: 'tests/browser/page.spec.ts' }),
  jobOf('school', { runner: 'browser', file: 'tests/browser/school.spec.ts' }),
]

/** The name of this project's root, kept apart so that this file does not seem to read what the samples read. */
const R = ['RO', 'OT'].join('')
const directive = (text: string): string => `// @${text}\n`

const FILES = {
  'tests/pure/it.test.ts': "import '../../src/a.ts'\n// It does not start 'program.ts'.\n",
  'src/a.ts': "import type { T } from './types.ts'\nawait import('./deep.ts')\n",
  'tests/program/it.test.ts':
    "import 'node:fs'\nstart(join(SOURCES, 'program.ts'))\nread('tests/fixture/expected.txt')\n",
  'tests/command/it.test.ts': "start('../../src/cli/program/all.ts', 'restore')\n",
  'src/cli/program/all.ts': ['check', 'backup', 'restore']
    .map(
      (name) =>
        `program.command('${name}').action(() => import('../commands/${name.replace('restore', 'backup')}.ts'))`,
    )
    .join('\n'),
  'tests/manual/it.test.ts': `read(join(${R}, 'docs', 'one.md'))\nwrite('README.md')\n${directive('reads notes/')}`,
  'tests/named/it.test.ts': `load(join(${R}, 'lessons', id))\nconst id = '${SECOND}'\n`,
  'tests/course/it.test.ts': `loadAll(join(${R}, 'lessons'))\nread(\`\${${R}}/docs\`)\n${directive('ignores docs/')}`,
  'tests/each/it.test.ts': `import '../../src/servers/table.ts'\nimport './walks.ts'\nlist(join(${R}, 'lessons'))\n`,
  'tests/each/walks.ts': `const WALKS = {\n  '${FIRST}': [],\n`,
  'src/servers/table.ts': "import './nginx/nginx.ts'\nimport './brokers/kafka/kafka.ts'\nimport './server.ts'\n",
  [`lessons/${FIRST}/lesson.md`]: 'template: pair\n',
  [`lessons/${SECOND}/lesson.md`]: `continues: ${FIRST}\n`,
  [`lessons/${SECOND}/mutants/one/compose.yaml`]: 'image: apache/kafka\n',
  'tests/browser/school.spec.ts': 'openSchool()\n',
  'src/page/app.ts': "import('./ui/school/Class.tsx')\n",
  ...empty('src/deep.ts', 'src/types.ts', 'src/program.ts', 'python/x.py', 'README.md', 'docs/one.md', 'docs/two.md'),
  ...empty('tests/fixture/it.test.ts', 'tests/fixture/expected.txt', 'tests/browser/page.spec.ts', 'notes/a.txt'),
  ...empty('tools/build.ts', 'tools/fixture-site.ts'),
  ...empty('src/cli/commands/check.ts', 'src/cli/commands/backup.ts', 'src/page/ui/school/Class.tsx'),
  ...empty('src/servers/nginx/nginx.ts', 'src/servers/brokers/kafka/kafka.ts', 'src/servers/server.ts'),
  ...empty('sandbox-templates/pair/compose.yaml', 'sandbox-templates/other/compose.yaml'),
}

it.each([
  ['src/deep.ts', ['pure']],
  ['src/types.ts', []],
  ['src/program.ts', ['program']],
  ['tests/fixture/expected.txt', ['fixture', 'program']],
  ['python/x.py', ['program']],
  ['python/new.py', ['program']],
  ['python/debug.log', []],
  ['src/cli/commands/backup.ts', ['command']],
  ['src/cli/commands/check.ts', []],
  ['docs/one.md', ['manual']],
  ['docs/two.md', []],
  ['README.md', []],
  ['notes/new.txt', ['manual']],
  [`lessons/${SECOND}/lesson.md`, ['course', 'named', 'second']],
  [`lessons/${FIRST}/checks/new.py`, ['course', 'first', 'named', 'second']],
  ['sandbox-templates/pair/compose.yaml', ['first', 'named', 'program', 'second']],
  ['sandbox-templates/other/compose.yaml', ['program']],
  ['src/servers/server.ts', ['first', 'second']],
  ['src/servers/brokers/kafka/kafka.ts', ['second']],
  ['src/servers/nginx/nginx.ts', []],
  ['src/page/app.ts', ['page', 'school']],
  ['src/page/ui/new.css', ['page', 'school']],
  ['src/page/ui/school/Class.tsx', ['school']],
  ['package-lock.json', JOBS.map(({ name }) => name).sort()],
])('a change of %s runs %j', (file, jobs) => {
  const { edit, due } = project(FILES, JOBS)
  edit(file)
  expect(due().sort()).toEqual(jobs)
})

it("a lesson's row in a table of the tests belongs to that lesson alone", () => {
  const { edit, due } = project(FILES, JOBS)
  edit('tests/each/walks.ts', `  '${SECOND}': [\n    'send order',\n  ],\n`)
  expect(due()).toEqual(['second'])
  edit('tests/each/walks.ts', '}\n')
  expect(due()).toEqual(['first', 'second'])
})

it('a directive with a wrong path is refused', () => {
  const { edit, due } = project(FILES, JOBS)
  edit('tests/pure/it.test.ts', directive('reads docs'))
  expect(due).toThrow(
    "tests/pure/it.test.ts:3: there is no docs. Start at the project's root, and end a folder with /.",
  )
})

it('a job gets no record if an input is written during the run, or if it opens a file that is not an input', () => {
  const { root } = project(FILES, JOBS)
  const inputs = new Inputs(root)
  fs.utimesSync(path.join(root, 'src/deep.ts'), 1, 1)
  const opened = ['docs/one.md', 'docs/two.md', `lessons/${FIRST}/lesson.md`]
  const reads = new Map(['manual', 'course'].map((name) => [jobOf(name).file, opened]))
  expect([...doubtsAbout(JOBS, inputs, reads)].map(([{ name }, doubt]) => `${name}: ${doubt}`)).toEqual([
    'pure: src/deep.ts has changed during the run.',
    expect.stringMatching(new RegExp(`^manual: .* tests/manual/it.test.ts: // @reads docs/two.md lessons/${FIRST}/$`)),
  ])
})

it('a test asks for the editor for lessons by its name, not by a word that looks like it', () => {
  expect(wordsIn('openAuthoring(page)')).toContain('author')
  expect(wordsIn('send({ Authorization }); load("../src/authoring/report.ts")')).not.toContain('author')
})
