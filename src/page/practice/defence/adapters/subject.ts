import type { Subject } from '../../../../checks/defence/subject.ts'
import type { SpareEngine } from '../../../../contract/runtime.ts'
import type { LabPorts } from '../../../lab/stores/ports.ts'
import { buildGradedRun, readValidLab } from '../../../lab/stores/run/request.ts'
import { gradedFiles, gradedLab, type Files, type Lesson } from '../../../shared/stores/contract.ts'

/** Returns the learner's passing files as they are graded, with an engine to run them. */
export async function openSubject(
  lesson: Lesson,
  own: Files,
  ports: Pick<LabPorts, 'readLab' | 'loadWorld' | 'runtime' | 'newId'>,
): Promise<Subject> {
  const { files } = gradedFiles(lesson, own)
  const [graded, asWritten] = [await readValidLab(files, ports), await readValidLab(own, ports)]
  if (graded.lab === null) throw new Error(graded.problems.map(({ message }) => message).join(' '))
  const lab = gradedLab(lesson, graded.lab, asWritten.lab)
  const run = buildGradedRun(ports.newId(), files, lab, lesson)
  const world = await ports.loadWorld(lesson.id)

  // One engine does it all, because a second would take longer to start than any wait for the first.
  const engine = async () => (await ports.runtime.spareEngines?.(run, true))?.at(-1) ?? ports.runtime
  const runtime: SpareEngine = {
    check: async (...given) => (await engine()).check(...given),
    exec: async (...given) => (await engine()).exec(...given),
  }
  return { lesson, run, runtime, world }
}
