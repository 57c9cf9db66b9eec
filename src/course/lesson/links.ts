import type { Token } from 'markdown-it'
import { getFileText, type Files } from '../../contract/files.ts'
import { KUBECTL_VERBS, kubectlLine, manifestArguments, getKubectlVerb } from '../../contract/kubectl.ts'
import { PANELS } from '../../contract/panels.ts'
import type { SavedFault, SavedRequest } from '../../contract/lesson.ts'
import { formatCodeList, findClosestName } from '../../lab/problems.ts'
import { percentDecode } from '../../lib/percent-decode.ts'
import { listDefinitions } from '../../lib/python-definitions.ts'
import { splitWords } from '../../lib/shell-split.ts'
import { fullName, resolveLessonName, suggestLessonName, type Library } from './lesson-names.ts'
import { findBySlug, slug } from './slug.ts'

/** What a link to a lesson can name. */
export interface LessonTargets {
  /** The ids of all lessons of the course. */
  lessons: string[]
  /** All lessons that exist, in the course or not. Those of the course by default. */
  library?: Library
  /** Collects the ids of lessons that are linked to, but left out of the course. */
  unlinked?: Set<string>
}

/** The possible targets of links in a lesson's text. */
export interface LinkTargets extends LessonTargets {
  /** The starter's files, and those that only the solution has. */
  files: Files
  solution: Files
  faults: SavedFault[]
  requests: SavedRequest[]
}

interface Target {
  attribute: string
  names: string[]
  find: (name: string) => string | undefined
}

/**
 * Converts live links. An author writes [break it](fault:slow-payments); the page gets <a href="#" data-fault="Slow
 * payments"> with the exact name of the saved fault or request, and adds the action. panel: takes one of PANELS, file:
 * a path with an optional #name, #"text" or #L12. Returns what is wrong, or null.
 */
export function rewriteLink(link: Token, targets: LinkTargets): { message: string; help: string } | null {
  const href = String(link.attrGet('href'))
  if (href.startsWith('lesson:')) return rewriteToLesson(link, percentDecode(href.slice(7)), targets)
  if (href.startsWith('do:')) {
    // The learner does it by hand, so only the words remain.
    Object.assign(link, { hidden: true, meta: { byHand: percentDecode(href.slice(3)) } })
    return null
  }
  if (href.startsWith('kubectl:')) return rewriteKubectl(link, percentDecode(href.slice(8)), targets)
  const match = /^(panel|fault|request|file):(.*)$/.exec(href)
  if (!match) return rewriteOutside(link, href)
  const [, kind = '', written = ''] = match
  const whole = percentDecode(written)
  const hasPlace = kind === 'file' && !Object.hasOwn(targets.files, whole)
  const [name = '', place] = hasPlace ? whole.split(/#(".+"$|[^#]*$)/s) : [whole]
  const target = targetOf(kind, targets)
  const found = target.find(name)
  if (found === undefined) {
    const near = findClosestName(name, target.names)
    const all =
      target.names.length > 0 ? formatCodeList(target.names.map((n) => `${kind}:${n}`)) : `no ${kind}s in this lesson`
    return {
      message: `the link ${href} has no target`,
      help: `${near ? `Did you mean ${kind}:${near}? ` : ''}There are: ${all}.`,
    }
  }
  link.attrSet('href', '#')
  link.attrSet(target.attribute, found)
  if (place === undefined) return null
  if (place.startsWith('"')) return pointAtText(link, found, place.replace(/^"|"$/g, ''), targets)
  return /^L\d+$/.test(place)
    ? pointAtLine(link, found, place.slice(1), targets)
    : pointAtName(link, found, place, targets)
}

/** [D60] Returns the actions of a do: link, as they are written. */
export const getHandActions = ({ meta }: Token): string | undefined => (meta as { byHand?: string } | null)?.byHand

/** [D9] Accepts every name of a lesson (lesson-names.ts). Of a link to one that is left out, only the text remains. */
function rewriteToLesson(
  link: Token,
  name: string,
  { lessons, library = { own: lessons, builtIn: [] }, unlinked }: LessonTargets,
): { message: string; help: string } | null {
  const found = resolveLessonName(name, library)
  if (found.length > 1)
    return { message: `several lessons are called ${name}`, help: `There are: ${formatCodeList(found.map(fullName))}.` }
  const id = found[0]?.id
  if (id === undefined) {
    const near = suggestLessonName(name, library)
    return {
      message: `there is no lesson ${name}`,
      help: `${near === null ? '' : `Did you mean lesson:${near}? `}There are: ${formatCodeList(lessons)}.`,
    }
  }
  if (lessons.includes(id)) {
    link.attrSet('href', `#/lesson/${id}`)
    link.attrSet('data-lesson', id)
  } else {
    link.hidden = true
    unlinked?.add(id)
  }
  return null
}

/** [KU11] The page gets the whole command line, as the terminal shows it. */
function rewriteKubectl(
  link: Token,
  written: string,
  { files }: LinkTargets,
): { message: string; help: string } | null {
  const wrong = (why: string, help: string) => ({ message: `the link kubectl:${written} ${why}`, help })
  const { words, error } = splitWords(written)
  if (error !== '') return wrong('cannot be run', `The link is one command, and ${error}.`)
  const verb = getKubectlVerb(words)
  if (!KUBECTL_VERBS.includes(verb)) {
    const near = findClosestName(verb, [...KUBECTL_VERBS])
    return wrong(
      'does not name a kubectl command',
      `${near ? `Did you mean ${near}? ` : ''}Write what follows the word kubectl, as in [the pods](<kubectl:get pods>).`,
    )
  }
  const paths = Object.keys(files)
  for (const place of manifestArguments(words)) {
    if (place === '' || paths.some((path) => path === place || path.startsWith(`${place}/`))) continue
    const near = findClosestName(place, paths)
    return wrong(`names ${place}, which the lesson does not have`, near ? `Did you mean ${near}?` : 'Add the file.')
  }
  link.attrSet('href', '#')
  link.attrSet('data-kubectl', kubectlLine(words))
  link.attrSet('title', kubectlLine(words))
  return null
}

function pointAtLine(
  link: Token,
  file: string,
  line: string,
  { files }: LinkTargets,
): { message: string; help: string } | null {
  const last = (getFileText(files, file) ?? '').replace(/\n$/, '').split('\n').length
  if (Number(line) < 1 || Number(line) > last)
    return {
      message: `${file} has no line ${line}`,
      help: `It has ${last} lines: write file:${file}#L${last}, or leave #L${line} out.`,
    }
  link.attrSet('data-line', line)
  return null
}

function pointAtText(
  link: Token,
  file: string,
  text: string,
  { files }: LinkTargets,
): { message: string; help: string } | null {
  const lines = (getFileText(files, file) ?? '').split('\n').flatMap((line, i) => (line.includes(text) ? i + 1 : []))
  if (lines.length !== 1)
    return {
      message: `${file} has "${text}" in ${lines.length === 0 ? 'no line' : `${lines.length} lines`} of the starter`,
      help: 'Quote a part of the line that no other line has.',
    }
  link.attrSet('data-line', String(lines[0]))
  return null
}

/** The page looks for the name in the learner's version of the file. The learner may have yet to write it. */
function pointAtName(
  link: Token,
  file: string,
  name: string,
  { files, solution }: LinkTargets,
): { message: string; help: string } | null {
  const definitionsIn = (version: Files) => listDefinitions(getFileText(version, file) ?? '')
  const given = definitionsIn(files)
  const names = [...new Set([...given.keys(), ...definitionsIn(solution).keys()])]
  if (!names.includes(name)) {
    const near = names.find((one) => one.endsWith(`.${name}`)) ?? findClosestName(name, names)
    const others = names.length > 0 ? `It has ${formatCodeList(names)}. ` : ''
    return {
      message: `${file} has no function, class or global variable \`${name}\``,
      help: `${near ? `Did you mean #${near}? ` : others}To link to a line, quote a part of it: #"TEXT".`,
    }
  }
  link.attrSet('data-name', name)
  if (given.has(name)) link.attrSet('data-line', String(given.get(name)))
  return null
}

function targetOf(kind: string, { files, faults, requests }: LinkTargets): Target {
  const exact = (attribute: string, names: readonly string[]): Target => ({
    attribute,
    names: [...names],
    find: (name) => names.find((n) => n === name),
  })
  const saved = (attribute: string, items: { name: string }[]): Target => ({
    attribute,
    names: items.map((i) => slug(i.name)),
    find: (name) =>
      findBySlug(
        name,
        items.map((i) => i.name),
      ),
  })
  if (kind === 'panel') return exact('data-panel', PANELS)
  if (kind === 'file') return exact('data-file', Object.keys(files))
  return kind === 'fault' ? saved('data-fault', faults) : saved('data-request', requests)
}

function rewriteOutside(link: Token, href: string): { message: string; help: string } | null {
  if (href.startsWith('#')) return null
  if (!/^https:\/\//.test(href)) {
    return {
      message: `the link ${href} is not supported in a lesson`,
      help: 'Use https://..., #section, lesson:, panel:, fault:, request:, file:, kubectl: or do:.',
    }
  }
  link.attrSet('target', '_blank')
  link.attrSet('rel', 'noopener noreferrer')
  return null
}
