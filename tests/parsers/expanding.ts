import { newLessonFiles } from '../../src/authoring/skeleton.ts'
import type { Files } from '../../src/contract/files.ts'

/** Small inputs that stand for something huge, each by a size. Tests try them beyond the limits, and at random. */
export const times = (count: number, one: (i: number) => string, between = '\n'): string =>
  Array.from({ length: count }, (_, i) => one(i)).join(between)
const many = (count: number, one: (i: number) => [string, string]): Files =>
  Object.fromEntries(Array.from({ length: count }, (_, i) => one(i)))

export const LESSON = newLessonFiles('Hello')
export const withText = (text: string, files: Files = {}, front = ''): Files => ({
  'lesson.md': `${LESSON['lesson.md']!.replace('---\n', `---\n${front}`)}\n${text}\n`,
  ...files,
})
export const fence = (language: string, body: string): string => `\`\`\`${language}\n${body}\n\`\`\`\n`
export const svg = (body: string): string =>
  `<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9">${body}</svg>`

const DIGITS = '[0, 1, 2, 3, 4, 5, 6, 7, 8, 9]'
const TEN_VARIANTS = `draw: {n: ${DIGITS}}\n`
const diagram = (body: string): Files => withText(fence('mermaid', body))
const picture = (path: string, file: Files[string], count = 1): Files =>
  withText(
    times(count, () => `![A map](${path})\n`),
    { [path]: file },
  )
const laughs = (levels: number, first: string, wrap = (list: string) => list): string =>
  `x-0: &a0 ${first}\n${times(levels, (i) => `x-${i + 1}: &a${i + 1} ${wrap(`[${times(9, () => `*a${i}`, ', ')}]`)}`)}\n`
const table = (size: number): string => `${'|a'.repeat(size)}|\n${'|-'.repeat(size)}|\n${'a\n'.repeat(size)}\n`
const references = (uses: number): string => `[a]: https://example.org/${'a'.repeat(20_000)}\n\n${'[a] '.repeat(uses)}`

function png(side: number): Files[string] {
  const bytes = Buffer.from('89504e470d0a1a0a0000000d4948445200000000000000000802000000', 'hex')
  for (const at of [16, 20]) bytes.writeUInt32BE(side, at)
  return { base64: bytes.toString('base64') }
}

/** `beyond`: a size that is refused, in `file`, with these `words`. */
export interface Expanding {
  make(size: number): Files
  beyond: number
  file: string | RegExp
  words: string
}
const kind = (
  make: Expanding['make'],
  beyond: number,
  words: string,
  file: Expanding['file'] = 'lesson.md',
): Expanding => ({ make, beyond, words, file })

/** Files to lay over a lesson. */
export const LESSONS: Record<string, Expanding> = {
  'drawn names': kind(
    (n) => withText('', {}, `draw:\n${times(n, (i) => `  name${i}: ${DIGITS}`)}\n`),
    17,
    'combinations',
  ),
  'a drawn value': kind((n) => withText('', {}, `draw: {n: [a, ${'b'.repeat(n)}]}\n`), 5000, '100 characters'),
  'drawn values in the text': kind(
    (n) => withText('drawn_n '.repeat(n), {}, `draw: {n: [a, ${'b'.repeat(100)}]}\n`),
    2000,
    'the text has more than 100 kB',
  ),
  'variants of a file': kind(
    (n) => withText('', { 'start/data.txt': 'a'.repeat(n) }, TEN_VARIANTS),
    3e6,
    'more than 20 MB',
    'start/data.txt',
  ),
  'variants of a text': kind((n) => withText('*a* '.repeat(n), {}, TEN_VARIANTS), 9000, '100,000 elements'),
  'variants of a lab': kind(
    (n) =>
      withText(
        '',
        {
          'start/compose.yaml': `x-a: [${'a,'.repeat(n)}]\nservices: {orders: {build: ./orders, command: python main.py}}`,
        },
        TEN_VARIANTS,
      ),
    20_000,
    '10 million characters',
    'start/compose.yaml',
  ),
  'empty lines': kind((n) => ({ 'start/data.txt': '\n'.repeat(n) }), 3e6, '500,000 lines', 'start/data.txt'),
  'aliases in the frontmatter': kind((n) => withText('', {}, laughs(n, '[a]')), 9, 'aliases of aliases'),
  'a frontmatter': kind(
    (n) =>
      withText(
        '',
        {},
        times(n, (i) => `key${i}: a\n`, ''),
      ),
    5000,
    'the frontmatter is',
  ),
  'a path': kind((n) => ({ [`start/${'a/'.repeat(n)}a`]: '' }), 5000, 'the path has', /^start\/a/),
  'messages of a sequence': kind(
    (n) => diagram(`sequenceDiagram\n${times(n, (i) => `A->>B: call ${i}`)}`),
    2000,
    '150 lines',
  ),
  'notes of a sequence': kind(
    (n) => diagram(`sequenceDiagram\nA->>B: a\n${times(n, (i) => `Note over A,B${i}: a`)}`),
    200,
    '150 lines',
  ),
  'arrows of a flowchart': kind(
    (n) => diagram(`flowchart LR\n${times(n, (i) => `a${i % 11} -->|a| a${(i * i + (i >> 2)) % 13}`)}`),
    100,
    '60 arrows',
  ),
  'groups of a flowchart': kind(
    (n) => diagram(`flowchart LR\n${times(n, (i) => `a${i}`, '&')} --> ${times(n, (i) => `b${i}`, '&')}`),
    30,
    '60 arrows',
  ),
  'lines as entities': kind((n) => diagram(`flowchart LR\n${times(n, (i) => `a${i}`, '&#10;')}`), 1000, '150 lines'),
  'a line of a diagram': kind((n) => diagram(`flowchart LR\na -- ${' '.repeat(n)}b`), 5000, '300 characters'),
  diagrams: kind((n) => withText(times(n, (i) => fence('mermaid', `flowchart LR\na --> b${i}`))), 2000, '50 diagrams'),
  'the axis of a chart': kind(
    (n) => diagram(`xychart-beta\ny-axis ${10 ** n} --> ${10 ** n + 2}\nbar [1]`),
    16,
    '12 digits',
  ),
  'showings of a picture': kind(
    (n) => picture('map.svg', svg(`<!--${'a'.repeat(900_000)}-->`), n),
    300,
    'more than 10 MB',
  ),
  pixels: kind((n) => picture('map.png', png(n)), 30_000, '25 megapixels', 'map.png'),
  'references in a picture': kind(
    (n) => picture('map.svg', svg(times(n, (i) => `<g id="a${i + 1}">${`<use href="#a${i}"/>`.repeat(9)}</g>`))),
    9,
    '100,000 elements',
    'map.svg',
  ),
  tables: kind((n) => withText(table(250).repeat(n)), 50, '30,000 paragraphs, cells'),
  references: kind((n) => withText(references(n)), 10_000, 'URLs and titles'),
  hints: kind((n) => withText('::: hint\nA.\n:::\n\n'.repeat(n)), 5000, '500 sections, hints'),
  'nested hints': kind(
    (n) => withText(times(n, (i) => `${':'.repeat(3 + ((n - i) % 90))} hint`)),
    1500,
    'never closed',
  ),
  'a condition': kind(
    (n) => withText(`::: exercise A\nwhen: ${'request a gets 200 '.repeat(n)}\n:::`),
    4000,
    '500 characters',
  ),
  answers: kind((n) => withText(`::: question A\n${times(n, (i) => `- [x] ${i}`)}\n:::`), 5000, '100 errors'),
  code: kind((n) => withText(fence('python', 'f(a, "b")\n'.repeat(n))), 9000, 'the code in the text'),
  'a line of code': kind((n) => withText(fence('sh', '$(a '.repeat(n))), 5000, '500 characters'),
  'broken links': kind(
    (n) =>
      withText(
        `[a](file:${'b'.repeat(60)}) `.repeat(n),
        many(400, (i) => [`start/${'a'.repeat(100)}${i}`, '']),
      ),
    1000,
    '100 errors',
  ),
  'changes of a large file': kind(
    (n) => ({
      'solution/data.txt': `b\n${'a'.repeat(2e6)}\n`,
      'mutants/a/mutant.yaml': 'fails: [a]\nhint: a',
      'mutants/a/mutant.diff': `--- a/data.txt\n+++ b/data.txt\n${'@@\n-b\n+b\n'.repeat(n)}`,
    }),
    5000,
    'more than 20 MB',
    'mutants/a/mutant.diff',
  ),
  checks: kind(
    (n) => ({ 'checks/test_a.py': times(n, (i) => `def test_${i}(lab): ...`) }),
    50_000,
    '2,000 checks',
    'checks/test_a.py',
  ),
}

const SERVICE = 'image: redis'
const compose = (text: string, files: Files = {}): Files => ({ 'compose.yaml': text, ...files })
const built = (lines: string): Files =>
  compose('services: {a: {build: ., command: python main.py}}', {
    'main.py': '',
    Dockerfile: `FROM python:3.14 AS s0\n${lines}`,
  })
const doubled = (count: number): string => `A0=a\n${times(count, (i) => `A${i + 1}=\${A${i}}\${A${i}}`)}\n`
const TOTAL = '10 million characters'
const CONFIG_MAP = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n'

/** The files of a project. */
export const PROJECTS: Record<string, Expanding> = {
  aliases: kind(
    (n) => compose(`${laughs(n, '[a]')}services: {a: {${SERVICE}}}`),
    30,
    'aliases of aliases',
    'compose.yaml',
  ),
  merges: kind(
    (n) => compose(`${laughs(n, '{a: b}')}services: {a: {${SERVICE}, <<: *a${n}}}`),
    30,
    'aliases of aliases',
    'compose.yaml',
  ),
  'aliases in a manifest': kind(
    (n) => ({
      'faultline.cluster': 'a.yaml',
      'a.yaml': `${CONFIG_MAP}${times(n, (i) => `a${i}: &a${i} a\nb${i}: &b${i} [*a${i}]\nc${i}: *b${i}`)}`,
    }),
    5000,
    'aliases of aliases',
    'a.yaml',
  ),
  values: kind((n) => compose(`x-a: [${'a,'.repeat(n)}]\nservices: {a: {${SERVICE}}}`), 1e6, TOTAL, 'compose.yaml'),
  services: kind(
    (n) => compose(`x-a: &a {${SERVICE}}\nservices:\n${times(n, (i) => `  a${i}: *a`)}`),
    10_000,
    'aliases',
    'compose.yaml',
  ),
  documents: kind(
    (n) => ({ 'faultline.cluster': 'a.yaml', 'a.yaml': `${CONFIG_MAP}---\n`.repeat(n) }),
    40_000,
    TOTAL,
    'a.yaml',
  ),
  includes: kind(
    (n) =>
      compose('include: [0.yaml]', {
        ...many(n, (i) => [`${i}.yaml`, `include: [${i + 1}.yaml, ${i + 1}.yaml]`]),
        [`${n}.yaml`]: `services: {a: {${SERVICE}}}`,
      }),
    40,
    TOTAL,
    /\.yaml$/,
  ),
  extensions: kind(
    (n) =>
      compose(`services:\n${times(n, (i) => `  a${i}: {extends: a${i + 1}, profiles: [b]}`)}\n  a${n}: {${SERVICE}}`),
    10_000,
    TOTAL,
    'compose.yaml',
  ),
  'doubled variables': kind(
    (n) => compose(`services: {a: {${SERVICE}, env_file: .env}}`, { '.env': doubled(n) }),
    60,
    '128 kB',
    '.env',
  ),
  'repeated variables': kind(
    (n) => compose(`services: {a: {${SERVICE}}}`, { '.env': doubled(16) + times(n, (i) => `B${i}=$A16`) }),
    5000,
    TOTAL,
    '.env',
  ),
  'aliased variables': kind(
    (n) => compose(`x-a: &a $A16\nservices: {a: {${SERVICE}, expose: [${'*a,'.repeat(n)}]}}`, { '.env': doubled(16) }),
    5000,
    TOTAL,
    'compose.yaml',
  ),
  'variables of an image': kind(
    (n) => built(`ENV A=${'a'.repeat(100_000)}\n${times(n, (i) => `ENV B${i}=$A`)}`),
    5000,
    TOTAL,
    'Dockerfile',
  ),
  'copies of stages': kind(
    (n) =>
      built(
        `COPY . /\n${times(n, (i) => `FROM python:3.14 AS s${i + 1}\nCOPY --from=s${i} / /a\nCOPY --from=s${i} / /b`)}`,
      ),
    40,
    TOTAL,
    'Dockerfile',
  ),
  triggers: kind(
    (n) => built(`${'ONBUILD RUN pip install a\n'.repeat(n)}${'FROM s0\n'.repeat(n)}`),
    3000,
    TOTAL,
    'Dockerfile',
  ),
}

export const READMES: Record<string, Pick<Expanding, 'beyond' | 'words'> & { make(size: number): string }> = {
  text: { make: (n) => '*a* '.repeat(n), beyond: 1e6, words: 'more than 200 kB' },
  tables: { make: (n) => table(250).repeat(n), beyond: 100, words: 'cells' },
  references: { make: references, beyond: 30_000, words: 'URLs and titles' },
}
