import { expect, it } from 'vitest'
import { readLock } from '../../../src/node/packages/lock-file.ts'
import { EXPECTED_FAILURES, SKIPPED } from './psycopg2-suite/expected.ts'
import { runSuite, VERSION } from './psycopg2-suite/run.ts'

it('[J21] psycopg2 passes its own tests in a lab, except those that are listed with a reason', async () => {
  expect(readLock().find(({ name }) => name === 'psycopg2-binary')?.version).toBe(VERSION)
  const outcomes = await runSuite()
  const failed = new Map(outcomes.flatMap(({ name, outcome, why }) => (outcome === 'failed' ? [[name, why]] : [])))
  const expected = EXPECTED_FAILURES.flatMap(({ tests, says }) =>
    tests.map((name) => [name, expect.stringMatching(says)]),
  )
  expect(Object.fromEntries(failed)).toEqual(Object.fromEntries(expected))
  expect(outcomes.filter(({ outcome }) => outcome === 'skipped')).toHaveLength(SKIPPED)
  expect(outcomes).toHaveLength(749)
}, 900_000)
