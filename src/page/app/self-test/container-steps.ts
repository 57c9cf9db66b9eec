import { BOOT_STEPS, type BootStep } from '../../../runtime/webcontainer/boot.ts'
import type { WebContainerRuntime } from '../../../runtime/webcontainer/index.ts'
import { passed, type Step } from './step.ts'

const STEPS: Record<BootStep, [title: string, success: string]> = {
  reach: ['Reach StackBlitz', 'The service responds.'],
  boot: ['Boot a container', 'It has booted.'],
  probe: ['Run a program in it', 'Its input and output work.'],
  copy: ['Copy the sandbox into it', 'Every file has been copied.'],
  install: ['Install the host', 'npm install succeeded.'],
  start: ['Start the host', 'It is waiting for messages.'],
  connect: ['Connect to the host', 'Messages pass in both directions.'],
}

/** Follows the very start that a lesson would make. Each step ends when the next begins. */
export function containerSteps(open: () => Promise<WebContainerRuntime>): Step[] {
  let runtime: WebContainerRuntime
  let ends: Promise<void>[] = []
  const begin = async (): Promise<void> => {
    runtime = await open()
    const reached = new Map<BootStep | undefined, () => void>()
    const unsubscribe = runtime.onStep((step) => reached.get(step)?.())
    const warm = runtime.warm().finally(unsubscribe)
    ends = BOOT_STEPS.map(
      (_, i) =>
        new Promise((resolve, reject) => {
          reached.set(BOOT_STEPS[i + 1], resolve)
          warm.then(resolve, reject)
        }),
    )
    // The steps after a failed one are skipped, so nobody awaits them.
    for (const end of ends) end.catch(() => {})
  }
  return BOOT_STEPS.map((id, i) => ({
    id,
    title: STEPS[id][0],
    needs: BOOT_STEPS[i - 1] ?? 'isolation',
    limit: 600,
    help: 'Reload the page to try again. Labs still run in the built-in sandbox.',
    async run() {
      if (i === 0) await begin()
      await ends[i]
      const facts = id === 'probe' ? runtime.facts() : null
      if (facts === null) return passed(STEPS[id][1])
      return passed(`${STEPS[id][1]} It runs Node.js ${facts.node}, with JSPI.`)
    },
  }))
}
