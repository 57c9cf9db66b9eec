import { afterEach, expect, it, vi } from 'vitest'
import { containerSteps } from '../../../src/page/app/self-test/container-steps.ts'
import { formatSelfTestReport } from '../../../src/page/app/self-test/report.ts'
import { isolationStep, siteSteps } from '../../../src/page/app/self-test/site-steps.ts'
import { runSelfTestStep, type Step } from '../../../src/page/app/self-test/step.ts'
import type { StepState } from '../../../src/page/stores/self-test.ts'
import { createWebContainerRuntime } from '../../../src/runtime/webcontainer/index.ts'
import { createDouble } from '../../runtime/webcontainer/double.ts'
import { isolated } from '../../runtime/webcontainer/in-double.ts'

const BASE = new URL('https://school.example/~learner-one/course/')

afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

it('[W11] a step that hangs fails at its limit', async () => {
  vi.useFakeTimers()
  const step: Step = { id: 'a', title: 'A', limit: 30, help: 'Reload.', run: () => new Promise(() => {}) }
  const result = runSelfTestStep(step, [])
  await vi.advanceTimersByTimeAsync(30_000)
  expect(await result).toEqual({ outcome: 'failed', detail: 'No result after 30 s.', help: 'Reload.' })
})

it('[W11] a failed start is blamed on its own step, and the later ones are skipped', async () => {
  const { api } = createDouble({ bootError: new RangeError('out of memory') })
  const runtime = createWebContainerRuntime({ api, environment: isolated, project: {}, hostFiles: async () => ({}) })
  const states: StepState[] = []
  for (const step of containerSteps(async () => runtime))
    states.push({ id: step.id, title: step.title, group: 'container', ...(await runSelfTestStep(step, states)) })
  expect(states.map(({ outcome }) => outcome)).toEqual(['passed', 'failed', ...Array(5).fill('skipped')])
  expect(states[1]).toMatchObject({ title: 'Boot a container', help: expect.stringContaining('Close other tabs') })
})

it.each([
  ['no-cache', 'passed'],
  ['max-age=600', 'passed'],
  ['public, max-age=31536000, immutable', 'failed'],
])('[W11] a site that sends Cache-Control: %s has %s', async (policy, outcome) => {
  vi.stubGlobal('fetch', async () => new Response(null, { headers: { 'cache-control': policy } }))
  expect(await runSelfTestStep(siteSteps(BASE)[1]!, [])).toMatchObject({ outcome })
})

it('[W11] isolation is skipped in a package for a learning platform', async () => {
  vi.stubGlobal('fetch', async () => new Response(null, { status: 404 }))
  expect(await runSelfTestStep(isolationStep(BASE, vi.fn()), [])).toMatchObject({ outcome: 'skipped' })
})

it('[W11] an isolated page without shared memory, as in WebKitGTK, offers no container', async () => {
  const headers = { 'cross-origin-opener-policy': 'same-origin', 'cross-origin-embedder-policy': 'require-corp' }
  const globals = {
    fetch: async () => new Response(null, { headers }),
    location: new URL('isolated.html', BASE),
    navigator: { serviceWorker: {} },
    isSecureContext: true,
    crossOriginIsolated: true,
    SharedArrayBuffer: undefined,
  }
  for (const [name, value] of Object.entries(globals)) vi.stubGlobal(name, value)
  const found = vi.fn()
  expect((await runSelfTestStep(isolationStep(BASE, found), [])).detail).toContain('no shared memory')
  expect(found).not.toHaveBeenCalled()
})

it('[W12] the report has no keys, tokens, paths or names of containers', () => {
  const detail = [
    `${BASE.href}sandbox/site.zip.gz?v=0123456789ab answered 404`,
    'the host at https://abc123-xyz--4180--9f.local-credentialless.webcontainer-api.io does not answer',
    `key wc_api_learner_1 token ${'a1'.repeat(16)} at https://me:secret@registry.example/x`,
  ].join('\n')
  const steps: StepState[] = [
    { id: 'a', group: 'browser', title: 'Files', outcome: 'failed', ms: 1250, detail, help: 'Upload it again.' },
    { id: 'b', group: 'container', title: 'Boot', outcome: 'waiting', detail: '' },
  ]
  expect(formatSelfTestReport({ Site: BASE.origin }, steps, BASE)).toBe(`Faultline self-test
Site: https://school.example

This browser and this site
FAILED  Files (1.3 s)
        ./sandbox/site.zip.gz answered 404
        the host at https://*.webcontainer-api.io does not answer
        key [removed] token [removed] at https://registry.example/x
        Upload it again.

WebContainer
not run
`)
})
