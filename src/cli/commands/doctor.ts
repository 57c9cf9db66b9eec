import { existsSync } from 'node:fs'
import path from 'node:path'
import {
  findingTitle,
  formatDifferenceAdvice,
  formatFindingLocation,
  type Finding,
  type Platform,
} from '../../contract/doctor.ts'
import type { Files } from '../../contract/files.ts'
import type { Lab } from '../../contract/lab.ts'
import { noteToFindings, examineProject } from '../../lab/doctor/examine.ts'
import { mergeDuplicateFindings } from '../../lab/doctor/duplicate-findings.ts'
import { listArchiveModules } from '../../lab/packages/wheel.ts'
import { preinstalledPackages } from '../../node/packages/preinstalled.ts'
import type { ServicePackages } from '../../lab/doctor/packages.ts'
import { readServiceRequirements } from '../../lab/packages/service-requirements.ts'
import { formatCodeList } from '../../lab/problems.ts'
import { isCluster } from '../../lab/read-lab.ts'
import { plural } from '../../lib/plural.ts'
import type { Trial } from '../doctor/symptoms.ts'
import { runDoctorTrial } from '../doctor/trial-run.ts'
import { FAILED, OK } from '../../node/errors.ts'
import { filesInFolder, selectProjectFiles, withBefore, withCluster } from '../../node/read-folder.ts'
import { providePackages, withPackages } from '../../node/packages/provide-packages.ts'
import { bad, dim, mark, printLine, printJson, strong } from '../output/print.ts'
import { indent, escapeControlChars } from '../../lib/terminal-text.ts'

export interface DoctorCommand {
  /** Virtual ns. */
  for: number
  /** Whether to start the services. */
  start: boolean
  json?: boolean
  cluster?: boolean
  before?: string[]
}

/** `faultline doctor DIR`: lists everything in a project that will not run, or will differ. */
export async function doctorCommand(dir: string, options: DoctorCommand): Promise<number> {
  const folder = await filesInFolder(dir)
  const files = selectProjectFiles(dir, withCluster(dir, folder.files, options.cluster))
  const {
    findings: all,
    substitutes,
    runnable: lab,
    refused,
    explainModule,
  } = await examineProject(files, (one) => packagesOf(dir, files, one), {
    sandbox: await preinstalledPackages(),
    exists: (name) => existsSync(path.join(dir, name)),
  })
  const runnable = lab && withBefore(lab, files, options.before ?? [])
  // A command may have done what a note asks for.
  const done = (lab?.notes ?? [])
    .filter((note) => !runnable?.notes?.includes(note))
    .flatMap((note) => noteToFindings(note, lab!))
  const read = all.filter(({ message }) => !done.some((one) => one.message === message))
  const tried =
    runnable && options.start
      ? await runDoctorTrial(files, await withPackages(dir, files, runnable, 'project'), {
          duration: options.for,
          refused,
          explainModule,
          isQuiet: options.json ?? false,
        })
      : null
  const leftOut = folder.left.map(({ path: file, why }): Finding => ({
    kind: 'difference',
    file,
    message: `This file is ignored: ${why}.`,
    wayOut: '',
  }))
  const findings = mergeDuplicateFindings(
    [...read, ...leftOut, ...(tried?.findings ?? [])],
    lab?.services.map(({ name }) => name) ?? [],
  )
  if (options.json)
    printJson({
      findings,
      substitutes,
      working: tried?.working ?? null,
      exceptions: tried?.exceptions ?? [],
      responses: tried?.responses ?? [],
    })
  else report(findings, substitutes, tried, options.for, isCluster(files) ? 'Kubernetes' : 'Docker')
  return findings.some(({ kind }) => kind === 'blocker') ? FAILED : OK
}

const NO_PACKAGES: ServicePackages['resolution'] = {
  packages: [],
  replacing: [],
  needed: [],
  packs: [],
  others: [],
  lacking: [],
  pending: [],
}

async function packagesOf(dir: string, files: Files, { services }: Lab): Promise<(ServicePackages | null)[]> {
  const lists = services.map((service) => readServiceRequirements(service, files))
  const provided = await providePackages(dir, lists, 'project')
  return lists.map((declared) => {
    const { resolution = NO_PACKAGES, packages = {} } = provided.get(declared) ?? {}
    return { declared, resolution, modules: Object.values(packages).flatMap(listArchiveModules) }
  })
}

function report(
  findings: readonly Finding[],
  substitutes: readonly string[],
  tried: Trial | null,
  duration: number,
  platform: Platform,
): void {
  const [blockers, differences] = [section('blocker', findings, platform), section('difference', findings, platform)]
  if (differences > 0) printLine(`${dim(formatDifferenceAdvice(platform))}\n`)
  if (substitutes.length > 0) {
    printLine(`${strong('Differences that apply to every lab')} (docs/projects/FIDELITY.md)\n`)
    printLine(`${indent(escapeControlChars(substitutes.join('\n')), '  ')}\n`)
  }
  if (tried === null) printLine('No service was started, so problems that only appear at run time are not listed.')
  else if (tried.working.length > 0)
    printLine(`In a trial run of ${duration / 1e9} s, ${escapeControlChars(formatCodeList(tried.working))} worked.`)
  for (const { service, exception } of tried?.exceptions ?? [])
    printLine(escapeControlChars(`  However, \`${service}\` raised ${exception}`))
  for (const { url, status } of tried?.responses ?? []) printLine(`  GET ${escapeControlChars(url)} got ${status}.`)
  const counts = `${plural(blockers, 'blocker')}, ${plural(differences, 'difference')}`
  printLine(`${mark(blockers === 0)} ${blockers + differences === 0 ? 'No blockers or differences found' : counts}`)
}

/** Prints the findings of one kind, and returns their number. */
function section(kind: Finding['kind'], findings: readonly Finding[], platform: Platform): number {
  const chosen = findings.filter((finding) => finding.kind === kind)
  if (chosen.length > 0) printLine(`${(kind === 'blocker' ? bad : strong)(findingTitle(kind, platform))}\n`)
  for (const finding of chosen) {
    const place = formatFindingLocation(finding)
    printLine(
      indent(
        `${place === '' ? '' : `${strong(escapeControlChars(place))}: `}${escapeControlChars(finding.message)}`,
        '  ',
      ),
    )
    if (finding.wayOut !== '') printLine(indent(escapeControlChars(finding.wayOut), '    '))
    printLine()
  }
  return chosen.length
}
