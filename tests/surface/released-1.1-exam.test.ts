import fs from 'node:fs'
import path from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { ROOT } from '../../src/node/system/paths.ts'
import { faultline, folder } from '../cli/faultline.ts'
import { released } from './released/files.ts'

it('a sitting of the built-in exam from release 1.1.0 earns the same points', { timeout: 900_000 }, async () => {
  const { dir, remove } = folder({
    'class/one/sitting.json': fs.readFileSync(released('1.1/built-in/sitting.json')),
    'withheld/grading.yaml': 'lessons:\n  04-exam:\n    editions: ["67ffe9a1df920bd4"]\n',
  })
  onTestFinished(remove)
  const { code, stdout, stderr } = await faultline(
    dir,
    'grade',
    'class',
    '--course',
    ROOT,
    '--withheld',
    'withheld',
    '--out',
    'results',
  )
  expect(code, stdout + stderr).toBe(0)
  expect(JSON.parse(fs.readFileSync(path.join(dir, 'results/results.json'), 'utf8'))).toMatchObject({
    results: [{ learner: 'one', lesson: '08-capstone/04-exam', points: 34, pointsMax: 44 }],
  })
})
