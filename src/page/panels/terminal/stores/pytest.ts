import type { PytestRequest } from '../../../../contract/pytest.ts'
import { getErrorMessage } from '../../../../lib/error-message.ts'
import { Failure } from '../../../../shell/system/errors.ts'
import type { Lesson } from '../../../shared/stores/contract.ts'
import type { ProjectFiles } from '../../../shared/stores/files.ts'
import { readValidLab, buildRunRequest } from '../../../lab/stores/run/request.ts'
import type { LabPorts } from '../../../lab/stores/ports.ts'

export type PytestPorts = Pick<LabPorts, 'runtime' | 'readLab' | 'loadWorld' | 'newId'>

/** The lesson whose lab tests get a copy of; null during a sitting. */
export type TestedLesson = Pick<Lesson, 'id' | 'seeds'> | null

export interface PytestCall extends Pick<PytestRequest, 'args' | 'env'> {
  /** Receives whole lines, without the last line break. */
  print(stream: 'stdout' | 'stderr', lines: string): void
  signal: AbortSignal
}

export const PYTEST_HELP = `    Tests can import the modules of the service whose folder they are in.
    A test that takes the fixture lab gets a fresh copy of all your services:
        def test_health(lab):
            assert lab.get("http://api:8000/health").status_code == 200
    pytest --help lists the options.`

const IN_SITTING = 'The fixture `lab` is not available during a sitting. Tests that import a service’s modules do run.'

/** [U60] Runs pytest on the learner's files, and resolves to its exit code. */
export async function pytest(
  { args, env, print, signal }: PytestCall,
  files: ProjectFiles,
  lesson: TestedLesson,
  ports: PytestPorts,
): Promise<number> {
  if (ports.runtime.pytest === undefined) throw new Failure('pytest cannot run here.')
  const unfinished = { stdout: '', stderr: '' }
  const output = (stream: 'stdout' | 'stderr', text: string): void => {
    const all = unfinished[stream] + text
    const end = all.lastIndexOf('\n')
    unfinished[stream] = all.slice(end + 1)
    if (end >= 0 && !signal.aborted) print(stream, all.slice(0, end))
  }
  try {
    const { lab, problems } = await readValidLab(files, ports)
    const broken = problems.map(({ file, line, message }) => `${file}:${line}: ${message}`)
    const noLab = lesson === null ? IN_SITTING : lab === null ? ['There is no lab.', ...broken].join('\n') : undefined
    const run = buildRunRequest(ports.newId(), files, lab ?? { name: 'tests', services: [] }, lesson?.seeds[0] ?? 1)
    const { code, detail } = await ports.runtime.pytest(
      { run, args, env, ...(noLab !== undefined && { noLab }) },
      { output, signal },
      lesson === null ? undefined : await ports.loadWorld(lesson.id),
    )
    for (const stream of ['stdout', 'stderr'] as const) if (unfinished[stream] !== '') output(stream, '\n')
    // From 124 on, the sandbox has ended the program, and pytest could not say why.
    if (code >= 124) output('stderr', `pytest was stopped: ${detail}\n`)
    return code
  } catch (error) {
    throw new Failure(`pytest could not run: ${getErrorMessage(error)}`)
  }
}
