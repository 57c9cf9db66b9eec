import path from 'node:path'
import { stringify } from 'yaml'
import { isSameContent, getFileText, selectTextFiles, type Files } from '../../contract/files.ts'
import type { SourceProblem } from '../../contract/lab.ts'
import { filesUnder, overlay } from '../../course/lesson/overlay.ts'
import { slug } from '../../course/lesson/slug.ts'
import type { Source } from './course.ts'
import { convertText } from './text.ts'
import { countWords } from '../../lib/word-patterns.ts'

/** The service whose folder contains the lesson's files. */
const SERVICE = 'site'
const URL = `http://${SERVICE}:8000/`
const COMPOSE = `services:
  ${SERVICE}:
    build: ./${SERVICE}
    command: python -m http.server 8000
    ports: ["8000:8000"]
`

/** Names the folder that this one extends. It is not part of the lesson, like files that only npm or git needs. */
const CONFIG = '.tk-config.json'
const NO_FILE = /(^|\/)(\.tk-config\.json|\.keep|\.gitkeep|package-lock\.json|yarn\.lock|pnpm-lock\.yaml|bun\.lockb?)$/

/** Returns a folder's files, laid over those of the folder that it extends. */
function layered(files: Files, folder: string, above: readonly string[] = []): Files {
  const own = filesUnder(files, folder)
  const [, base] = /"extends"\s*:\s*"([^"]+)"/.exec(getFileText(own, CONFIG) ?? '') ?? []
  const below = base === undefined ? folder : path.posix.join(folder, base)
  return overlay(
    [folder, ...above].includes(below) ? {} : layered(files, below, [folder, ...above]),
    Object.fromEntries(Object.entries(own).filter(([name]) => !NO_FILE.test(name))),
  )
}

const inService = (files: Files): Files =>
  Object.fromEntries(Object.entries(files).map(([name, file]) => [`${SERVICE}/${name}`, file]))

/** Returns the files of a template for the new course. */
export const templateFiles = (files: Files, name: string): Files => ({
  'compose.yaml': COMPOSE,
  ...inService(layered(files, `src/templates/${name}`)),
})

/** Returns the course's name for the template. It may be any text, so templateFolder makes a folder name of it. */
export const resolveTemplateName = ({ front, above }: Source): string =>
  [front, ...above].find(({ template }) => template !== undefined)?.template ?? 'default'

export const templateFolder = (name: string): string => slug(name) || 'default'

/** Returns the files of a new lesson's folder. `addresses`: the ids of all lessons by their old addresses. */
export function lessonFiles(
  files: Files,
  source: Source,
  addresses: ReadonlyMap<string, string>,
  lost: SourceProblem[],
): Files {
  const { folder, front } = source
  const { file } = front
  const start = layered(files, `${folder}/_files`)
  const all = overlay(layered(files, `src/templates/${resolveTemplateName(source)}`), start)
  const solution = Object.fromEntries(
    Object.entries(layered(files, `${folder}/_solution`)).filter(
      ([name, content]) => !isSameContent(content, all[name]),
    ),
  )
  const title = front.title ?? folder.split('/').at(-1)!
  const pictures: Files = {}
  const text = convertText(front.lines, {
    title,
    read: (kind, name) => getFileText(kind === 'file' ? all : overlay(all, solution), name),
    place: (name) => (Object.hasOwn(all, name) || Object.hasOwn(solution, name) ? `${SERVICE}/${name}` : undefined),
    picture: (address) => {
      const place = address.startsWith('/') ? `public${address}` : path.posix.join(folder, address)
      const name = `images/${path.posix.basename(place)}`
      if (files[place] === undefined) return undefined
      pictures[name] = files[place]
      return name
    },
    lesson: (address) => addresses.get(path.posix.resolve(source.address, address).replace(/\/$/, '')),
    lost: (line, message, help) => void lost.push({ file, line: front.line + line, key: '', message, help }),
  })
  const sources = linksIn(text)
  if (sources.length === 0)
    lost.push({
      file,
      line: front.line,
      key: '',
      message: 'the text has no link to use as a source',
      help: "List the lesson's references in `sources`. TutorialKit is there as a placeholder.",
    })
  const changed = selectTextFiles(solution)
  if (Object.keys(changed).length === 0)
    lost.push({
      file,
      line: 1,
      key: '',
      message: 'the lesson has no solution that differs from its files',
      help: 'Give the learner something to do: write solution/ and checks/.',
    })
  const open = [front.focus?.replace(/^\//, '') ?? '', ...Object.keys(start), ...Object.keys(all)].find((name) =>
    Object.hasOwn(all, name),
  )
  const words = countWords(text)
  return {
    'lesson.md': `---\n${stringify({
      title,
      summary: front.meta ?? firstSentence(text) ?? title,
      objectives: [title],
      minutes: Math.min(240, Math.ceil(words / 150) + 5),
      template: templateFolder(resolveTemplateName(source)),
      open: [open === undefined ? 'compose.yaml' : `${SERVICE}/${open}`],
      seeds: [1],
      points: 1,
      sources: sources.length > 0 ? sources : [{ title: 'TutorialKit', url: 'https://tutorialkit.dev' }],
    })}---\n\n${text}\n`,
    ...pictures,
    ...under('start', inService(start)),
    ...under('solution', inService(solution)),
    ...(Object.keys(changed).length === 0 ? {} : { 'checks/test_files.py': checkText(changed) }),
  }
}

const under = (folder: string, files: Files): Files =>
  Object.fromEntries(Object.entries(files).map(([name, file]) => [`${folder}/${name}`, file]))

const linksIn = (text: string): { title: string; url: string }[] =>
  [
    ...new Map(
      [...text.matchAll(/\[([^\]]+)\]\((https:\/\/[^)\s]+)/g)].map(([, title, url]) => [
        url!,
        { title: title!.replaceAll('`', ''), url: url! },
      ]),
    ).values(),
  ]
    .filter(({ url }) => globalThis.URL.canParse(url))
    .slice(0, 5)

/** Returns the first sentence of the first paragraph. */
function firstSentence(text: string): string | undefined {
  const paragraph = text.split(/\n\s*\n/).find((one) => /^[\p{L}\p{N}*_["'`]/u.test(one))
  const plain = paragraph
    ?.replace(/\[([^\]]*)\]\([^)]*\)/g, '$1')
    .replace(/[*_`]/g, '')
    .replace(/\s+/g, ' ')
    .trim()
  return plain === undefined ? undefined : (/^.{10,200}?[.!?](?=\s|$)/.exec(plain)?.[0] ?? plain.slice(0, 200))
}

/** Returns a check for what the old course could check: whether the files equal those of the solution. */
const checkText = (
  solution: Record<string, string>,
): string => `"""Compares the learner's files with the solution. Replace this with checks of what the program does: docs/teaching/CHECKS.md."""

import pytest

SOLUTION = {
${Object.entries(solution)
  .map(
    ([name, text]) =>
      `    ${JSON.stringify(name.split('/').map(encodeURIComponent).join('/'))}: ${JSON.stringify(text)},`,
  )
  .join('\n')}
}


@pytest.mark.hint("Compare your files with what the text asks for.")
def test_files(lab):
    """The files are those of the solution"""
    for path, expected in SOLUTION.items():
        found = lab.get("${URL}" + path)
        assert found.status == 200, f"{path} is missing"
        assert found.text.split() == expected.split(), f"{path} differs from the solution"
`
