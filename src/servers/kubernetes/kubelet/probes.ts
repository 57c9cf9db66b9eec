import type { ContainerProbe } from '../../../contract/kubernetes.ts'
import { SECOND, type Ns } from '../../../lib/time.ts'
import { toContainerAction } from './actions.ts'
import { attempt, type Result } from './attempts.ts'
import { stopContainer } from './stop.ts'
import { getCurrentContainer, isInit, report, getContainerStatus, type ProbeKind, type PodContext } from './worker.ts'

/** [KU6] The three probes. Source: kubernetes/pkg/kubelet/prober/worker.go and prober_manager.go. */

const KINDS = ['startup', 'readiness', 'liveness'] as const
const NAMES = { startup: 'Startup', readiness: 'Readiness', liveness: 'Liveness' }
/** When the kubelet sees that a container has started, it probes its readiness without waiting for the next period. */
const FIRST_LOOK = SECOND

const probeOf = (r: PodContext, kind: ProbeKind): ContainerProbe | undefined =>
  isInit(r) ? undefined : getCurrentContainer(r)[`${kind}Probe`]

const notBefore = ({ worker }: PodContext, { initialDelaySeconds = 0 }: ContainerProbe): Ns =>
  worker.startedAt + initialDelaySeconds * SECOND

/** A probe's periods count from the pod's admission. Those within the initial delay are skipped. */
function nextPeriod(r: PodContext, probe: ContainerProbe): Ns {
  const period = probe.periodSeconds * SECOND
  const earliest = Math.max(r.c.host.now + 1, notBefore(r, probe))
  return r.worker.admittedAt + Math.ceil((earliest - r.worker.admittedAt) / period) * period
}

function begin(r: PodContext, kind: ProbeKind): void {
  const probe = probeOf(r, kind)
  if (!probe) return
  const look = r.c.host.now + FIRST_LOOK
  const early = kind === 'readiness' && look >= notBefore(r, probe) ? look : Infinity
  const due = Math.min(early, nextPeriod(r, probe))
  r.worker.probes[kind] = { due, tick: due === early ? due + probe.periodSeconds * SECOND : 0, last: true, streak: 0 }
}

/** The other probes wait for the startup probe. */
export function beginProbes(r: PodContext): void {
  if (probeOf(r, 'startup')) begin(r, 'startup')
  else markStarted(r)
}

function markStarted(r: PodContext): void {
  delete r.worker.probes.startup
  Object.assign(getContainerStatus(r), { started: true, ready: !isInit(r) && !probeOf(r, 'readiness') })
  begin(r, 'readiness')
  begin(r, 'liveness')
}

export function runProbes(r: PodContext): void {
  const { c, worker } = r
  for (const kind of KINDS) {
    const state = worker.probes[kind]
    if (!state || state.due === null || state.due > c.host.now) continue
    const probe = probeOf(r, kind)!
    const action = toContainerAction(getCurrentContainer(r), probe)
    if (typeof action === 'string') {
      // A probe that cannot be made has no result: its container is never ready, and never restarted.
      report(r, 'Warning', 'Unhealthy', `${NAMES[kind]} probe errored and resulted in unknown state: ${action}`)
      state.due = nextPeriod(r, probe)
    } else {
      state.due = null
      state.tick = Math.max(state.tick, nextPeriod(r, probe))
      attempt(r, kind, action, probe.timeoutSeconds * SECOND)
    }
  }
}

export function onProbed(r: PodContext, kind: ProbeKind, { error, warning }: Result): void {
  const state = r.worker.probes[kind]
  if (!state) return
  const probe = probeOf(r, kind)!
  const passed = error === null
  Object.assign(state, {
    // Go's ticker keeps one tick for a probe that outlasts its period, so the next follows at once.
    due: state.tick <= r.c.host.now ? r.c.host.now : nextPeriod(r, probe),
    last: passed,
    streak: state.last === passed ? state.streak + 1 : 1,
  })
  if (!passed) report(r, 'Warning', 'Unhealthy', `${NAMES[kind]} probe failed: ${error}`)
  if (warning) report(r, 'Warning', 'ProbeWarning', `${NAMES[kind]} probe warning: ${warning}`)
  if (state.streak < (passed ? probe.successThreshold : probe.failureThreshold)) return
  if (kind === 'readiness') getContainerStatus(r).ready = passed
  else if (!passed) stopContainer(r, `Container ${getCurrentContainer(r).name} failed ${kind} probe, will be restarted`)
  else if (kind === 'startup') markStarted(r)
}
