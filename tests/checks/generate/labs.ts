import { afterAll, expect } from 'vitest'
import { attemptCheck, type RunCheck } from '../../../src/checks/generate/try-check.ts'
import { DEFAULT_SCENARIO, spreadRequests } from '../../../src/checks/scenario/scenario.ts'
import { parseRequest } from '../../../src/checks/scenario/written-request.ts'
import type { LabEvent } from '../../../src/contract/events.ts'
import type { Files } from '../../../src/contract/files.ts'
import type { Finding, SwarmNews } from '../../../src/contract/swarm.ts'
import { readLab } from '../../../src/lab/read-lab.ts'
import { createNodeRuntime } from '../../../src/runtime/node/index.ts'
import { runRequest } from '../../../src/runtime/run-request.ts'

const runOf = (files: Files) => runRequest(files, readLab(files).lab!, 1)

/** A project with a FastAPI service for each program. */
export const project = (programs: Record<string, string>): Files => ({
  'compose.yaml': `services:\n${Object.keys(programs)
    .map((name) => `  ${name}: {build: ./${name}, command: uvicorn main:app --host 0.0.0.0, expose: [8000]}\n`)
    .join('')}`,
  ...Object.fromEntries(
    Object.entries(programs).map(([name, code]) => [
      `${name}/main.py`,
      `from fastapi import FastAPI, Header, HTTPException\n\napp = FastAPI()\n${code}`,
    ]),
  ),
})

/** Opens a sandbox that lasts for one file of tests. */
export function openLabs() {
  const runtime = createNodeRuntime()
  afterAll(() => runtime.dispose())

  const runOn =
    (files: Files, seeds = [1]): RunCheck =>
    (text, listener) =>
      runtime.check({ run: runOf(files), checks: { 'checks/test_it.py': text }, seeds }, listener)

  /** Returns "passed", or the message that the learner reads. */
  async function resultOf(text: string, files: Files): Promise<string> {
    const { outcome, message } = await attemptCheck(text, runOn(files))
    return outcome === 'failed' ? message : `${outcome}${message}`
  }

  /** Returns the log of a lab in which these lines of Python do what a person would. */
  async function record(files: Files, ...lines: string[]): Promise<LabEvent[]> {
    const text = `def test_it(lab):\n${[...lines, 'assert False, "recorded"'].map((line) => `    ${line}\n`).join('')}`
    const { message, logs } = await attemptCheck(text, runOn(files, [5]))
    expect(message).toBe('recorded')
    return logs[0]!
  }

  /** Searches until a rule is broken. Without requests, the search finds its own. */
  async function find(files: Files, rule: Finding['rule'], ...written: string[]): Promise<Finding> {
    const requests = written.map((text) => parseRequest(text, text).request)
    const scenario = { ...DEFAULT_SCENARIO, requests: spreadRequests(requests, 2e9), length: 2e9, general: true }
    const stop = new AbortController()
    let found: Finding | undefined
    const news = (one: SwarmNews) => {
      if (one.kind === 'found' && one.finding.rule === rule) found ??= one.finding
      if (found) stop.abort()
    }
    const task = { kind: 'search' as const, scenario, sent: [], checks: {}, firstSeed: 1, ms: 1e9, runs: 40, known: [] }
    await runtime.swarm!({ run: runOf(files), task }, { news, signal: stop.signal })
    expect(found).toBeDefined()
    return found!
  }

  return { runtime, runOn, resultOf, record, find }
}
