import { BOOT_STEPS, type BootStep } from '../../../../runtime/webcontainer/boot.ts'
import type { ContainerLease } from '../../../../runtime/webcontainer/container.ts'
import type { WebContainerRuntime } from '../../../../runtime/webcontainer/index.ts'
import { runTrial, TRIALS } from '../../../../runtime/webcontainer/trials.ts'
import { passed, type Step } from './step.ts'

const STEPS: Record<BootStep, [title: string, success: (runtime: WebContainerRuntime) => string]> = {
  reach: ['Reach StackBlitz', () => 'The service responds.'],
  boot: ['Boot a container', () => 'The container has booted.'],
  probe: [
    'Run a program in it',
    ({ facts }) => `Input and output work. The container runs Node.js ${facts()!.node}, with JSPI.`,
  ],
  copy: ['Copy the sandbox into it', ({ copiedBytes }) => `${Math.round(copiedBytes() / 1e6)} MB have been copied.`],
  start: ['Start the host', () => 'The host is waiting for messages.'],
  connect: ['Connect to the host', () => 'Messages pass in both directions.'],
  python: ['Start Python', () => 'Python runs in a thread, with the lab’s clock and random numbers.'],
}
const HELP = 'Reload the page to try again. Labs still run in the built-in sandbox.'
/** In seconds. Every step has its own deadline, with a better message. */
const LIMIT = 2400

interface ContainerTest {
  /** The very start that a lesson would make. Each step ends when the next begins. */
  start: Step[]
  /** [W16] They need only the boot, so they run even if the start has failed. */
  trials: Step[]
  /** Lets go of the container. */
  end(this: void): void
}

export function containerSteps(open: () => Promise<WebContainerRuntime>): ContainerTest {
  let runtime: WebContainerRuntime
  let lease: Promise<ContainerLease> | null = null
  let ends: Promise<void>[] = []
  const begin = async (): Promise<void> => {
    runtime = await open()
    const reached = new Map<BootStep | undefined, () => void>()
    // A container that is already running skips the first steps.
    const unsubscribe = runtime.onStep((step) => {
      for (const one of BOOT_STEPS.slice(0, BOOT_STEPS.indexOf(step) + 1)) reached.get(one)?.()
    })
    lease = runtime.lease()
    const warm = runtime.warm().finally(unsubscribe)
    ends = BOOT_STEPS.map(
      (_, i) =>
        new Promise((resolve, reject) => {
          reached.set(BOOT_STEPS[i + 1], resolve)
          warm.then(resolve, reject)
        }),
    )
    // The steps after a failed one are skipped, so nobody awaits them.
    for (const end of [lease, ...ends]) end.catch(() => {})
  }
  return {
    start: BOOT_STEPS.map((id, i) => ({
      id,
      title: STEPS[id][0],
      needs: BOOT_STEPS[i - 1] ?? 'isolation',
      limit: LIMIT,
      help: HELP,
      async run() {
        if (i === 0) await begin()
        await ends[i]
        return passed(STEPS[id][1](runtime))
      },
    })),
    trials: Object.entries(TRIALS).map(([name, trial]) => ({
      id: `trial-${name}`,
      title: trial.title,
      needs: 'boot',
      limit: LIMIT,
      help: HELP,
      run: async () => passed(await runTrial((await lease!).container, trial)),
    })),
    end() {
      lease?.then(({ release }) => release()).catch(() => {})
      lease = null
    },
  }
}
