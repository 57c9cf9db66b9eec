import { expect, it } from 'vitest'
import { summariseChecks } from '../../../../src/page/shared/stores/progress/check-summary.ts'
import { groupFailuresByReason } from '../../../../src/page/lesson/checks/group-failures.ts'
import { findCodeReferences } from '../../../../src/page/panels/parts/code-references.ts'
import { checkResult } from '../../fake-runtime.ts'

it('one reason for several failures is told once', () => {
  const broken = (id: string) => ({
    ...checkResult(id, 'failed'),
    message: 'orders did not start: it exited with code 3 (orders/main.py:48)',
  })
  const results = [
    broken('a'),
    checkResult('b', 'passed'),
    broken('c'),
    { ...broken('d'), hidden: true },
    checkResult('e', 'failed'),
  ]
  expect(groupFailuresByReason(summariseChecks(results)).map((same) => same.map(({ id }) => id))).toEqual([
    ['a', 'c'],
    ['b'],
    ['d'],
    ['e'],
  ])
})

it('[G21] a service that does not start is one finding, for hidden checks too', () => {
  const dead = (id: string) => ({ ...checkResult(id, 'failed'), notStarted: { service: 'orders', traceback: '' } })
  expect(groupFailuresByReason(summariseChecks([dead('a'), { ...dead('b'), hidden: true }]))).toHaveLength(1)
})

it('[U47] checks that fail for one mistake are one finding, which a hidden check joins only if another shows it', () => {
  const failed = (id: string, mistake: string, hidden = false) => ({
    ...checkResult(id, 'failed'),
    message: `what ${id} saw`,
    hidden,
    cause: { findings: [], mistake },
  })
  const results = [
    failed('a', 'x'),
    failed('b', 'x'),
    failed('c', 'x', true),
    failed('d', 'y', true),
    failed('e', 'y', true),
  ]
  expect(groupFailuresByReason(summariseChecks(results)).map((same) => same.map(({ id }) => id).join())).toEqual([
    'a,b,c',
    'd',
    'e',
  ])
})

it('lines of the learner’s own files are found in messages and tracebacks', () => {
  const find = (file: string) => ({ '/app/main.py': 'orders/main.py', 'orders/main.py': 'orders/main.py' })[file]
  const traceback =
    '  File "/app/main.py", line 12, in order\n  File "/usr/lib/python3.14/asyncio/base.py", line 7, in run'
  expect(findCodeReferences(traceback, find)).toEqual([{ path: 'orders/main.py', line: 12, from: 2, to: 30 }])
  const message = 'it exited with code 3 (orders/main.py:48), see `orders/main.py:7`'
  expect(findCodeReferences(message, find).map(({ line, from, to }) => [line, message.slice(from, to)])).toEqual([
    [48, 'orders/main.py:48'],
    [7, '`orders/main.py:7`'],
  ])
})
