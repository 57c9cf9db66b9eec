import { isSameContent, type Files } from '../../../../contract/files.ts'
import type { Lesson } from '../../../../contract/lesson.ts'
import { findComposeFile } from '../../../../lab/compose/compose-files.ts'
import { buildDefaultCompose } from '../../../../lab/compose/default-compose.ts'
import { findSamTemplate } from '../../../../lab/sam/lab.ts'
import { readLab } from '../../../../lab/read-lab.ts'
import { exportProject, type Kit } from '../../../../lab/export/project.ts'
import projectPackages from '../../../../../python/project-packages.lock?raw'
import lock from '../../../../../python/requirements.lock?raw'

const own = import.meta.glob<string>(
  [
    '../../../../../python/native/*.py',
    '../../../../../python/faultline/lab/{lab,records,checks,crashes,experiments,learner_tests,searches,bill,failures,failure_points,invariants,bad_inputs,hints,cluster,images,draw,model}.py',
  ],
  { query: '?raw', import: 'default', eager: true },
)
const kit: Kit = {
  lock,
  projectPackages,
  plugin: Object.fromEntries(Object.entries(own).map(([path, text]) => [path.split('/').at(-1)!, text])),
}

/**
 * [PG13] Turns a workspace into a project for the learner's own machine. If it has no lab that Docker or Kubernetes could run, returns
 * the files and the checks as they are.
 */
export function buildExportedProject(
  { title, checks, faults, start, milestone }: Lesson,
  files: Files,
  hasWorld: boolean,
): Files {
  // Compose ignores the functions of a SAM template, so they cannot be wired.
  const template = findSamTemplate(files, 'root')
  const { lab } = readLab(Object.fromEntries(Object.entries(files).filter(([path]) => path !== template)))
  const isForCompose = findComposeFile(files) !== null || (template === null && buildDefaultCompose(files, '') !== null)
  const written = () =>
    Object.keys(files)
      .filter((path) => !isSameContent(start[path], files[path]))
      .sort()
  return lab === null || !(isForCompose || lab.cluster)
    ? { ...checks, ...files }
    : exportProject(
        { title, files, lab, checks, faults, hasWorld, ...(milestone && { own: written(), isMilestone: true }) },
        kit,
      )
}
