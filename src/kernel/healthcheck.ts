import { ASSUMED_HEALTH, type Healthcheck } from '../contract/lab.ts'
import type { ProcessOutput } from '../contract/process.ts'
import { msToNs } from '../lib/time.ts'
import { enqueueInput } from './inbox.ts'
import { emit, processAt, schedule, getProcessService, unschedule, type Kernel } from './kernel.ts'
import type { CallOutcome, ProcessState } from './state.ts'
import { startProbe } from './net/http-client.ts'

const START_INTERVAL = 5000

/**
 * Schedules the next health check as Docker does. The first probe runs one interval after the start, each further one
 * an interval after the previous has ended. `retries` failures in a row make the process unhealthy; failures of probes
 * that began within the start period do not count. During that period the interval is `start_interval` until a probe
 * succeeds. Source: https://github.com/moby/moby/blob/master/daemon/health.go
 */
export function scheduleProbe(k: Kernel, p: number): void {
  const process = processAt(k, p)
  const check = getProcessService(k, process).healthcheck
  if (!check) return
  const isStarting = process.healthy === null && k.state.now - process.startedAt < msToNs(check.startPeriodMs)
  const interval = isStarting ? (check.startIntervalMs ?? START_INTERVAL) : check.intervalMs
  schedule(k, k.state.now + msToNs(interval), { kind: 'probe', p, generation: process.generation })
}

export function onProbe(k: Kernel, p: number, generation: number): void {
  const process = processAt(k, p)
  const check = getProcessService(k, process).healthcheck
  if (!check || !isAlive(process, generation)) return
  process.probedAt = k.state.now
  const { probe, timeoutMs } = check
  if (probe.kind === 'assumed') conclude(k, p, assumed(k, process))
  else if (probe.kind !== 'command') startProbe(k, p, probe, timeoutMs)
  else {
    const timeout = msToNs(timeoutMs)
    const outcome = { ok: false, error: `the command took longer than ${timeoutMs / 1000} s` } as const
    enqueueInput(k, p, { kind: 'check', argv: probe.argv, timeout })
    process.checkSeq = schedule(k, k.state.now + timeout, { kind: 'probed', p, generation, outcome })
  }
}

const PASSED: CallOutcome = { ok: true, status: 0 }

const assumed = (k: Kernel, process: ProcessState): CallOutcome =>
  process.ready || getProcessService(k, process).ports.length === 0
    ? PASSED
    : { ok: false, error: 'it does not listen on any of its ports' }

function conclude(k: Kernel, p: number, outcome: CallOutcome): void {
  schedule(k, k.state.now, { kind: 'probed', p, generation: processAt(k, p).generation, outcome })
}

/** Takes the result of a health check's command, unless that has timed out. */
export function onChecked(
  k: Kernel,
  p: number,
  { code, output, lacks }: Extract<ProcessOutput, { kind: 'checked' }>,
): void {
  const process = processAt(k, p)
  if (process.checkSeq === undefined) return
  unschedule(k, process.checkSeq)
  delete process.checkSeq
  const reason = lacks ?? (code === 127 ? output.split(/\.? Commands here/)[0] : undefined)
  if (reason === undefined)
    return conclude(
      k,
      p,
      code === 0 ? PASSED : { ok: false, error: `the command ended with ${code}${output && `: ${output}`}` },
    )
  if (!process.toldAssumed) {
    const message = `its health check cannot run in a lab, so ${ASSUMED_HEALTH}: ${reason}`
    emit(k, 'problem', process.name, { code: 'healthcheck', message })
  }
  process.toldAssumed = true
  conclude(k, p, assumed(k, process))
}

/** Returns true if the process has just become healthy or unhealthy, because others may wait for that. */
export function onProbed(k: Kernel, p: number, generation: number, outcome: CallOutcome): boolean {
  const process = processAt(k, p)
  const check = getProcessService(k, process).healthcheck
  if (!check || !isAlive(process, generation)) return false
  delete process.checkSeq
  const isAny = check.probe.kind === 'http' && check.probe.any === true
  const error = outcome.ok
    ? outcome.status >= 400 && !isAny
      ? `the probe got status ${outcome.status}`
      : null
    : outcome.error
  const becomes = judge(k, process, check, error)
  // Scheduled after the verdict, because the interval depends on it.
  scheduleProbe(k, p)
  return becomes
}

function judge(k: Kernel, process: ProcessState, check: Healthcheck, error: string | null): boolean {
  if (error === null) {
    process.failedProbes = 0
    if (process.healthy === true) return false
    process.healthy = true
    emit(k, 'process.healthy', process.name, {})
    return true
  }
  if (process.healthy === null && process.probedAt - process.startedAt < msToNs(check.startPeriodMs)) return false
  process.failedProbes++
  if (process.failedProbes >= check.retries && process.healthy !== false) {
    process.healthy = false
    emit(k, 'process.unhealthy', process.name, {
      detail: `${process.failedProbes} probes failed in a row; the last: ${error}`,
    })
    return true
  }
  return false
}

const isAlive = (process: ProcessState, generation: number): boolean =>
  process.phase === 'running' && process.generation === generation
