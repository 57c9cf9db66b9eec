import { formatFindingLocation, type Finding } from '../../contract/doctor.ts'
import type { Files } from '../../contract/files.ts'
import { hasProgram, type Lab } from '../../contract/lab.ts'
import { ignoredCodeSettings, plainBindFindings } from './code-settings.ts'
import { interpreterFindings, timeZoneFindings } from './interpreter-settings.ts'
import { listPythonLines } from './sources.ts'

/** The settings of a project's programs that have no effect in a lab. */
export function ignoredSettings({ services }: Lab, files: Files): Finding[] {
  const own = services.filter(hasProgram)
  const lines = listPythonLines(own, files)
  return [
    ...own.flatMap((service) => [...interpreterFindings(service, files), ...timeZoneFindings(service, files)]),
    ...ignoredCodeSettings(lines),
    ...plainBindFindings(lines),
  ]
}

/** Adds them to a lab's notes, with which a run begins. */
export function withIgnoredSettings(lab: Lab, files: Files): Lab {
  const notes = ignoredSettings(lab, files).map((one) =>
    `${one.file ? `${formatFindingLocation(one)}: ` : ''}${one.message} ${one.wayOut}`.trim(),
  )
  return notes.length === 0 ? lab : { ...lab, notes: [...new Set([...(lab.notes ?? []), ...notes])] }
}
