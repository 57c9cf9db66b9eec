import { escapeMarkup } from '../../grading/result-formats.ts'
import { deriveUuidUrn } from '../../node/uuid.ts'
import { launchPage } from './lesson-redirect-page.ts'
import type { Entry, Outline, OutlineLesson, OutlinePart } from './outline.ts'
import { ENGLISH } from '../../contract/language.ts'

/**
 * Returns the cmi5.xml of a cmi5 package, with an assignable unit (AU) for each lesson. Source:
 * github.com/AICC/CMI-5_Spec_Current, v1/CourseStructure.xsd
 */
export const courseStructure = (course: Outline): string => `<?xml version="1.0" encoding="UTF-8"?>
<courseStructure xmlns="https://w3id.org/xapi/profiles/cmi5/v1/CourseStructure.xsd">
  <course id="${deriveUuidUrn(course.name)}">${textsOf(course)}</course>
${course.parts.map((part) => blockOf(course, part)).join('\n')}
</courseStructure>
`

const blockOf = (
  course: Outline,
  part: OutlinePart,
): string => `  <block id="${deriveUuidUrn(`${course.name} ${part.name}`)}">
    ${textsOf(part)}
${part.lessons.map((lesson) => unitOf(course, lesson)).join('\n')}
  </block>`

/** Each lesson opens in its own window, because a lab needs the space. */
const unitOf = (
  course: Outline,
  lesson: OutlineLesson,
): string => `    <au id="${deriveUuidUrn(`${course.name} ${lesson.name}`)}" moveOn="CompletedAndPassed" masteryScore="1" launchMethod="OwnWindow">
      ${textsOf(lesson)}
      <url>${launchPage(lesson.name)}</url>
    </au>`

function textsOf({ title, summary, language = ENGLISH }: Entry): string {
  const inLanguage = (text: string): string => `<langstring lang="${language.lang}">${escapeMarkup(text)}</langstring>`
  return `<title>${inLanguage(title)}</title><description>${inLanguage(summary)}</description>`
}
