import { describe, expect, it } from 'vitest'
import { stripForLearners } from '../../src/authoring/sharing/for-learners.ts'
import { readLessonLink } from '../../src/authoring/sharing/link.ts'
import type { SourceProblem } from '../../src/contract/lab.ts'
import { readLink, writeLink } from '../../src/contract/link-encoding.ts'
import { parseEvidence } from '../../src/course/certify/self-study/evidence.ts'
import { renderReadme } from '../../src/course/lesson/readme.ts'
import { readLab } from '../../src/lab/read-lab.ts'
import { measureJson } from '../../src/lib/measure-json.ts'
import { readProgress, writeProgress } from '../../src/page/device/backup/stores/progress-file.ts'
import { filterByRegex } from '../../src/views/metrics/grafana/variables.ts'
import { fence, LESSON, LESSONS, PROJECTS, READMES, svg, times, withText, type Expanding } from './expanding.ts'
import { pack, readLesson } from './fuzz.ts'

const refusal = ({ file, words }: Expanding): SourceProblem =>
  expect.objectContaining({
    file: typeof file === 'string' ? file : expect.stringMatching(file),
    message: expect.stringContaining(words),
    help: expect.stringMatching(/\w/),
  })

describe('[AU1] [R2] a lesson', { timeout: 600_000 }, () => {
  it.each(Object.entries(LESSONS))('is refused for %s', async (_what, kind) => {
    const { problems, lesson } = await readLesson(kind.make(kind.beyond))
    expect(problems[0]).toEqual(refusal(kind))
    expect(JSON.stringify(lesson.prose).length).toBeLessThan(1e6)
  })

  it.each([
    ['drawn names', 12],
    ['messages of a sequence', 140],
    ['arrows of a flowchart', 25],
    ['showings of a picture', 5],
    ['pixels', 4000],
    ['hints', 200],
    ['code', 300],
  ])('may have far more %s than ours have', async (what, size) => {
    expect((await readLesson(LESSONS[what]!.make(size))).problems).toEqual([])
  })

  it('names the line of the diagram that is too large', async () => {
    const files = withText(fence('mermaid', `sequenceDiagram\n${'a->>b: c\n'.repeat(200)}`))
    const line = String(files['lesson.md']).split('\n').indexOf('```mermaid') + 1
    expect((await readLesson(files)).problems).toMatchObject([{ file: 'lesson.md', line }])
  })

  it('still hears of a message that the library takes for a block', async () => {
    const { problems } = await readLesson(withText(fence('mermaid', 'sequenceDiagram\na->>b: c\nparser->>b: d')))
    expect(problems).toMatchObject([{ message: '"parser->>b: d" draws nothing' }])
  })

  it('[AU11] takes into its link only the pictures that its text shows', () => {
    const [shown, hidden] = [
      ['a.svg', 'images/b c.svg', 'one.svg', 'two.svg', 'note.svg'],
      ['reviews/a/answer.svg', 'unused.svg', 'code.svg', 'linked.svg'],
    ]
    const text =
      '![A](./a.svg) ![B][b] ![C](drawn_n.svg) `![D](code.svg)` [E](linked.svg)[^1]\n\n[b]: images/b%20c.svg\n\n[^1]: ![F](note.svg)'
    const pictures = Object.fromEntries([...shown, ...hidden].map((path) => [path, svg('')]))
    const files = { ...LESSON, ...withText(text, pictures, 'draw: {n: [one, two]}\n') }
    for (const hasSolution of [false, true]) {
      const linked = stripForLearners({ id: 'a/b', files, withheld: {} }, { hasSolution })
      expect(Object.keys(linked.files).filter((path) => path.endsWith('.svg'))).toEqual(shown)
    }
  })
})

describe('[R2] a project', { timeout: 600_000 }, () => {
  it.each(Object.entries(PROJECTS))('is refused for %s', (_what, kind) => {
    const files = kind.make(kind.beyond)
    expect(readLab(files)).toMatchObject({ lab: null, problems: expect.arrayContaining([refusal(kind)]) })
  })

  it.each(Object.entries(READMES))('says why it shows no README, for %s', (_what, { make, beyond, words }) => {
    expect(renderReadme(make(beyond))).toMatchObject([
      { html: expect.stringMatching(`^<p>.{0,200}${words}.{0,200}</p>\n$`) },
    ])
  })

  it.each([
    ['/^(a+)+$/', ['aaa']],
    ['/^(A|a)*(?<value>B)$/i', ['b']],
    ['/^(?:(?!!|b).)*$/', ['aaa']],
    // Neither engine can be trusted with this one, so it filters nothing.
    ['/^(?=a)(a+)+$/', ['aaa', 'ab', `${'a'.repeat(100)}!`]],
  ])('has a dashboard whose pattern %s ends', (pattern, kept) => {
    expect(filterByRegex(['aaa', 'ab', `${'a'.repeat(100)}!`], pattern)).toEqual(kept)
  })
})

describe('[R2] JSON', () => {
  const RUN = { lesson: 'a/b', start: '', edits: {}, seed: 1, commands: [], until: 0 }
  const zeros = (count: number): string => `[${'0,'.repeat(count)}0]`

  it('is counted by its values, whatever its strings hold', () => {
    expect(measureJson(JSON.stringify({ a: [1, '",[{\\', 3], 'b,': null }))).toEqual({ values: 6, depth: 2 })
  })

  it('is refused before parsing if it is nested too deeply', () => {
    const deep = '{"a":'.repeat(50_000)
    for (const read of [parseEvidence, readProgress, (json: string) => readLink(`1.${pack(json)}`)])
      expect(() => read(deep)).toThrow('more than 100 lists and maps')
  })

  it('of a link is refused with too many values or files', () => {
    for (const read of [readLink, readLessonLink])
      expect(() => read(`1.${pack(zeros(1e6))}`)).toThrow('more than 200,000 values')
    const crowded = { ...RUN, edits: JSON.parse(`{${times(2001, (i) => `"${i}": ""`, ',')}}`) }
    expect(() => readLink(`1.${pack(JSON.stringify(crowded))}`)).toThrow('more than 2,000 files')
    expect(() => writeLink(crowded)).toThrow('more than 2,000 files')
  })

  it('of a certificate or a backup is refused with too many values or mistakes', () => {
    expect(() => parseEvidence(zeros(100_000))).toThrow('more than 100,000 values')
    expect(() => readProgress(zeros(5e6))).toThrow('more than 5,000,000 values')
    const backup = (count: number) => writeProgress({ lessons: Array(count).fill({}) }, 0)
    expect(() => readProgress(backup(100_000))).toThrow('Too much of this backup is damaged, in “lessons”')
    expect(readProgress(backup(500)).damaged).toHaveLength(500)
  })
})
