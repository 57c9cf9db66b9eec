import { drawChallenges } from '../../../../checks/defence/draw.ts'
import { markAnswer } from '../../../../checks/defence/mark.ts'
import { runOwnTests } from '../../../../checks/defence/own-tests.ts'
import { runWith, type Subject } from '../../../../checks/defence/subject.ts'
import type { SpareEngine } from '../../../../contract/runtime.ts'
import { gradedFiles, gradedLab, type Files, type Lesson } from '../../../shared/stores/contract.ts'
import type { DefenceLab } from '../stores/lab.ts'
import { takeTurns } from '../stores/turns.ts'
import { openBench, type BenchPorts } from '../../trial/stores/bench.ts'
import { buildGradedRun, readValidLab } from '../../../lab/stores/run/request.ts'
import { linkToProof } from './proof-link.ts'
import type { LabPorts } from '../../../lab/stores/ports.ts'

type DefencePorts = BenchPorts & Pick<LabPorts, 'links'>

/** `own`: the files that have passed. `program`: the Python that draws challenges. */
export async function openDefenceLab(
  lesson: Lesson,
  own: Files,
  program: Files,
  ports: DefencePorts,
): Promise<DefenceLab> {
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
  const { urgently, patient } = takeTurns(runtime)
  const subject: Subject = { lesson, run, runtime, world }
  return {
    lesson,
    files,
    async openBench(offers, change) {
      const projects = change ? { files: runWith(subject, change).files, baseline: files } : { files }
      const bench = await openBench(
        { lesson, lab, offers, ...projects },
        { ...ports, runtime: { ...ports.runtime, ...runtime } },
      )
      return { ...bench, run: (actions) => urgently(() => bench.run(actions)) }
    },
    runTests: (source) => urgently(() => runOwnTests(subject, source)),
    mark: (challenge, answer) => urgently(() => markAnswer(subject, challenge, answer)),
    draw: (options, signal) =>
      drawChallenges({ ...subject, runtime: patient(signal), signal }, { ...options, program }),
    linkToProof: ({ change, proof }) =>
      urgently(() => linkToProof(lesson, { ...subject, run: runWith(subject, change) }, proof, ports)),
  }
}
