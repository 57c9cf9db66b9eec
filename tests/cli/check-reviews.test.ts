import { afterAll, expect, it, onTestFinished } from 'vitest'
import { course, lesson } from './course.ts'
import { faultline, folder } from './faultline.ts'

const HELLO = '    return {"hello": "world"}'
const ROUTE = '@app.get("/hello")'
const proof = (line: string, path: string): string =>
  `bug:\n  lines: ['+${line}']\n  proof:\n    - send: GET http://greeter:8001${path}\n`
const review = (name: string, before: string, after: string, bug = '') => ({
  [`reviews/${name}/review.yaml`]: `title: T\ndescription: D\nverdict: V\n${bug}`,
  [`reviews/${name}/change.diff`]: `--- a/greeter/main.py\n+++ b/greeter/main.py\n@@\n-${before}\n+${after}\n`,
})
const MOON = '    return {"hello": "moon"}'
const { dir, remove } = folder(
  course(
    lesson({
      ...review('a-proved', HELLO, MOON, proof(MOON, '/hello')),
      ...review('b-unproved', HELLO, MOON, proof(MOON, '/other')),
      ...review('c-correct', HELLO, '    return dict(hello="world")'),
      ...review('d-wrong', ROUTE, '@app.get("/hello", status_code=201)'),
    }),
  ),
)
afterAll(remove)

it('[RV3] check proves each bug and each correct change, and caches what held', { timeout: 240_000 }, async () => {
  const check = async (...options: string[]) => {
    const { code, stdout } = await faultline(dir, 'check', '--json', '--jobs=1', ...options)
    const { variants } = JSON.parse(stdout).lessons[0] as { variants: { kind: string; problems: string[] }[] }
    return { code, variants, reviews: variants.filter(({ kind }) => kind === 'review') }
  }
  const first = await check('--reviews', '--no-cache')
  expect(first.code).toBe(1)
  expect(first.variants).toMatchObject([
    { name: 'a-proved', ok: true, summary: expect.stringMatching(/world.* becomes .*moon/), cached: false },
    { name: 'b-unproved', ok: false, problems: [expect.stringMatching(/b-unproved.review.yaml: .*same outcome/)] },
    { name: 'c-correct', ok: true },
    {
      name: 'd-wrong',
      ok: false,
      problems: [expect.stringContaining('a-proved shows a difference'), expect.stringContaining('fails test_status')],
    },
  ])
  const whole = await check('--seeds', '1')
  expect(whole.code).toBe(1)
  expect(whole.reviews).toMatchObject([{ cached: true }, { cached: false }, { cached: true }, { cached: false }])
})

const TESTS = 'def test_responds(lab):\n    assert lab.get("http://greeter:8001/hello").ok\n'
const goal = (condition: string): string =>
  `def reached(lab, responses):\n    return "It is wrong." if ${condition} else None\n`
const SAW_MOON = 'any("moon" in response.text for response in responses)'
const puzzle = (name: string, { move = 'Greet', tests = TESTS, condition = SAW_MOON }) => ({
  ...review(
    name,
    HELLO,
    MOON,
    `${proof(MOON, '/hello')}puzzle:
  {id: ${name}, order: 1, goal: G, story: S, hints: [H], line: return, explanation: E, solution: [${move}], moves:
    {Greet: {send: GET http://greeter:8001/hello}, Wait: {wait: 1}}}
`,
  ),
  [`reviews/${name}/tests.py`]: tests,
  [`reviews/${name}/goal.py`]: goal(condition),
})

it(
  '[RV10] [RV11] check proves that a puzzle passes its tests, and that its goal takes its moves and its bug',
  { timeout: 240_000 },
  async () => {
    const puzzles = folder(
      course(
        lesson({
          ...puzzle('a-works', {}),
          ...puzzle('b-unsolved', { move: 'Wait' }),
          ...puzzle('c-failing', { tests: TESTS.replace('.ok', '.json()["hello"] == "world"') }),
          ...puzzle('d-no-bug', { condition: 'responses' }),
          ...puzzle('e-no-move', { condition: '"moon" in lab.get("http://greeter:8001/hello").text' }),
          ...puzzle('f-broken', { condition: 'nothing' }),
        }),
      ),
    )
    onTestFinished(puzzles.remove)
    const { code, stdout } = await faultline(puzzles.dir, 'check', '--json', '--jobs=1', '--reviews')
    const only = (text: string) => ({ ok: false, problems: [expect.stringContaining(text)] })
    // The last one could not be checked at all.
    expect(code).toBe(2)
    expect(JSON.parse(stdout).lessons[0].variants).toMatchObject([
      { ok: true, summary: 'proved. Puzzle solved: It is wrong.' },
      only('does not reach the goal'),
      only('fails test_responds'),
      only('also reached without the change'),
      only('reached without any action'),
      only("'nothing' is not defined"),
    ])
  },
)
