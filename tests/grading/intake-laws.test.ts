import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { decodeFile } from '../../src/contract/decode-text.ts'
import { gradedFiles } from '../../src/contract/learner-files.ts'
import { normaliseFileText } from '../../src/grading/intake/recognise-lesson.ts'
import { createZip } from '../../src/node/archive/zip.ts'
import { classOf, HELLO } from './made-up.ts'
import { mainOf, projectOf } from './platforms/course.ts'
import { tarOf, under, type Uploads } from './platforms/forms.ts'

const MAIN = `import prices # café\n${mainOf('01-hello', 'right')}`
const PRICES = 'CUP = 12\n'
const STARTER = projectOf(mainOf('01-hello', 'starter'))

const copyMark = fc.constantFrom('', '', '-1', '-12', ' (1)', '(2)', ' copy', ' - Copy', ' copy 2')
const ENCODINGS: Record<string, (text: string) => string | Uint8Array> = {
  'UTF-8': (text) => text,
  Notepad: (text) => `\ufeff${text.replaceAll('\n', '\r\n')}`,
  PowerShell: (text) => Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le'),
}
const environment = (name: string): Uploads => ({
  [`${name}/pyvenv.cfg`]: 'home = /usr/bin\n',
  [`${name}/bin/activate_this.py`]: 'import site\n',
  [`${name}/lib/python3.12/site-packages/tool/main.py`]: 'x = 1\n',
})
const CLUTTER: Uploads[] = [
  environment('env'),
  environment('my env'),
  { '.git/HEAD': 'ref: refs/heads/main\n' },
  { '__pycache__/main.cpython-312.pyc': '\0' },
  { '__MACOSX/._main.py': '\0', '.DS_Store': '\0' },
  { 'README.md': 'My work', 'report.pdf': '%PDF-1.7\n' },
  { '.vscode/settings.json': '{}', '.idea/workspace.xml': '<project/>' },
  { 'node_modules/x/main.py': 'x = 1\n' },
]
const wrapping = fc.record({
  kind: fc.constantFrom('folder', 'zip', 'tar'),
  name: fc.constantFrom('work', 'HW 1: Say hello', 'Übung (2)', 'greeter', 'src', '01-hello', 'final.v2', 'задание'),
  clutter: fc.subarray(CLUTTER, { maxLength: 2 }),
})
const submission = fc.record({
  layout: fc.constantFrom('project', 'service', 'files', 'beside the starter'),
  main: fc.oneof(
    fc.tuple(fc.constantFrom('main', 'Main'), copyMark).map((parts) => parts.join('')),
    fc.constantFrom('main_learner_one', 'solution'),
  ),
  pricesMark: copyMark,
  encoding: fc.constantFrom(...Object.keys(ENCODINGS)),
  clutter: fc.subarray(CLUTTER, { maxLength: 3 }),
  wrappings: fc.array(wrapping, { maxLength: 3 }),
})
type Submitted = typeof submission extends fc.Arbitrary<infer T> ? T : never

async function pack({ layout, main, pricesMark, encoding, clutter, wrappings }: Submitted): Promise<Uploads> {
  const encode = ENCODINGS[encoding]!
  const own = { [`${main}.py`]: encode(MAIN), [`prices${pricesMark}.py`]: encode(PRICES) }
  const { 'greeter/main.py': _untouched, ...others } = STARTER
  const given = { project: others, 'beside the starter': STARTER, service: {}, files: {} }[layout]
  let files: Uploads = Object.assign({}, given, layout === 'files' ? own : under('greeter/', own), ...clutter)
  for (const { kind, name, clutter: more } of wrappings) {
    const inside = under(`${name}/`, files)
    const wrapped =
      kind === 'folder' ? inside : { [`work.${kind}`]: kind === 'zip' ? createZip(inside) : await tarOf(inside) }
    files = Object.assign(wrapped, ...more)
  }
  return files
}

it('[GR15] renaming, wrapping, zipping or clutter never changes the code that is graded', async () => {
  const learners = await fc.sample(submission, { seed: Number(process.env['LAW_SEED'] ?? 1), numRuns: 300 })
  const uploads = await Promise.all(learners.map(async (one, i) => under(`class/learner${i}/`, await pack(one))))
  const { attempts } = await classOf(Object.assign({}, ...uploads), { lesson: HELLO })
  for (const { learner, graded, files } of attempts) {
    const programs = Object.entries(gradedFiles(graded.lesson, files).files).filter(([name]) => name.endsWith('.py'))
    expect(
      Object.fromEntries(
        programs.map(([name, file]) => [name, typeof file === 'string' && normaliseFileText(decodeFile(file))]),
      ),
      JSON.stringify(learners[Number(learner.name.slice('learner'.length))]),
    ).toEqual({ 'clock/main.py': STARTER['clock/main.py'], 'greeter/main.py': MAIN, 'greeter/prices.py': PRICES })
  }
  // Refusing everything would keep the law too.
  const isClear = ({ layout, main }: Submitted): boolean =>
    layout === 'beside the starter' ? main === 'main' : /^main(?!_)/i.test(main)
  const graded = new Set(attempts.map(({ learner }) => learner.name))
  expect(learners.filter((one, i) => isClear(one) && !graded.has(`learner${i}`))).toEqual([])
}, 60_000)
