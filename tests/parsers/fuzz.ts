import { deflateSync, strToU8 } from 'fflate'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { asShared } from '../../src/authoring/sharing/for-learners.ts'
import { readLessonLink } from '../../src/authoring/sharing/link.ts'
import type { Files } from '../../src/contract/files.ts'
import { readFindingLink } from '../../src/contract/finding-link.ts'
import { LinkError, readLink, toBase64Url } from '../../src/contract/link-encoding.ts'
import { EvidenceError } from '../../src/course/certify/self-study/evidence.ts'
import { readEvidenceLink } from '../../src/course/certify/self-study/link.ts'
import { renderReadme } from '../../src/course/lesson/readme.ts'
import { readUntrusted } from '../../src/course/lesson/untrusted/read-folder.ts'
import { readLab } from '../../src/lab/read-lab.ts'
import { readProgress, writeProgress } from '../../src/page/device/backup/stores/progress-file.ts'
import { around } from '../authoring/drafts.ts'
import { fence, LESSON, LESSONS, PROJECTS, READMES, times, withText } from './expanding.ts'
import type { Effort } from './kit.ts'

/** The most characters that a reader may make of any input. */
const MAX_OUTPUT = 50_000_000

export const pack = (json: string): string => toBase64Url(deflateSync(strToU8(json)))
export const readLesson = async (files: Files) =>
  asShared(await readUntrusted({ id: 'own/hello', files: { ...LESSON, ...files }, withheld: {} }, around))

/** Repeats a piece of a text until it has about `length` characters. Numbers in it may count up, to make new names. */
const swelling = (length: number): fc.Arbitrary<(text: string) => string> =>
  fc
    .noBias(
      fc.record({
        at: fc.nat(100_000),
        width: fc.constantFrom(1, 1, 2, 3, 5, 8, 20, 60),
        byLines: fc.boolean(),
        counts: fc.boolean(),
        share: fc.constantFrom(1, 1, 0.2, 0.03, 0.004),
      }),
    )
    .map(({ at, width, byLines, counts, share }) => (text: string) => {
      const parts = byLines ? text.split(/(?<=\n)/) : [...text]
      const from = at % (parts.length || 1)
      const piece = parts.slice(from, from + width).join('')
      const copy = (i: number): string => (counts ? piece.replace(/\w\b/, `$&${i}`) : piece)
      const copies = times((share * length) / (piece.length + (counts ? 5 : 0) || 1), copy, '')
      return parts.toSpliced(from, 0, copies).join('')
    })

/** One of these samples, with one of its files swollen. */
const swollen = (samples: Files[], length: number): fc.Arbitrary<Files> =>
  fc.tuple(fc.noBias(fc.constantFrom(...samples)), fc.nat(1000), swelling(length)).map(([files, which, swell]) => {
    const [path, file] = Object.entries(files).at(which % Object.keys(files).length)!
    if (typeof file === 'string') return { ...files, [path]: swell(file) }
    return { ...files, [path]: { base64: btoa(swell(atob(file.base64))) } }
  })

const CODE = {
  python:
    '@app.get(f"/{a!r:>{b}}")\nasync def a(b: list[int] = [1_0.5e3]) -> None:\n    """c"""\n    return re.compile(r"(a|[b-c]+)\\d"), lambda d: "%s" % d  # e',
  sh: 'A=1 curl -s "http://a/${b:-$(c `d`)}" <<E | jq \'.a\' && [[ $a =~ (b) ]]\nE\nfor a in {1..2}; do echo $((a + 1)); done',
  yaml: '- a: &b !c [d, {e: "f"}]  # g\n  ? h\n  : |\n    i',
  toml: '[a."b".c]\nd.e = [{f = 1.5}, """g"""]',
  json: '{"a": [1.5e3, "b\\n", null]}',
  docker: 'FROM a AS b\nRUN c "d" # e',
}
const DIAGRAMS = [
  'flowchart LR\nsubgraph s [S]\na[*A*<br>b] -- c --> d((D)) & e\nend\nd -.->|f| a',
  'sequenceDiagram\nparticipant a as A\nloop b\na->>+c: d\nNote over a,c: e\nend',
  'stateDiagram-v2\nstate a {\n[*] --> b: c\n}\na --> d',
  'classDiagram\nclass A {\n+b(c) int\n}\nA "1" <|-- "2" B : c',
  'erDiagram\nA ||--o{ B : has\nA {\nint id PK "c"\n}',
  'xychart-beta\nx-axis [a, b]\ny-axis "c" 0.5 --> 10\nbar [1, 2]\nline [1.5, 2]',
]
const MARKUP =
  '> - **a** _b_ [c][d] ![e][d] `f` <https://g.org> $\\h <b i> &amp;[^1]^[j]\n\n[d]: #k "l"\n\n[^1]: m\n\n|a|b|\n|-|-|\n|c|\n\n' +
  '::: question Q\n- [x] a\n\n  b\n- [ ] both\n\n  c\n:::\n\n::: exercise E\nwhen: request a gets 200 within 1s\n:::\n\n::: invariants\n- a\n  check: b\n:::\n'

const FILES = { 'a.py': 'a', 'b.png': { base64: 'AAAA' } }
const COMMAND = { t: 1, step: 1, command: { type: 'restart', process: 'a', files: FILES } }
const RUN = { lesson: 'a/b', start: '', edits: FILES, seed: 1, commands: [COMMAND, {}, 0], until: 1, before: ['a'] }
const BACKUP = {
  lessons: [{}, 0],
  projects: [{ id: 'a', name: 'a', created: 1, changed: 1, files: FILES }],
  versions: [{ versions: [{}, {}] }],
}

/** Returns what a reader makes of a text, or the message of its own error. */
function attempt(read: () => unknown, own: new (...given: never[]) => Error): unknown {
  try {
    return read()
  } catch (error) {
    if (error instanceof Error && error.constructor === own) return error.message
    throw error
  }
}

interface Fuzzed {
  inputs(length: number): fc.Arbitrary<Files>
  read(files: Files): unknown
}
const ofText = (samples: string[], read: (text: string) => unknown): Fuzzed => ({
  inputs: (length) =>
    swollen(
      samples.map((text) => ({ text })),
      length,
    ),
  read: ({ text }) => read(text as string),
})
const small = <T>(kinds: Record<string, { make(size: number): T }>): T[] =>
  Object.values(kinds).map(({ make }) => make(2))

const FUZZED: Record<string, Fuzzed> = {
  'shared lessons': { inputs: (length) => swollen([LESSON, ...small(LESSONS)], length), read: readLesson },
  'their markup': ofText([MARKUP], (text) => readLesson(withText(text))),
  'their code and diagrams': {
    // Below the limits, where the libraries get the text.
    inputs: () =>
      swollen(
        [...Object.entries(CODE), ...DIAGRAMS.map((text) => ['mermaid', text])].map(([kind, text]) => ({
          [kind!]: text!,
        })),
        270,
      ),
    read: (files) => readLesson(withText(fence(...(Object.entries(files)[0] as [string, string])))),
  },
  'shared projects': { inputs: (length) => swollen(small(PROJECTS), length), read: (files) => readLab(files) },
  'their README': ofText([MARKUP, ...small(READMES)], renderReadme),
  links: ofText(
    [RUN, { id: 'a/b', files: FILES, withheld: {} }, { lessons: [{}, { edits: FILES }] }].map((one) =>
      JSON.stringify(one, null, 1),
    ),
    (json) => {
      const packed = pack(json)
      return [
        attempt(() => readLink(`1.${packed}`), LinkError),
        attempt(() => readLessonLink(`1.${packed}`), LinkError),
        attempt(() => readEvidenceLink(`evidence.${packed}`), EvidenceError),
        readFindingLink(packed),
      ]
    },
  ),
  backups: ofText([writeProgress(BACKUP as never, 0)], (text) => attempt(() => readProgress(text), Error)),
}

export function describeFuzzing({ cases, seeds, length }: Effort): void {
  describe.each(Object.entries(FUZZED))('%s', (_name, { inputs, read }) => {
    it.each(seeds)(
      '[R2] are read or refused, and stay small (seed %i)',
      { timeout: 600_000 },
      async (seed) =>
        await fc.assert(
          fc.property(inputs(length), async (files) => {
            expect(JSON.stringify(await read(files)).length).toBeLessThan(MAX_OUTPUT)
          }),
          { numRuns: Math.ceil(cases / 2), seed, endOnFailure: true },
        ),
    )
  })
}
