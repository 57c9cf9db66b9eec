import { afterAll, describe, expect, it, vi } from 'vitest'
import { loadGradedLessons } from '../../src/grading/course.ts'
import { Grader, type Grade } from '../../src/grading/grader.ts'
import { NOTHING_WITHHELD } from '../../src/grading/grading-yaml.ts'
import { course, lesson } from '../cli/course.ts'
import { faultline, folder } from '../cli/faultline.ts'

vi.setConfig({ testTimeout: 120_000 })

const greeter = (body: string): string => `from fastapi import FastAPI

app = FastAPI()

@app.get("/hello/{name}")
async def hello(name: str):
    return ${body}
`
const SOLUTION = greeter('name')

const CHECKS = `import pytest

@pytest.mark.points(2)
def test_greets(lab, draw):
    name = draw.name()
    assert lab.get(f"http://greeter:8001/hello/{name}").json() == name, f"{name} was not greeted"

def test_status(lab):
    assert lab.get("http://greeter:8001/hello/Ada").ok
`

const grader = new Grader()
const folders: { remove(): void }[] = []
afterAll(() => {
  grader.dispose()
  for (const one of folders) one.remove()
})

async function courseWith(checks: string) {
  const made = folder({
    ...course(lesson({ 'checks/test_hello.py': checks, 'solution/greeter/main.py': SOLUTION })),
    'empty/greeter/main.py': greeter('""'),
  })
  folders.push(made)
  const graded = (await (await loadGradedLessons(made.dir, undefined)).with(NOTHING_WITHHELD)).get('01-part/01-hello')!
  const limits = { seconds: 100, ended: new AbortController().signal }
  const grade = (main: string): Promise<Grade> =>
    grader.grade(graded, { ...graded.lesson.start, 'greeter/main.py': main }, '', limits)
  return { dir: made.dir, grade }
}

const namesIn = (text: string): string[] => [...new Set(text.match(/\w+(?= was not greeted)/g))]
const onlyFor = (names: string[]): string => greeter(`name if name in ${JSON.stringify(names)} else ""`)
const failures = ({ checks }: Grade) => checks.filter(({ outcome }) => outcome === 'failed')

describe('[G36] unseen data', () => {
  it('fails answers that were copied from the checks, even from the last failure', async () => {
    const { dir, grade } = await courseWith(CHECKS)
    const test = (...more: string[]) => faultline(dir, 'test', 'empty', '--lesson', 'lessons/01-part/01-hello', ...more)
    const seen = namesIn((await test()).stdout)
    expect(seen).toHaveLength(2)

    const copied = await grade(onlyFor(seen))
    const [failure, ...others] = failures(copied)
    expect([copied.points, others]).toEqual([1, []])
    expect(failure!.message).toMatch(
      new RegExp(`^With different data from the lesson's \\(seed ${failure!.seed}\\): \\w+ was`),
    )
    const unseen = namesIn(failure!.message)
    expect(namesIn((await test('--seeds', String(failure!.seed))).stdout)).toEqual(unseen)
    expect((await grade(onlyFor([...seen, ...unseen]))).points).toBe(1)
  })

  it('is only for checks that draw, and is the same however a file was saved', async () => {
    const { grade } = await courseWith(CHECKS)
    const runsOf = ({ checks }: Grade) => checks.map(({ title, seed }) => `${title} ${seed}`).sort()
    const given = await grade(SOLUTION)
    expect(given.points).toBe(3)
    expect(runsOf(given).filter((run) => !/ [12]$/.test(run))).toEqual([expect.stringMatching(/^Greets \d{9}$/)])
    expect(runsOf(await grade(`\uFEFF${SOLUTION.replaceAll('\n', '\r\n')}`))).toEqual(runsOf(given))
  })

  it('costs nothing if the solution fails on it too', async () => {
    const { grade } = await courseWith(CHECKS.replace('    name =', '    assert draw.seed < 3\n    name ='))
    const given = await grade(greeter('str(name)'))
    expect(given.points).toBe(3)
    expect(given.checks.filter(({ outcome }) => outcome !== 'passed')).toMatchObject([
      { outcome: 'skipped', message: expect.stringContaining("The lesson's own solution fails") },
    ])
  })
})
