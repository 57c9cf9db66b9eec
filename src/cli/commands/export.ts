import { buildStarterFiles } from '../../contract/milestones.ts'
import { listUnlockedProjects } from '../../contract/repository.ts'
import { readLab } from '../../lab/read-lab.ts'
import type { ExportInput } from '../../lab/export/export-input.ts'
import { exportProject, readmeName } from '../../lab/export/project.ts'
import { loadWorld } from '../../course/lesson/load.ts'
import { findSamTemplate } from '../../lab/sam/lab.ts'
import { findComposeFile } from '../../lab/compose/compose-files.ts'
import { overlay } from '../../course/lesson/overlay.ts'
import { OK } from '../../node/errors.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { isLessonName, prefixProblemPaths, runnableLesson } from '../../node/find-lessons.ts'
import { LESSON_DECIDES, buildProject, readFolder, withCluster } from '../../node/read-folder.ts'
import { readKit } from '../../node/python-sources.ts'
import { printLine, printJson } from '../output/print.ts'
import { writeNewFolder } from '../../node/output/new-folder.ts'

export interface ExportCommand {
  out: string
  solution?: boolean
  json?: boolean
  cluster?: boolean
}

/** `faultline export PATH --out FOLDER`: writes a lesson or a project so that it runs on the user's own machine. */
export async function exportCommand(from: string, options: ExportCommand): Promise<number> {
  const exported = await readExported(from, options.solution ?? false, options.cluster)
  const project = exportProject(exported, await readKit())
  writeNewFolder(options.out, project)
  if (options.json) printJson({ out: options.out, files: Object.keys(project).sort() })
  else
    printLine(
      `${Object.keys(project).length} files in ${options.out}; its ${readmeName(exported.files)} explains how to run them.`,
    )
  if (exported.isMilestone)
    for (const file of listUnlockedProjects(project))
      process.stderr.write(`${file} has no lock file. Run \`uv lock\` in its folder.\n`)
  return OK
}

export async function readExported(from: string, solution: boolean, cluster?: boolean): Promise<ExportInput> {
  if (!isLessonName(from)) {
    if (solution) throw new UsageError(`--solution: ${from} is a project; only a lesson has a solution.`)
    const { files, checks, lab } = buildProject(from, withCluster(from, (await readFolder(from)).files, cluster))
    if (!lab.cluster && findComposeFile(files) === null && findSamTemplate(files, 'root') !== null)
      throw new UsageError(
        `${from} needs no export: \`sam build && sam local start-api\` runs its template on your machine.`,
      )
    return { title: lab.name, files, lab, checks, faults: [], hasWorld: false }
  }
  if (cluster) throw new UsageError(LESSON_DECIDES)
  const { lesson, folder } = await runnableLesson(from)
  const files = solution ? overlay(lesson.start, lesson.solution) : buildStarterFiles(lesson)
  const read = readLab(files)
  if (read.lab === null)
    throw new UsageError(`the lesson ${from} is broken:`, prefixProblemPaths(folder, read.problems))
  return {
    title: lesson.title,
    files,
    lab: read.lab,
    checks: lesson.checks,
    faults: lesson.faults,
    isMilestone: lesson.milestone !== undefined,
    hasWorld: (await loadWorld(folder)) !== null,
  }
}
