import { getFileText } from '../../contract/files.ts'
import type { KubeObject } from '../../contract/kubernetes.ts'
import type { LabFiles } from '../compose/compose-files.ts'
import { serverImage } from '../images/supported.ts'
import { resolvePath } from '../paths.ts'
import { readBaseImage, findFolderDockerfile, folderOfImage } from './image-folders.ts'
import { getPodTemplate } from './pods.ts'

/** Whether an object's pods run nginx with a configuration of the project: from a volume, or from their Dockerfile. */
export function runsNginx(files: LabFiles, object: KubeObject): boolean {
  const [container] = getPodTemplate(object)?.spec.containers ?? []
  if (!container) return false
  const folder = folderOfImage(files, container.image)
  if (serverImage(folder === undefined ? container.image : readBaseImage(files, folder))?.system !== 'nginx')
    return false
  const dockerfile =
    folder === undefined ? '' : getFileText(files, resolvePath(folder, findFolderDockerfile(files, folder) ?? '') ?? '')
  return (
    /^[ \t]*(COPY|ADD)\b.* \/etc\/nginx/im.test(dockerfile ?? '') ||
    (container.volumeMounts ?? []).some(({ mountPath }) => mountPath.startsWith('/etc/nginx'))
  )
}
