import { describe, expect, it } from 'vitest'
import { parseSchedule, readFaults } from '../../src/cli/input/run-inputs.ts'
import { readExperiment } from '../../src/checks/chaos/read.ts'
import { matchesWildcard } from '../../src/contract/container.ts'
import { readLab } from '../../src/lab/read-lab.ts'
import { renderReadme } from '../../src/course/lesson/readme.ts'
import { createEmptyDeclared } from '../../src/lab/packages/declared-packages.ts'
import { convertPoetrySpecifier } from '../../src/lab/packages/project-file.ts'
import { readRequirements } from '../../src/lab/packages/requirements-file.ts'
import { advance, httpDecoder } from '../../src/protocols/http/decoder.ts'
import { FRONT, withBody, withFront } from '../course/lesson/helpers.ts'
import { inTime } from './kit.ts'

/** Minimal examples of mistakes that generated texts have found. If a seed found it, the test names the seed. */
const lab = (orders: string, files: Record<string, string> = {}) =>
  readLab({
    'compose.yaml': `services:\n  orders:\n    build: ./orders\n    command: ./start.sh\n${orders}`,
    'orders/start.sh': 'python main.py\n',
    ...files,
  })

describe('[R1] Compose files', () => {
  it.each([
    ['a row of dashes (seed 11)', `    ports:\n     ${'- '.repeat(30_000)}\nname: a\n`, 6],
    ['brackets without end', `    ports: ${'['.repeat(1000)}\n`, 5],
    ['lists that hold each other', `    ports: ${'['.repeat(300)}${']'.repeat(300)}\n`, 5],
  ])('%s are nested too deeply', (_what, text, line) => {
    expect(inTime(() => lab(text)).problems).toEqual([
      expect.objectContaining({ file: 'compose.yaml', line, message: expect.stringContaining('nested too deeply') }),
    ])
  })

  it('are read in time with very many keys (seed 12)', () => {
    expect(inTime(() => lab('    <<: \n'.repeat(15_000))).problems[0]).toMatchObject({
      line: 5,
      message: '<< merges a map, but this is not a map',
    })
  })

  it('leave files out in time, whatever the pattern (seed 5)', () => {
    const pattern = '['.repeat(60_000)
    expect(inTime(() => ['a', `${pattern}`, '[b'].map((name) => matchesWildcard(`${pattern}*`, name)))).toEqual([
      false,
      true,
      false,
    ])
    expect(['a', 'd', '[x'].map((name) => matchesWildcard('[a-c]*', name) || matchesWildcard('[x', name))).toEqual([
      true,
      false,
      true,
    ])
  })

  it('cost no more than they say with aliases of aliases', () => {
    const levels = Array.from(
      { length: 40 },
      (_, i) => `x-${i + 1}: &a${i + 1} [${Array(9).fill(`*a${i}`).join(', ')}]`,
    ).join('\n')
    expect(
      inTime(() =>
        lab(`    environment: *a40\n`, {
          'compose.yaml': `x-0: &a0 [lol]\n${levels}\nservices: {orders: {build: ./orders, command: python main.py, environment: *a40}}\n`,
        }),
      ).problems,
    ).not.toEqual([])
  })

  it('tell of variables in variables without end', () => {
    expect(
      inTime(() => lab(`    hostname: "${'${A:-'.repeat(20_000)}${'}'.repeat(20_000)}"\n`)).problems[0],
    ).toMatchObject({ line: 5, message: expect.stringContaining('variables are nested too deeply') })
  })

  it.each([
    `echo ${'a'.repeat(60)} | grep -E '(a+)+b'`,
    `case ${'a'.repeat(200)} in ${'*a'.repeat(20)}b) :; esac`,
    'mkdir a; while :; do cp -r a b; mv b a/$((i += 1)); done',
    'while :; do echo *; sleep 0; done',
  ])('are read in time where the start script is %s', (script) =>
    expect(inTime(() => lab('', { 'orders/start.sh': script })).problems).toEqual([]),
  )

  it.each([
    ['calls itself, again and again', './start.sh\n'.repeat(30), 'scripts call each other endlessly'],
    ['has more `if` than `fi`', 'if true; then\n'.repeat(10_000), 'more than 100 commands are nested in one another'],
    ['begins with very many signs', `${'! '.repeat(20_001)}true\nfi`, '"fi" is not expected here'],
  ])('are read in time where the start script %s', (_what, script, message) => {
    expect(inTime(() => lab('', { 'orders/start.sh': script })).problems.map((problem) => problem.message)).toContain(
      message,
    )
  })
})

describe('[R1] lesson texts', () => {
  it.each(['[a](file:%E9)', '[a](#%E9)', '[a](request:%FF)'])('%s leads nowhere, and says so', (link) => {
    expect(withBody(`${link}\n`).problems).toEqual([
      expect.objectContaining({
        file: 'lesson.md',
        message: expect.stringMatching(/has no target|does not match any section/),
      }),
    ])
  })

  it('are read in time with very many sections (seed 1)', () => {
    expect(inTime(() => renderReadme('## A\n\n'.repeat(30_000))).at(-1)?.id).toBe('a-30000')
  })

  it('say of an address what is wrong with it (seed 1)', () => {
    const { problems } = withFront(FRONT.replace('http://orders', 'ttp://orders'))
    expect(problems).toContainEqual(
      expect.objectContaining({
        line: 12,
        key: 'requests.0.url',
        message: 'this is not the URL of a service',
        help: expect.stringContaining('http://SERVICE:PORT/path'),
      }),
    )
  })

  it('a README has its title with a byte order mark too (seed 7)', () => {
    expect(renderReadme('\uFEFF# Shop\n\nText\n')).toEqual(renderReadme('# Shop\n\nText\n'))
  })
})

describe('[R1] experiments and faults', () => {
  it.each([
    ['title: *shop\nmethod: []\n', 1, 'the alias *shop has no anchor'],
    ['title: a\nmethod: []\ntags:\n  <<: 5\n', 4, 'Merge sources must be maps'],
    [
      `a0: &a0 [x]\n${Array.from({ length: 9 }, (_, i) => `a${i + 1}: &a${i + 1} [${Array(9).fill(`*a${i}`).join(', ')}]\n`).join('')}title: a\nmethod: *a9\n`,
      12,
      'aliases of aliases',
    ],
  ])('%j is told with its line', (text, line, message) => {
    const { problems } = inTime(() => readExperiment(text, 'e.yaml', []))
    expect(problems).toEqual([expect.objectContaining({ line, message: expect.stringContaining(message) })])
    expect(problems[0]!.help).not.toBe('')
  })

  it('a function of every object is none of an experiment', () => {
    const call = (module: string, func: string) =>
      readExperiment(
        `title: a\nmethod:\n- {type: action, name: a, provider: {type: python, module: ${module}, func: ${func}}}\n`,
        'e.yaml',
        [],
      ).problems[0]!.message
    expect([call('constructor', 'assign'), call('faultline.actions', 'toString')]).toEqual([
      'there is no module "constructor"',
      'faultline.actions has no function "toString"',
    ])
  })

  it('a fault is the same in other quotes, and from a file with a byte order mark', () => {
    const [expected] = readFaults('{"type": "down", "to": "payments", "at": "1h30m"}', 0, 'f')
    expect(expected).toMatchObject({ t: 5400e9 })
    for (const text of [
      "{'type': 'down', 'to': 'payments', 'at': '1h30m'}",
      '{type: down, to: payments, at: 1h30m}',
      '\uFEFF{"type":"down","to":"payments","at":"1h30m"}\r\n',
    ])
      expect(readFaults(text, 0, 'f')).toEqual([expected])
  })

  it('a recorded run says what is missing (seed 7)', () => {
    expect(() => parseSchedule('{"format":"faultline-schedule/1","seed":1,"until":1}', 'run.json')).toThrow(
      'run.json: commands: is missing. Pass a file from',
    )
  })
})

describe('[R1] lists of packages', () => {
  const read = (text: string) =>
    inTime(() => {
      const declared = createEmptyDeclared()
      readRequirements({ 'requirements.txt': text }, 'requirements.txt', declared)
      return declared
    })

  it('are read in time with very many blanks in a line, or brackets in a marker', () => {
    const long = ' '.repeat(100_000)
    expect(read(`httpx${long}==1.0${long}# why\n`).asked).toMatchObject([{ name: 'httpx', specifier: '==1.0' }])
    expect(read(`httpx ==1${long}x\n`).unread).toMatchObject([{ place: { line: 1 } }])
    expect(read(`httpx; ${'('.repeat(50_000)}python_version < "3"\n`).asked).toMatchObject([{ name: 'httpx' }])
    expect(convertPoetrySpecifier(`${'<'.repeat(100_000)}1`)).toContain('<1')
  })
})

it('[N2] very many interim answers, and a line without end, are read in time', () => {
  const feed = (text: string, size: number) =>
    inTime(() => {
      const decoder = httpDecoder('response')
      const bytes = new TextEncoder().encode(text)
      for (let at = 0; at < bytes.length; at += size) advance(decoder, bytes.subarray(at, at + size), 0, 0)
      return decoder.phase
    })
  expect(feed('HTTP/1.1 100 Continue\r\n\r\n'.repeat(100_000), 10_000_000)).toBe('head')
  expect(feed(`HTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\n${'1'.repeat(3_000_000)}`, 100)).toBe('off')
})
