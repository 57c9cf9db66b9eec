import { escapeMarkup } from '../../grading/result-formats.ts'
import { launchPage } from './lesson-redirect-page.ts'
import type { Outline, OutlineLesson, OutlinePart } from './outline.ts'

/** The longest title that the schema of IMS Content Packaging 1.1.2 takes. */
const MAX_TITLE_LENGTH = 200
const titleOf = (text: string): string =>
  `<title>${escapeMarkup([...text].slice(0, MAX_TITLE_LENGTH).join(''))}</title>`

/** The identifier of the SCO for the whole course. With another one, a platform would lose its learners' results. */
const COURSE = 'course'

/**
 * Returns the imsmanifest.xml of a SCORM 1.2 package. `files`: all other files in the package but the lessons' launch
 * pages.
 *
 * The whole course is one SCO unless `perLesson` is set, because Moodle by default takes the highest score of any SCO
 * as the grade (scorm_grade_user_attempt in mod/scorm/locallib.php). There is no adlcp:masteryscore: with one,
 * platforms mark learners who leave halfway as failed.
 */
export function imsManifest({ name, title, parts }: Outline, files: readonly string[], perLesson: boolean): string {
  const items = perLesson
    ? parts.map(itemOfPart)
    : [`      <item identifier="${COURSE}" identifierref="site">${titleOf(title)}</item>`]
  const site = `    <resource identifier="site" type="webcontent" adlcp:scormtype="${perLesson ? 'asset' : 'sco'}" href="index.html">
${files.map((file) => `      <file href="${escapeMarkup(encodeURI(file))}"/>`).join('\n')}
    </resource>`
  return `<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="${name}" version="1.0" xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2" xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
  <metadata><schema>ADL SCORM</schema><schemaversion>1.2</schemaversion></metadata>
  <organizations default="organization">
    <organization identifier="organization">
      ${titleOf(title)}
${items.join('\n')}
    </organization>
  </organizations>
  <resources>
${[...(perLesson ? parts.flatMap(({ lessons }) => lessons.map(resourceOf)) : []), site].join('\n')}
  </resources>
</manifest>
`
}

/** Returns the identifiers of the SCOs in a manifest that `imsManifest` wrote. */
export const extractScoIds = (manifest: string): string[] =>
  Array.from(manifest.matchAll(/<item identifier="([^"]+)" identifierref=/g), ([, identifier]) => identifier!)

/** Returns the identifiers of the SCOs that `imsManifest` writes. */
export const listScos = (outline: Outline, perLesson: boolean): string[] =>
  extractScoIds(imsManifest(outline, [], perLesson))

export const isPerLesson = (scos: readonly string[]): boolean => !scos.includes(COURSE)

const itemOfPart = ({ name, title, lessons }: OutlinePart): string => `      <item identifier="${name}">
        ${titleOf(title)}
${lessons.map((lesson) => `        <item identifier="${lesson.name}" identifierref="${lesson.name}-page">${titleOf(lesson.title)}</item>`).join('\n')}
      </item>`

const resourceOf = ({
  name,
}: OutlineLesson): string => `    <resource identifier="${name}-page" type="webcontent" adlcp:scormtype="sco" href="${launchPage(name)}">
      <file href="${launchPage(name)}"/>
      <dependency identifierref="site"/>
    </resource>`
