import type { Files } from '../../../contract/files.ts'
import { listUnlockedProjects } from '../../../contract/repository.ts'
import { getErrorMessage } from '../../../lib/error-message.ts'
import { publishedOf, type LessonStores } from '../../lab/stores/lesson-stores.ts'
import { chooseSecrets } from '../../shared/secrets/choose-secrets.ts'
import { saveAs, plainToast, toast } from '../../design/index.ts'
import { createProjectZip } from './zip.ts'
import type { ProjectStores } from '../stores/types.ts'
import { listWords } from '../../../lib/words.ts'

/** [PG13] Saves the workspace as a zip, with a project that runs on the learner's own machine. */
export async function downloadProject(stores: ProjectStores): Promise<void> {
  const { lesson, playground, project, download, workspace } = stores
  if (download) return download()
  // While the edits are not saved, the download is the only copy that lasts.
  const isBackup = workspace.getState().save.kind === 'memory'
  const title = playground?.card.getState().name
  const name = title === undefined ? (lesson.id.split('/').at(-1) ?? 'lab') : listWords(title).join('-') || 'project'
  try {
    const [exported, extras] = await Promise.all([project(), extrasOf(stores)])
    const whole = { ...extras, ...exported }
    const files = isBackup ? whole : await chooseSecrets(whole, publishedOf(stores), workspace.getState().files)
    if (files === null) return
    // Compose names its project after the folder, which therefore needs a Latin letter or a digit.
    saveAs(`${name}.zip`, createProjectZip(files, /[a-z\d]/i.test(name) ? name : 'project'), 'application/zip')
    const [unlocked] = lesson.milestone ? listUnlockedProjects(files) : []
    if (!Object.hasOwn(files, 'faultline/export.json')) toast(withoutDocker(files), 'degraded')
    else if (unlocked) toast(`Downloaded, but ${unlocked} has no lock file. Run “uv lock” in its folder.`, 'degraded')
  } catch (error) {
    toast(`The project could not be downloaded. ${getErrorMessage(error)}`, 'failed')
  }
}

/** [D18] A milestone is downloaded as a repository. If its services do not run, the learner still gets their files. */
async function extrasOf({ lesson, tryOut }: LessonStores): Promise<Files> {
  if (!lesson.milestone || !tryOut) return {}
  plainToast('Running your services to draw their architecture…')
  try {
    return await (await import('./repository.ts')).repositoryFiles(lesson, tryOut)
  } catch (error) {
    toast(`The download has no diagram, because your services did not run. ${getErrorMessage(error)}`, 'degraded')
    return {}
  }
}

const withoutDocker = (files: Files): string =>
  Object.keys(files).some((path) => /^template\.(ya?ml|json)$/.test(path)) &&
  !Object.keys(files).some((path) => /compose\.ya?ml$/.test(path))
    ? 'Downloaded. This project has no Compose file: run it with “sam build && sam local start-api”.'
    : 'Downloaded without the files for Docker. To get them, fix the problems that stop the lab from starting.'
