import { terminalSpec, type JudgeSpec } from '../../checks/grade/judge-process.ts'
import { runChecks, type CheckDeps } from '../../checks/grade/run-checks.ts'
import { testedServices } from '../../checks/grade/tested-services.ts'
import type { Lab, LabService } from '../../contract/lab.ts'
import { TEST_LIMITS } from '../../contract/limits.ts'
import type { PytestListener, PytestRequest } from '../../contract/pytest.ts'
import type { ExecResult } from '../../contract/runtime.ts'
import type { Program } from './run-program.ts'

interface PytestDeps extends Pick<CheckDeps, 'createWorld' | 'realNow' | 'searches'> {
  run(program: Program): Promise<ExecResult>
  output: PytestListener['output']
  isCancelled(): boolean
}

/** [U60] Runs the learner's tests as a check's judge would, but with their own arguments and pytest's own report. */
export async function runPytest(request: PytestRequest, deps: PytestDeps): Promise<ExecResult> {
  const { run, noLab } = request
  const tested = testedServices(request)
  if (tested.length > 1) deps.output('stdout', sharedPython(tested))
  const spec: JudgeSpec = terminalSpec(request, tested.length === 1 ? tested[0]!.context : null)
  let exit: ExecResult = { code: 0, detail: '' }
  const judge: CheckDeps['judge'] = async (_spec, serve) => {
    const call = async (text: string): Promise<string> => {
      if (deps.isCancelled()) return JSON.stringify({ error: 'interrupted' })
      const isRefused = noLab !== undefined && (JSON.parse(text) as { op?: unknown }).op === 'open'
      return isRefused ? JSON.stringify({ now: 0, problem: noLab, log: [] }) : serve(text)
    }
    exit = await deps.run({ ...spec, ...packagesOf(tested, run.lab), name: 'tests', call, limits: TEST_LIMITS })
    return exit
  }
  await runChecks({ run, checks: {}, seeds: [run.seed] }, { ...deps, judge }, { result() {}, log() {} })
  return exit
}

const sharedPython = (services: readonly LabService[]): string =>
  'These tests belong to several services, whose modules may have the same names. If an import fails, test one at a ' +
  `time: ${services.map(({ context }) => `pytest ${context || '.'}`).join(', or ')}\n`

/** The tests can import what their services have installed. */
function packagesOf(services: readonly LabService[], lab: Lab): Pick<Program, 'packages' | 'older' | 'pins'> {
  const names = services.flatMap(({ packages = [] }) => packages)
  const { older, pins } = services.length === 1 ? services[0]! : ({} as Partial<LabService>)
  return {
    packages: Object.fromEntries(Object.entries(lab.packages ?? {}).filter(([name]) => names.includes(name))),
    ...(older && { older }),
    ...(pins && { pins }),
  }
}
