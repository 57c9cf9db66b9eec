import * as fc from 'fast-check'
import { describe, expect, it, vi } from 'vitest'
import { findSourceLimits } from '../../../src/checks/grade/source-limits.ts'
import { grade } from './harness.ts'

vi.setConfig({ testTimeout: 240_000 })

const COMPOSE = 'services:\n  shop:\n    build: .\n    command: uvicorn main:app --host 0.0.0.0\n    expose: [8000]\n'
const MAIN = `from fastapi import FastAPI

app = FastAPI()
notes, seen = {}, {}


@app.put("/notes/{name}")
async def write(name: str, note: dict):
    notes[name] = note


@app.get("/notes/{name}")
async def read(name: str):
    return notes.get(name)
`
const PROMISES = `import pytest
NOTES = "http://shop:8000/notes"

@pytest.mark.promise
def keeps_notes(history):
    def model(notes, request):
        if request.method == "PUT":
            notes[request.path] = request.request_json
        else:
            assert request.json() == notes.get(request.path), f"{request} gave {request.text}"
    history.assert_consistent(model, {}, history.requests())

def test_promises(traffic):
    put = traffic.route(lambda turn: ("PUT", f"{NOTES}/n{turn.number}", {"title": turn.word(), "text": turn.word()}))
    traffic.route("GET", f"{NOTES}/n1")
    traffic.run(vary=False)
`

async function messageOf(main: string, ending: string): Promise<string> {
  const checks = { 'checks/test_promises.py': PROMISES.replace('traffic.run(vary=False)', ending) }
  return (await grade({ 'compose.yaml': COMPOSE, 'main.py': main }, checks)).of('test_promises').message
}

describe('[G53] variations', () => {
  it.each([
    ['a read before the write', 'notes.get(name)', 'seen.setdefault(name, notes.get(name))', '', 'gave null'],
    [
      'an edit of one field',
      'notes[name] = note',
      'if notes.get(name, {}).get("text") != note["text"]:\n        notes[name] = note',
      '',
      'gave {"title"',
    ],
    ['an edge value', '= note', '= {k: v or None for k, v in note.items()}', 'edges(put, "text")', '"text":null'],
    [
      "the learner's own limit",
      '    notes[name] =',
      '    if len(notes) >= 30:\n        notes.clear()\n    notes[name] =',
      'exceed(traffic.find_limit("."), [put])',
      'gave null',
    ],
  ])('find a mistake that needs %s', async (_, right, wrong, call, message) => {
    const ending = call ? `traffic.${call}; traffic.run(vary=False)` : 'traffic.run()'
    expect(await messageOf(MAIN, ending)).toBe('')
    expect(await messageOf(MAIN.replace(right, wrong), 'traffic.run(vary=False)')).toBe('')
    expect(await messageOf(MAIN.replace(right, wrong), ending)).toContain(message)
  })

  it('find a mistake that needs two faults in a row', async () => {
    const main = MAIN.replace('notes.get(name)', 'None if "a" in notes and "b" in notes else notes.get(name)')
    const faults = ['a', 'b'].map(
      (name) => `def ${name}(lab): yield lab.put(f"{NOTES}/${name}", {}), lab.get(f"{NOTES}/a")
    traffic.trouble("${name} happened", ${name})
    `,
    )
    expect(await messageOf(main, `${faults.join('')}traffic.run()`)).toBe('')
    expect(await messageOf(main, `${faults.join('')}traffic.run(in_a_row=True)`)).toMatch(/a happened.*b happened/)
  })

  it('find a mistake that needs a crowd during a fault', async () => {
    const main = MAIN.replace('notes.get(name)', '0 if "a" in notes and len(notes) > 5 else notes.get(name)')
    const ending = (isDuring: string): string => `def a(lab): yield lab.put(f"{NOTES}/a", {})
    traffic.trouble("a happened", a); traffic.crowd(5, [put], during_faults=${isDuring}); traffic.run()`
    expect(await messageOf(main, ending('False'))).toBe('')
    expect(await messageOf(main, ending('True'))).toMatch(/a happened; \d+ requests were sent at once/)
  })

  it.each([
    ['crowd(5, during_faults=True)', 'need a fault'],
    ['edges(put, "txt")', "no JSON field, parameter or header called 'txt'"],
    ['edges(put, "text", ["zero"])', "for 'text', the kinds are empty, blank"],
    ['edges(put, "text", "empty")', '`kinds` must be a list'],
    ['find_limit("shp")', 'no Python file at "shp"'],
  ])('tell the author who writes %s', async (call, message) => {
    expect(await messageOf(MAIN, `traffic.${call}; traffic.run()`)).toContain(message)
  })
})

describe("[G53] the limits in a learner's code", () => {
  const USES = ['rows.limit(N)', 'for _ in range(N):', 'rows[:N]', 'deque(maxlen=N)', 'while moved < N:', '"LIMIT N"']
  const NOISE = ['raise HTTPException(404)', '# range(77)', 'name: str = Field(max_length=80)', 'max_wait = 2.5', '']

  it('are found as numbers and as constants, among other numbers and with either line ending', async () => {
    const cases = fc.record({
      limit: fc.integer({ min: 2, max: 100_000 }),
      use: fc.constantFrom(...USES),
      noise: fc.shuffledSubarray(NOISE),
      isNamed: fc.boolean(),
      end: fc.constantFrom('\n', '\r\n'),
    })
    await fc.assert(
      fc.property(cases, ({ limit, use, noise, isNamed, end }) => {
        const lines = [`N = ${limit}  # rows`, ...noise, isNamed ? use : use.replace('N', String(limit))]
        expect(findSourceLimits({ 'a/x.py': lines.join(end), 'ab/x.py': 'range(9)' }, 'a')).toEqual([limit])
      }),
      { seed: 1 },
    )
  })

  it('include a number of messages, but not an age', () => {
    expect(findSourceLimits({ 'x.py': 'MAX_MESSAGES = 30\nMAX_AGE = 60\n' }, 'x.py')).toEqual([30])
  })

  it('include the default size of a cache', () => {
    expect(findSourceLimits({ 'x.py': '@functools.lru_cache\ndef f(): ...' }, 'x.py')).toEqual([128])
  })
})
