import { printLine } from './print.ts'

/** What `faultline build` says about a course before it builds. */
export interface Remarks {
  warnings: string[]
  notes: string[]
}

/** [K60] What `faultline build` says about a site. It says the same again while the site is current. */
export interface SiteReport {
  remarks: Remarks
  result: string[]
}

export function printRemarks({ warnings, notes }: Remarks): void {
  for (const warning of warnings) process.stderr.write(`${warning}\n`)
  for (const note of notes) printLine(`${note}\n`)
}
