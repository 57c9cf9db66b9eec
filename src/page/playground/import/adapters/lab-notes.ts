import type { Finding } from '../../../../contract/doctor.ts'
import { getFileText, type Files } from '../../../../contract/files.ts'
import { selectServiceFiles } from '../../../../contract/folder.ts'
import { findComposeFile, findComposeOverride } from '../../../../lab/compose/compose-files.ts'
import { examineProject } from '../../../../lab/doctor/examine.ts'
import { appendLines } from '../../../../lab/export/compose-files.ts'
import { resolveServices, type Site } from '../../../../lab/packages/site.ts'
import { getParentFolder } from '../../../../lab/paths.ts'
import { hasLab, unusedManifest } from '../../../../lab/read-lab.ts'

/** [PG11] Names a Compose file in .env if the lab would not find it otherwise. Docker reads that setting too. */
export function withComposeFile(files: Files, compose: string | undefined): { files: Files; notes: string[] } {
  if (compose === undefined || !Object.hasOwn(files, compose)) return { files, notes: [] }
  const found = findComposeFile(files)
  if (found === compose) return { files, notes: [] }
  const setting = `COMPOSE_FILE=${[compose, findComposeOverride(files, getParentFolder(compose)) ?? []].flat().join(':')}`
  if ((found !== null && !found.includes('/')) || typeof files['.env'] === 'object')
    return { files, notes: [`To run \`${compose}\`, add \`${setting}\` to \`.env\`.`] }
  return {
    files: { ...files, '.env': appendLines(getFileText(files, '.env') ?? '', `${setting}\n`) },
    notes: [`\`${setting}\` was added to \`.env\`, so that the lab runs this Compose file.`],
  }
}

/** [PG11] Says so if a project has nothing to run, or manifests that do not run. */
export function labNotes(files: Files): string[] {
  const unused = unusedManifest(files)
  if (unused !== undefined)
    return [
      `\`${unused}\` is not applied. To run the project's Kubernetes manifests instead, open it and choose “Run as a cluster”.`,
    ]
  return hasLab(files)
    ? []
    : [
        'There is nothing to run yet: the top folder has no Compose file, SAM template, Kubernetes manifest, Dockerfile or `main.py`. Add a `compose.yaml` once the project is open.',
      ]
}

/** [PG11] What will not run or will differ, as far as the files and the page's own packages show it. */
export async function findCompatibilityIssues(all: Files, site: () => Promise<Site>): Promise<Finding[]> {
  const files = selectServiceFiles(all)
  if (!hasLab(files)) return []
  // A page that cannot load its list of packages can still import. The project's page reports that failure.
  const packages = await site().catch(() => null)
  const { findings } = await examineProject(files, async (lab) =>
    packages ? resolveServices(files, lab, packages, 'project') : [],
  )
  // `labNotes` reports an unused manifest, with the page's own way out.
  const unused = unusedManifest(files)
  return findings.filter(({ file }) => unused === undefined || file !== unused)
}
