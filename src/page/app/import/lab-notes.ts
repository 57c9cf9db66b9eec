import { textOf, type Files } from '../../../contract/files.ts'
import { servicesIn } from '../../../contract/folder.ts'
import { composeFileIn, overrideIn } from '../../../lab/compose/compose-files.ts'
import { withLines } from '../../../lab/export/compose-files.ts'
import { folderOf } from '../../../lab/paths.ts'
import { hasLab, readLab } from '../../../lab/read-lab.ts'
import { plural } from '../../../lib/plural.ts'

/** [PG11] Names a Compose file in .env if the lab would not find it otherwise. Docker reads that setting too. */
export function withComposeFile(files: Files, compose: string | undefined): { files: Files; notes: string[] } {
  if (compose === undefined || !Object.hasOwn(files, compose)) return { files, notes: [] }
  const found = composeFileIn(files)
  if (found === compose) return { files, notes: [] }
  const setting = `COMPOSE_FILE=${[compose, overrideIn(files, folderOf(compose)) ?? []].flat().join(':')}`
  if ((found !== null && !found.includes('/')) || typeof files['.env'] === 'object')
    return { files, notes: [`To run \`${compose}\`, add \`${setting}\` to \`.env\`.`] }
  return {
    files: { ...files, '.env': withLines(textOf(files, '.env') ?? '', `${setting}\n`) },
    notes: [`\`${setting}\` was added to \`.env\`, so that the lab runs this Compose file.`],
  }
}

/** [PG11] Says why a project cannot start as it is, if its lab already shows that. */
export function labNotes(files: Files): string[] {
  if (!hasLab(files))
    return [
      'There is nothing to run yet: the top folder has no Compose file, SAM template, Dockerfile or `main.py`. Add a `compose.yaml` once the project is open.',
    ]
  const [first, ...others] = readLab(servicesIn(files)).problems
  if (first === undefined) return []
  const more = others.length > 0 ? ` The editor shows ${plural(others.length, 'more problem')}.` : ''
  return [
    `The project cannot start as it is. \`${first.file}\`, line ${first.line}: ${first.message}. ${first.help}${more}`,
  ]
}
