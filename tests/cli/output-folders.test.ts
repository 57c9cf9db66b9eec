import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { lockOutput } from '../../src/node/output/lock.ts'
import { tempFolder } from '../tools/temp.ts'
import { course, lesson, project } from './course.ts'
import { faultline } from './faultline.ts'

const LONG = 120_000
const BUSY = { code: 2, stderr: expect.stringContaining('another Faultline command is writing to out') as string }

it.each([
  'build --out out',
  'build --autograder gradescope --lesson hello --out out',
  'grade class --out out',
  'grade class --out out --shard 1/2',
  'certify results --issuer out --out badges',
  'issuer publish out',
  'swarm . --out out',
  'explore . --out out',
  'export hello --out out',
])(
  '[CM3] `%s` refuses a folder that another command is writing to',
  async (command) => {
    const dir = tempFolder({
      ...course(lesson()),
      'results/results.json': JSON.stringify({ format: 'faultline-grades', version: 1, results: [] }),
    })
    fs.symlinkSync(dir, path.join(dir, 'link'))
    using _lock = lockOutput(path.join(dir, 'link/out'))
    expect(await faultline(dir, ...command.split(' '))).toMatchObject(BUSY)
  },
  LONG,
)

it(
  '[CM3] shards share their folder with each other only, and write no results while another is at work',
  async () => {
    const dir = tempFolder({ ...course(lesson()), 'class/one/01-hello/greeter/main.py': 'x = 1\n' })
    const grade = (...more: string[]) => faultline(dir, 'grade', 'class', '--out', 'out', '--no-proof', ...more)
    {
      using _shard = lockOutput(path.join(dir, 'out'), 'shared')
      expect(await grade()).toMatchObject(BUSY)
      expect(await grade('--shard', '1/1')).toMatchObject({ code: 0, stdout: expect.stringContaining('1 submission') })
      expect(fs.readdirSync(path.join(dir, 'out'))).toEqual(['.gitignore', 'graded'])
    }
    await grade('--shard', '1/1')
    expect(fs.readdirSync(path.join(dir, 'out'))).toContain('results.json')
  },
  LONG,
)

it.each(['run . --log', 'host . --record', 'swarm . --html', 'swarm . --junit', 'chaos experiment.yaml . --journal'])(
  "[CM2] `%s` does not replace the user's own file",
  async (command) => {
    const dir = tempFolder(project({ 'notes.txt': 'mine' }))
    expect(await faultline(dir, ...command.split(' '), 'notes.txt')).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('notes.txt: the file exists and is not'),
    })
    expect(fs.readFileSync(path.join(dir, 'notes.txt'), 'utf8')).toBe('mine')
  },
  LONG,
)

it(
  '[CM2] a log replaces an earlier log',
  async () => {
    const dir = tempFolder(project())
    const run = () => faultline(dir, 'run', '.', '--for', '1s', '--log', 'log.jsonl')
    expect([await run(), await run()]).toMatchObject([{ code: 0 }, { code: 0 }])
  },
  LONG,
)

it(
  "[CM1] `issuer new` leaves a website's public folder alone",
  async () => {
    const dir = tempFolder({ 'web/public/index.html': 'mine' })
    expect(await faultline(dir, 'issuer', 'new', 'web', '--name', 'A', '--url', 'https://a.example')).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('public already exists'),
    })
  },
  LONG,
)
