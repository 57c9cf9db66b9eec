import { mkdir, readdir, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { bytesOf } from '../../contract/files.ts'
import { starterOf } from '../../contract/milestones.ts'
import { readLab } from '../../lab/read-lab.ts'
import type { Exported } from '../../lab/export/exported.ts'
import { exportProject, readmeName } from '../../lab/export/project.ts'
import { loadWorld } from '../../course/lesson/load.ts'
import { templateIn } from '../../lab/sam/lab.ts'
import { composeFileIn } from '../../lab/compose/compose-files.ts'
import { overlay } from '../../course/lesson/overlay.ts'
import { OK } from '../../node/errors.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { isLessonName, problemsUnder, runnableLesson } from '../../node/find-lessons.ts'
import { LESSON_DECIDES, projectIn, readFolder, withCluster } from '../../node/read-folder.ts'
import { readKit } from '../../node/python-sources.ts'
import { say, sayJson } from '../output/print.ts'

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
  if ((await readdir(options.out).catch(() => [])).length > 0)
    throw new UsageError(`--out ${options.out} is not empty. Name a new folder, so that nothing in this one is lost.`)
  for (const [name, content] of Object.entries(project)) {
    const file = path.join(options.out, name)
    await mkdir(path.dirname(file), { recursive: true })
    await writeFile(file, bytesOf(content))
  }
  if (options.json) sayJson({ out: options.out, files: Object.keys(project).sort() })
  else
    say(
      `${Object.keys(project).length} files in ${options.out}; its ${readmeName(exported.files)} says how to run them.`,
    )
  return OK
}

export async function readExported(from: string, solution: boolean, cluster?: boolean): Promise<Exported> {
  if (!isLessonName(from)) {
    if (solution) throw new UsageError(`--solution: ${from} is a project; only a lesson has a solution.`)
    const { files, checks, lab } = projectIn(from, withCluster(from, (await readFolder(from)).files, cluster))
    if (!lab.cluster && composeFileIn(files) === null && templateIn(files, 'root') !== null)
      throw new UsageError(
        `${from} needs no export: \`sam build && sam local start-api\` runs its template on your machine.`,
      )
    return { title: lab.name, files, lab, checks, faults: [], hasWorld: false }
  }
  if (cluster) throw new UsageError(LESSON_DECIDES)
  const { lesson, folder } = await runnableLesson(from)
  const files = solution ? overlay(lesson.start, lesson.solution) : starterOf(lesson)
  const read = readLab(files)
  if (read.lab === null) throw new UsageError(`the lesson ${from} is broken:`, problemsUnder(folder, read.problems))
  return {
    title: lesson.title,
    files,
    lab: read.lab,
    checks: lesson.checks,
    faults: lesson.faults,
    hasWorld: (await loadWorld(folder)) !== null,
  }
}
