import { afterEach, expect, it, vi } from 'vitest'
import { containerSteps } from '../../../../src/page/device/self-test/adapters/container-steps.ts'
import { formatSelfTestReport } from '../../../../src/page/device/self-test/adapters/report.ts'
import { isolationStep, siteSteps } from '../../../../src/page/device/self-test/adapters/site-steps.ts'
import { runSelfTestStep, type Step } from '../../../../src/page/device/self-test/adapters/step.ts'
import type { StepState } from '../../../../src/page/device/self-test/stores/self-test.ts'
import { NO_WASM_MEMORY, type Fault } from '../../../runtime/webcontainer/double-fault.ts'
import { createDouble } from '../../../runtime/webcontainer/double.ts'
import { NO_FILES, runtimeInDouble } from '../../../runtime/webcontainer/in-double.ts'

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

/** Runs the start and the trials in the double. The host's program is missing, so the start gets no further than that. */
async function testContainer(fault: Fault, isWanted = (_: Step) => true): Promise<StepState[]> {
  const double = createDouble({ fault })
  const runtime = runtimeInDouble(double, NO_FILES)
  const { start, trials, end } = containerSteps(async () => runtime)
  const states: StepState[] = []
  for (const step of [...start, ...trials.filter(isWanted)])
    states.push({ id: step.id, title: step.title, group: 'container', ...(await runSelfTestStep(step, states)) })
  end()
  await vi.waitFor(() => expect([double.isBooted(), double.booted.length < 2]).toEqual([false, true]))
  return states
}

it('[W11] a failed start is blamed on its own step, and the later ones are skipped', async () => {
  const states = await testContainer({ boot: new RangeError('out of memory') })
  expect(states.map(({ outcome }) => outcome)).toEqual(['passed', 'failed', ...Array(12).fill('skipped')])
  expect(states[1]).toMatchObject({ title: 'Boot a container', help: expect.stringContaining('Close other tabs') })
})

it('[W16] the trials run in the same container even if the host does not start', { timeout: 60_000 }, async () => {
  const report = formatSelfTestReport({}, await testContainer({}), BASE)
  expect(report.match(/^(FAILED|SKIPPED) +[\w ]+/gm)).toEqual([
    'FAILED  Start the host',
    'SKIPPED Connect to the host',
    'SKIPPED Start Python',
  ])
  expect(report.split('Assumptions about WebContainers\n')[1]).toBe(`YES     The service boots a container for this site
YES     JSPI works in a container’s thread
YES     Long input passes through the terminal unchanged
NO      The host starts with node alone, so npm and file modes do not matter
YES     node:crypto can be patched
UNKNOWN Pyodide starts in a container’s thread
YES     The whole sandbox’s files fit
YES     The interpreters of a large lab fit
UNKNOWN A lab can publish a port
UNKNOWN Files arrive on request, and logs are as in the page
`)
})

it.each<[string, Fault, string]>([
  ['terminal', { input: (text) => text.replaceAll('789\n', '\n') }, 'with 997 of 1000 characters'],
  ['thread', { inThread: 'process.binding = () => ({})' }, 'has no constants'],
  ['jspi', { inThread: 'delete WebAssembly.Suspending' }, 'Suspending is not a constructor'],
  ['entropy', { inThread: "Object.freeze(process.getBuiltinModule('node:crypto'))" }, 'randomFillSync'],
  ['port', { inProcess: "process.getBuiltinModule('node:net').connect = () => { throw Error('ENOSYS') }" }, 'ENOSYS'],
  ['files', { writeFile: 'dropped' }, 'ENOENT'],
  ['memory', { inThread: NO_WASM_MEMORY }, 'no memory left'],
])('[W16] the trial “%s” finds a container that fails it', { timeout: 60_000 }, async (name, fault, detail) => {
  const states = await testContainer(fault, ({ id }) => id === `trial-${name}`)
  expect(states.at(-1)).toMatchObject({
    id: `trial-${name}`,
    outcome: 'failed',
    detail: expect.stringContaining(detail),
  })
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
