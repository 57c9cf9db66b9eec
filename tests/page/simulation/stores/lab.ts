import type { Pace } from '../../../../src/contract/commands.ts'
import type { CheckRequest, Verdict } from '../../../../src/contract/grade.ts'
import type { SandboxRuntime } from '../../../../src/contract/runtime.ts'
import { SECOND } from '../../../../src/lib/time.ts'
import { checkResult, fakeRuntime, type FakeRun } from '../../fake-runtime.ts'

/** A file with this line passes the checks. */
export const SOLVED = '# solved\n'

const KILLED = 'The sandbox has stopped unexpectedly.'
const onKill = new Set<() => void>()

export function killSandbox(): void {
  for (const kill of onKill) kill()
  onKill.clear()
}

function check({ run }: CheckRequest): Promise<Verdict> {
  const isPassed = JSON.stringify(run.files).includes(SOLVED.trim())
  const result = { ...checkResult('checks/test.py::test_it', isPassed ? 'passed' : 'failed'), hint: 'Look again.' }
  return new Promise((resolve, reject) => {
    onKill.add(() => reject(new Error(KILLED)))
    setTimeout(resolve, 300, { results: [result], points: isPassed ? 10 : 0, pointsMax: 10, error: '' })
  })
}

/** Keeps time and logs its commands, as the kernel does, but has no services. */
function drive(run: FakeRun) {
  const due = [...run.request.commands]
  let [now, steps, isKilled] = [0, 0, false]
  let timer: ReturnType<typeof setTimeout> | undefined
  function reach(t: number, pace: Pace): void {
    if (run.stopped || isKilled) return
    while (due.length > 0 && due[0]!.t <= t) run.emit({ kind: 'command', process: '', ...due.shift()! })
    run.clock((now = Math.max(now, t)), pace)
    if (pace.mode === 'paced') timer = setTimeout(reach, 500, now + SECOND / 2, pace)
  }
  function setPace(pace: Pace): void {
    clearTimeout(timer)
    timer = setTimeout(() => (pace.mode === 'until' ? reach(pace.t, { mode: 'paused' }) : reach(now, pace)))
  }
  onKill.add(() => {
    isKilled = true
    if (!run.stopped) run.end('crashed', KILLED)
  })
  setPace({ mode: 'paused' })
  return {
    pace: setPace,
    send(command: FakeRun['commands'][number]) {
      if (!isKilled) run.emit({ kind: 'command', process: '', t: ++now, step: steps++, command })
    },
  }
}

export async function localRuntime(): Promise<SandboxRuntime> {
  const runtime = fakeRuntime({ check })
  return {
    ...runtime,
    async start(request, listener) {
      const starting = runtime.start(request, listener)
      const driven = drive(runtime.last())
      return { ...(await starting), ...driven }
    },
  }
}
