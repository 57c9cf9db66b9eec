import { getErrorMessage } from '../../src/lib/error-message.ts'
import { runStep, type Made } from '../steps.ts'
import type { Plan } from './schedule.ts'

/** A process that runs tasks, one at a time, of the plan whose module is named on its command line. */
export type ToWorker = { kind: 'run'; task: string } | { kind: 'made'; task: string }
export type FromWorker =
  | { kind: 'needs'; task: string }
  | { kind: 'done' }
  | { kind: 'failed'; message: string; stack: string | undefined }

const send = (message: FromWorker): void => void process.send!(message)
const awaited = new Map<string, PromiseWithResolvers<void>>()

const made: Made = (task) => {
  if (!awaited.has(task)) {
    awaited.set(task, Promise.withResolvers())
    send({ kind: 'needs', task })
  }
  return awaited.get(task)!.promise
}

async function run(task: string): Promise<FromWorker> {
  try {
    const { PLAN } = (await import(process.argv[2]!)) as { PLAN: Plan }
    await runStep(PLAN[task]!.step(), undefined, made)
    return { kind: 'done' }
  } catch (error) {
    return { kind: 'failed', message: getErrorMessage(error), stack: error instanceof Error ? error.stack : undefined }
  }
}

// Set-up has ended, or has been killed.
process.on('disconnect', () => process.exit())
process.on('message', (message: ToWorker) => {
  if (message.kind === 'run') void run(message.task).then(send)
  else awaited.get(message.task)!.resolve()
})
