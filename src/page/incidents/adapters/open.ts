import { applyChanges } from '../../../checks/defence/releases.ts'
import { listMoments } from '../../../checks/incident/debrief.ts'
import { drawIncidents } from '../../../checks/incident/draw.ts'
import { markIncident, tryTests } from '../../../checks/incident/mark.ts'
import { playIncident } from '../../../checks/incident/play.ts'
import type { LessonPorts } from '../../lesson/stores/ports.ts'
import { PROGRAM } from '../../practice/defence/adapters/program.ts'
import { openSubject } from '../../practice/defence/adapters/subject.ts'
import { takeTurns } from '../../practice/defence/stores/turns.ts'
import type { Files, Lesson } from '../../shared/stores/contract.ts'
import { createIncidents, type IncidentApp, type Incidents } from '../stores/incidents.ts'
import type { IncidentLab } from '../stores/lab.ts'

async function openLab(lesson: Lesson, own: Files, ports: LessonPorts): Promise<IncidentLab> {
  const subject = { ...(await openSubject(lesson, own, ports)), program: PROGRAM }
  const { urgently, patient } = takeTurns(subject.runtime)
  return {
    lesson,
    run: subject.run,
    async draw(options, signal) {
      const drawn = drawIncidents({ ...subject, runtime: patient(signal), signal }, { ...options, count: 1 })
      for await (const first of drawn) return first
      return null
    },
    apply: (changes) => applyChanges(subject.run.files, changes),
    play: (incident, files) => urgently(() => playIncident(subject, incident, files)),
    listMoments,
    runTests: (source, files) => urgently(() => tryTests(subject, source, files)),
    mark: (incident, work) => urgently(() => markIncident(subject, incident, work)),
  }
}

export const openIncidents = (app: IncidentApp, ports: LessonPorts): Incidents =>
  createIncidents(app, { ...ports, openLab: (lesson, files) => openLab(lesson, files, ports) })
