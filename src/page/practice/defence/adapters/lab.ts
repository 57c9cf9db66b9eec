import { drawChallenges } from '../../../../checks/defence/draw.ts'
import { markAnswer } from '../../../../checks/defence/mark.ts'
import { runOwnTests } from '../../../../checks/defence/own-tests.ts'
import { runWith } from '../../../../checks/defence/subject.ts'
import type { Files, Lesson } from '../../../shared/stores/contract.ts'
import type { DefenceLab } from '../stores/lab.ts'
import { takeTurns } from '../stores/turns.ts'
import { openBench, type BenchPorts } from '../../trial/stores/bench.ts'
import { linkToProof } from './proof-link.ts'
import { openSubject } from './subject.ts'
import type { LabPorts } from '../../../lab/stores/ports.ts'

type DefencePorts = BenchPorts & Pick<LabPorts, 'links'>

/** `own`: the files that have passed. `program`: the Python that draws challenges. */
export async function openDefenceLab(
  lesson: Lesson,
  own: Files,
  program: Files,
  ports: DefencePorts,
): Promise<DefenceLab> {
  const subject = await openSubject(lesson, own, ports)
  const { runtime } = subject
  const { files, lab } = subject.run
  const { urgently, patient } = takeTurns(runtime)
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
