import { readdirSync, rmSync, writeFileSync } from 'node:fs'
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import { normaliseEvidence, evidenceText, replayEvidence, type Replay } from '../../src/grading/evidence.ts'
import { courseVersion, faultlineVersion } from '../../src/node/versions.ts'
import { AT, PASSPHRASE, school, type School } from './certify/school.ts'
import { lesson, SOLUTION } from '../cli/course.ts'
import { faultline } from '../cli/faultline.ts'

vi.setConfig({ testTimeout: 240_000 })

let made: School
const run = (...args: string[]) => faultline(made.dir, ...args)
const COMPOSE = lesson()['start/compose.yaml']!
const CHECKS = 'lessons/01-part/01-hello/checks/test_hello.py'
beforeAll(() => {
  vi.stubEnv('FAULTLINE_PASSPHRASE', PASSPHRASE)
  made = school({
    'class/Zoë <b>/greeter/main.py': SOLUTION,
    'class/Zoë <b>/compose.yaml': COMPOSE,
    'class/Learner Six/greeter/main.py': lesson()['start/greeter/main.py']!,
    'class/Learner Six/compose.yaml': COMPOSE,
  })
})
afterAll(() => {
  vi.unstubAllEnvs()
  made.remove()
})

it('[A5] from a graded class to a badge that others can verify, run again and see revoked', async () => {
  expect((await run('grade', 'class', '--out', 'graded')).code).toBe(0)
  expect(await run('issuer', 'new', 'new', '--name', 'A school', '--url', AT)).toMatchObject({ code: 0, stderr: '' })
  const certified = await run('certify', 'graded', '--issuer', 'new', '--out', 'out')
  expect(certified).toMatchObject({
    code: 0,
    stderr: '',
    stdout: expect.stringContaining('Learner Six, A part: "Hello"'),
  })
  expect(readdirSync(made.at('out'))).toEqual([expect.stringMatching(/^zoe-b-\w{6}$/)])
  expect(made.read(made.badge('zoe', '01-part.html'))).toContain('Zoë &lt;b&gt;')

  const genuine = await run(
    'verify',
    made.badge('zoe', '01-part.svg'),
    '--issuer',
    'new',
    '--evidence',
    made.badge('zoe', 'evidence'),
  )
  expect(genuine.stdout).toMatch(/This badge is genuine\.[^]*The run could be repeated\.\n.*and the same logs/)
  expect(genuine.code).toBe(0)

  expect((await run('issuer', 'revoke', 'new', 'Zoë <b>', '--reason', 'Not their own work')).code).toBe(0)
  const revoked = await run('verify', made.badge('zoe'), '--issuer', 'new', '--json')
  expect([revoked.code, JSON.parse(revoked.stdout)]).toMatchObject([
    1,
    { genuine: false, repeated: null, problems: ['The issuer has revoked this badge: Not their own work'] },
  ])
  vi.stubEnv('FAULTLINE_PASSPHRASE', 'not the passphrase')
  expect((await run('issuer', 'publish', 'new')).stderr).toContain('Wrong passphrase for the signing key')
})

it('[A12] a badge of the first release stays genuine, whatever happens to its evidence and its lesson', async () => {
  const verify = async (evidence: string): Promise<unknown[]> => {
    const { code, stdout } = await run(
      'verify',
      'badges/learner-one-d6762a/01-part.png',
      '--issuer',
      'school',
      '--evidence',
      evidence,
      '--json',
    )
    const { genuine, repeated, runs } = JSON.parse(stdout) as { genuine: boolean; repeated: boolean; runs: Replay[] }
    expect(genuine).toBe(true)
    return [code, repeated, runs[0]!.message]
  }
  const { results } = JSON.parse(made.read('results/results.json')) as { results: { evidence: string }[] }
  const text = made.read(`results/evidence/${results[0]!.evidence}.json`)
  const saved = (content: string): string => {
    writeFileSync(made.at('saved.json'), content)
    return 'saved.json'
  }
  expect(await verify(saved(text.slice(0, 400)))).toEqual([3, false, expect.stringContaining('saved.json is damaged')])
  expect(await verify(saved(text.replace('world', 'moon')))).toEqual([
    3,
    false,
    expect.stringContaining('is not the evidence of this badge'),
  ])

  // One more request changes the log, but not the outcome.
  writeFileSync(made.at(CHECKS), `${made.read(CHECKS)}    lab.get("http://greeter:8001/hello")\n`)
  expect(await verify(saved(`\uFEFF${text.replace('\n', '\r\n')}`))).toEqual([
    0,
    true,
    expect.stringContaining('Only the logs changed'),
  ])
  writeFileSync(made.at(CHECKS), made.read(CHECKS).replace('== 200', '== 201'))
  expect(await verify('results/evidence')).toEqual([
    3,
    false,
    expect.stringContaining('test_status (passed then, failed now)'),
  ])
})

it('[A12] evidence records the versions that it was graded with, and a failed run names them', async () => {
  const grade = { points: 0, pointsMax: 3, problem: '', checks: [] }
  const write = () =>
    evidenceText({ id: '01-part/09-gone', seeds: [1] }, { '2': 'b', 'a.py': 'é\r\n' }, grade, {
      faultline: '0.0.9+abc',
      course: 'def',
    })
  const text = await write()
  expect([await write(), normaliseEvidence(JSON.stringify(JSON.parse(text), null, 2))]).toEqual([text, text])
  expect((await replayEvidence(text, made.dir)).message).toContain(
    'It was graded with Faultline 0.0.9+abc and course version def; ' +
      `you have Faultline ${await faultlineVersion()} and course version ${await courseVersion(made.dir)}.`,
  )
  rmSync(made.at('lessons'), { recursive: true })
  expect(await replayEvidence(text, made.dir)).toMatchObject({
    repeated: false,
    message: expect.stringContaining('contains no lessons'),
  })
})
