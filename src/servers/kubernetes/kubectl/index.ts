import type { KubectlCommand } from '../../../contract/cluster.ts'
import { getComponentState, requeueAt, type Cluster } from '../state.ts'
import { sampleForTop } from './commands/top.ts'
import { dispatch } from './dispatch.ts'
import { Session } from './session.ts'
import { advance, type Wait } from './waits.ts'

/** kubectl 1.34, as far as a lab needs it. It runs inside the world, so its output is part of the event log. */

interface Running {
  id: string
  wait: Wait
  /** They are printed when the command ends. */
  failures: { message: string; fromServer: boolean }[]
}

const runningIn = (c: Cluster): Running[] => getComponentState<Running[]>(c, 'kubectl', () => [])

/** A command that waits ends in a later call of `continueKubectl`. */
export function runKubectl(c: Cluster, { id, args }: KubectlCommand): void {
  const session = new Session(c)
  const wait = session.attempt(() => dispatch(session, args)) ?? { goals: [], deadline: null }
  const running: Running = { id, wait, failures: [] }
  if (wait.goals.length > 0) runningIn(c).push(running)
  report(session, running)
}

/** Call it whenever the controllers have settled. */
export function continueKubectl(c: Cluster): void {
  sampleForTop(c)
  const all = runningIn(c)
  for (const running of [...all]) {
    const session = new Session(c)
    const { wait } = running
    advance(session, wait)
    if (wait.goals.length === 0) all.splice(all.indexOf(running), 1)
    else if (wait.deadline !== null) requeueAt(c, wait.deadline)
    report(session, running)
  }
}

function report(session: Session, { id, wait, failures }: Running): void {
  failures.push(...session.failures.map(({ message, fromServer }) => ({ message, fromServer })))
  const ended = wait.goals.length === 0
  if (ended)
    for (const { message, fromServer } of failures)
      session.warn(fromServer || failures.length > 1 ? message : `error: ${message}`)
  const { stdout, stderr } = session
  if (ended || stdout || stderr)
    session.cluster.host.emit('kubectl', '', {
      id,
      stdout,
      stderr,
      ...(ended && { code: failures.length > 0 ? 1 : 0 }),
    })
}
