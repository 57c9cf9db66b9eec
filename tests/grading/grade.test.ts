import { readFileSync, rmSync, utimesSync } from 'node:fs'
import path from 'node:path'
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate'
import { afterEach, expect, it } from 'vitest'
import { app, course, lesson, SOLUTION, START } from '../cli/course.ts'
import { faultline, folder } from '../cli/faultline.ts'

let made: ReturnType<typeof folder>[] = []
afterEach(() => {
  for (const one of made) one.remove()
  made = []
})

const zip = (files: Record<string, string>): Uint8Array =>
  zipSync(Object.fromEntries(Object.entries(files).map(([name, text]) => [name, strToU8(text)])))
const FILES = ['results.csv', 'results.json', 'junit.xml', 'index.html', 'learners/anna-d8cb1d.html']

it(
  '[G8] [G9] grades a class, keeps what is withheld to itself, and writes the same bytes again',
  { timeout: 240_000 },
  async () => {
    const compose = lesson()['start/compose.yaml']!
    const one = folder({
      ...course(lesson()),
      'class/anna/greeter/main.py': SOLUTION,
      'class/anna/compose.yaml': compose,
      // The same files, but with the learner's own checks, which accept anything.
      'class/ben.zip': zip({
        '01-hello/greeter/main.py': SOLUTION,
        '01-hello/compose.yaml': compose,
        '01-hello/checks/test_hello.py': 'def test_says_hello(lab): pass\n',
      }),
      'class/Cem Ak_4711_assignsubmission_file/01-hello.zip': zip({
        'greeter/main.py': app(', status_code=201', '{"hello": "world"}'),
        'compose.yaml': compose,
      }),
      // A learner may move the program if compose.yaml says so.
      'class/eva/greeter/app.py': SOLUTION,
      'class/eva/compose.yaml': compose.replace('main:app', 'app:app'),
      'class/dora.zip': new Uint8Array([1, 2, 3]),
      'class/=cmd/greeter/main.py': START,
      'class/=cmd/compose.yaml': 'services: {}\n',
      'export.csv': 'First name,Surname,Email address\nAnna,Berg,anna@school.example\nCem,Ak,cem@school.example\n',
      'own/grading.yaml': 'seeds: [7]\nlessons:\n  01-hello: {due: "2026-12-01T12:00+01:00", late: 50%}\n',
      'own/01-hello/checks/test_hello.py':
        '"""More."""\n\ndef test_twice(lab):\n    """It says hello again"""\n    lab.get("http://greeter:8001/hello")\n    assert lab.get("http://greeter:8001/hello").json() == {"hello": "world"}\n',
    })
    made.push(one)
    for (const [place, date] of [
      ['anna/greeter/main.py', '2026-11-30'],
      ['anna/compose.yaml', '2026-11-30'],
      ['ben.zip', '2026-12-02'],
      ['eva/greeter/app.py', '2026-12-03'],
      ['eva/compose.yaml', '2026-12-03'],
      ['=cmd/greeter/main.py', '2026-12-04'],
      ['=cmd/compose.yaml', '2026-12-04'],
      ['Cem Ak_4711_assignsubmission_file/01-hello.zip', '2026-11-30'],
    ] as const) {
      utimesSync(path.join(one.dir, 'class', place), new Date(date), new Date(date))
    }
    const read = (): string[] => FILES.map((name) => readFileSync(path.join(one.dir, 'out', name), 'utf8'))
    const args = ['grade', 'class', '--withheld', 'own', '--out', 'out', '--trust-file-times']
    const first = await faultline(one.dir, ...args)
    expect(first, first.stderr).toMatchObject({ code: 1 })
    expect(first.stdout).toContain('5 learners, 5 results: out/index.html (1 not graded)')
    // Equal files are graded only once, here anna's and ben's.
    expect(first.stderr.match(/ graded, /g)).toHaveLength(4)
    const written = read()
    expect(
      written[0]!
        .split('\r\n')
        .slice(1, -1)
        .map((line) => line.split(',').slice(0, 4).join()),
    ).toEqual([
      "'=cmd,01-part/01-hello,0.5,4",
      'anna,01-part/01-hello,4,4',
      'ben,01-part/01-hello,2,4',
      'Cem Ak,01-part/01-hello,3,4',
      'dora,01-part/01-hello,,',
      'eva,01-part/01-hello,2,4',
    ])
    const feedback = Object.values(unzipSync(readFileSync(path.join(one.dir, 'out/feedback.zip'))))
    expect(feedback.filter((page) => strFromU8(page).includes('It says hello again'))).toEqual([])
    expect(feedback.filter((page) => strFromU8(page).includes('A hidden check'))).toHaveLength(5)
    expect(written[4]).toContain('It says hello again')
    expect(written[0]).toContain('ben,01-part/01-hello,2,4,1,2026-12-02T00:00:00.000Z,yes,')
    expect(written[0]).toContain('dora.zip is not graded: it cannot be unpacked: it is neither a zip nor a tar')

    // After an interrupted run, finished grades are kept and the results are the same.
    for (const name of FILES) rmSync(path.join(one.dir, 'out', name))
    const again = await faultline(one.dir, ...args, '--json')
    expect(JSON.parse(again.stdout)).toEqual({
      out: 'out',
      learners: 5,
      results: 5,
      unclear: ['class/dora.zip'],
      unused: [],
      missing: [],
      problems: [],
    })
    expect([again.stderr.includes(' waiting: '), read()]).toEqual([false, written])

    const gradebook = await faultline(one.dir, ...args, '--gradebook', 'export.csv')
    expect(gradebook.stderr).toMatch(/No reliable match in the gradebook: =cmd, ben, eva\. /)
    expect(gradebook).toMatchObject({ code: 1 })
    expect(readFileSync(path.join(one.dir, 'out/gradebook.csv'), 'utf8')).toBe(
      'First name,Surname,Email address,Hello\r\nAnna,Berg,anna@school.example,100\r\nCem,Ak,cem@school.example,75\r\n',
    )
  },
)
