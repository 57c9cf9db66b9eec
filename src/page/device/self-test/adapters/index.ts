import { cards, loadLesson } from 'virtual:lessons'
import { createStore } from 'zustand/vanilla'
import type { Lesson } from '../../../../contract/lesson.ts'
import type { SandboxRuntime } from '../../../../contract/runtime.ts'
import { getWebContainerOrigin } from '../../../../runtime/webcontainer/environment.ts'
import type { SelfTest, SelfTestState, StepGroup, StepState } from '../stores/self-test.ts'
import { lazyRuntime } from '../../../lab/adapters/lazy-runtime.ts'
import { hasApiKey } from '../../../lab/adapters/web-container-account.ts'
import { browserSteps } from './browser-steps.ts'
import { containerSteps } from './container-steps.ts'
import { labSteps, type StepPorts } from './lab-steps.ts'
import { formatSelfTestReport } from './report.ts'
import { isolationStep, siteSteps } from './site-steps.ts'
import { passed, runSelfTestStep, type Step } from './step.ts'
import type { LabPorts } from '../../../lab/stores/ports.ts'

async function firstLesson(): Promise<Lesson | null> {
  const card = cards.find(({ isSitting }) => !isSitting)
  const lesson = card && (await loadLesson(card.id))
  return lesson && Object.keys(lesson.checks).length > 0 ? lesson : null
}

const openContainer = async () => (await import('../../../lab/adapters/web-container.ts')).pageWebContainer()

const sandboxStep = (local: SandboxRuntime): Step => ({
  id: 'sandbox',
  title: 'Start the built-in sandbox',
  needs: 'jspi',
  limit: 600,
  help: 'Check your connection, close other tabs to free memory, and reload the page.',
  run: () => local.warm().then(() => passed('Python is ready.')),
})

/** `local`: the page's built-in sandbox. */
export function createSelfTest(page: LabPorts, local: SandboxRuntime): SelfTest {
  const base = new URL('.', document.baseURI)
  const ports: StepPorts = { ...page, base, firstLesson }
  const hashes = new Map<string, string>()
  let containerPage: SelfTestState['containerPage'] = 'none'
  const container = containerSteps(openContainer)
  const groups: Record<StepGroup, Step[]> = {
    browser: [
      ...siteSteps(base),
      ...browserSteps(base),
      sandboxStep(local),
      ...labSteps('sandbox', local, ports, hashes),
      isolationStep(base, (found) => (containerPage = found)),
    ],
    container: [
      ...container.start,
      ...labSteps('python', lazyRuntime(openContainer), ports, hashes),
      ...container.trials,
    ],
  }
  const waiting = (group: StepGroup): StepState[] =>
    groups[group].map(({ id, title }) => ({ id, title, group, outcome: 'waiting', detail: '' }))
  const store = createStore<SelfTestState>(() => ({
    steps: [...waiting('browser'), ...waiting('container')],
    running: null,
    containerPage: null,
  }))
  const show = (step: StepState): void =>
    store.setState(({ steps }) => ({ steps: steps.map((one) => (one.id === step.id ? step : one)) }))
  let isStopped = false

  async function run(group: StepGroup): Promise<void> {
    if (store.getState().running !== null) return
    store.setState({ running: group })
    const states = waiting(group)
    for (const state of states) show(state)
    for (const [i, step] of groups[group].entries()) {
      // A lesson may be using the same sandbox by now.
      if (isStopped) break
      show({ ...states[i]!, outcome: 'running' })
      const began = performance.now()
      const result = await runSelfTestStep(step, store.getState().steps)
      show({ ...states[i]!, ...result, ms: performance.now() - began })
    }
    container.end()
    store.setState({ running: null, containerPage })
  }

  const { deviceMemory } = navigator as { deviceMemory?: number }
  const about = {
    Date: new Date().toISOString().slice(0, 10),
    Site: base.origin,
    Faultline: page.versions?.faultline ?? 'unknown version',
    Browser: navigator.userAgent,
    Memory: deviceMemory === undefined ? 'not reported' : `about ${deviceMemory} GB`,
    'WebContainer service': getWebContainerOrigin(),
    'WebContainer API key': hasApiKey ? 'set' : 'not set on this page',
  }
  return {
    ...store,
    run,
    stop() {
      isStopped = true
    },
    report: () => formatSelfTestReport(about, store.getState().steps, base),
  }
}
