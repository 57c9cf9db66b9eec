import { getFileText, type Files } from '../../contract/files.ts'
import { CLUSTER_FILE } from '../../contract/cluster-files.ts'
import { findComposeFile } from '../../lab/compose/compose-files.ts'
import type { Lab, SourceProblem } from '../../contract/lab.ts'
import type { LoadedLesson, SavedFault, SavedRequest } from '../../contract/lesson.ts'
import { isCluster, readLab } from '../../lab/read-lab.ts'
import { defineSameLab } from '../../lab/reload/affected-services.ts'
import { formatCodeList, findClosestName } from '../../lab/problems.ts'
import type { MarkdownExtras } from './markdown-extras.ts'
import { readFrontmatter, type ParsedFrontmatter } from './frontmatter.ts'
import { readEditableFiles } from './editable-files.ts'
import { readHarmlessMutations } from './harmless-mutations.ts'
import { pickImages } from './images.ts'
import { inheritMilestoneFiles, type EarlierMilestone } from './inherit-files.ts'
import type { LessonTargets } from './links.ts'
import { renderProse } from './markdown.ts'
import { readMutants } from './mutants.ts'
import { listDefinedChecks, namesOfChecks } from '../../contract/check-names.ts'
import { groupBy } from '../../lib/group-by.ts'
import { overlay } from './overlay.ts'
import { readReviews } from './reviews.ts'
import { readSitting } from './sitting.ts'
import { slug } from './slug.ts'
import type { Frontmatter } from './schema.ts'
import { buildStarterFiles } from '../../contract/milestones.ts'
import { withStepDiffs } from './step-diffs.ts'

export interface ParseOptions extends LessonTargets {
  /** NN-part/NN-lesson */
  id: string
  /** The lesson's place in its part. */
  order: number
  /** Replaces the title in the frontmatter. */
  title?: string | undefined
  part: { id: string; title: string; order: number }
  /** The base projects by name: the folders of sandbox-templates/. */
  templates: Record<string, Files>
  /** The libraries that this text needs: see markdown-extras.ts. */
  extras: MarkdownExtras
  /** The milestones that the lesson continues, in their order. */
  continued?: readonly EarlierMilestone[]
  /** Puts pictures into the text itself, because no site serves them. */
  embedsImages?: boolean
  /** Makes each list of problems. A list can end the parsing by throwing when it gets too long. */
  createList?: () => SourceProblem[]
}

const EMPTY: Frontmatter = {
  title: '',
  summary: '',
  objectives: [],
  minutes: 0,
  open: [],
  seeds: [1],
  points: 0,
  requests: [],
  faults: [],
  sources: [],
}

/**
 * Makes a lesson from the files of its folder (with paths relative to the folder). Never throws: errors are in
 * `problems`, also with relative paths. A lesson with problems must not be run or shown.
 */
export function parseLesson(files: Files, options: ParseOptions): LoadedLesson {
  const {
    id,
    order,
    title: retitled,
    part,
    templates,
    extras,
    continued = [],
    embedsImages,
    createList = (): SourceProblem[] => [],
    ...lessonTargets
  } = options
  const problems = createList()
  const front = readFrontmatter(getFileText(files, 'lesson.md') ?? '', 'lesson.md', problems)
  const data = front.data ?? { ...EMPTY, title: id }
  const title = retitled ?? data.title
  const template = readTemplate(data.template, templates, front, problems)
  const { solution, checks, milestone, ...own } = inheritMilestoneFiles(continued, files, front, problems)
  const given = overlay(template ?? {}, own.start)
  const start = data.cluster ? asCluster(given, solution) : given
  const requests = data.requests.map(savedRequest)
  const faults: SavedFault[] = data.faults
  const targets = { files: overlay(solution, start), solution, requests, faults, ...lessonTargets }
  const images = pickImages(files)
  // Without its frontmatter, a lesson has no template, requests or faults, and without its template no files. Problems
  // that follow from this are not reported.
  const following = front.data && template ? problems : createList()
  if (front.data && template) checkOpen(front, Object.keys(start), problems)
  if (front.data) checkParts(front, { solution, checks }, problems)
  const { lab, problems: labProblems } = readLab(start)
  const counted = readEditableFiles(front, { start, solution }, lab, following)
  const conditions = {
    faults,
    requests,
    files: Object.keys(targets.files),
    checks: namesOfChecks(checks),
    services: listServices(lab, start, solution),
  }
  const inText = createList()
  const { prose, predictions, script, ...text } = renderProse(front.body, {
    title,
    file: 'lesson.md',
    line: front.bodyLine,
    targets,
    conditions,
    id,
    images,
    embedsImages,
    extras,
    problems: inText,
  })
  const steps = withStepDiffs(text.steps, files, buildStarterFiles({ start, milestone }), inText)
  following.push(...inText)
  const inMutants = createList()
  const solved = overlay(buildStarterFiles({ start, milestone }), solution)
  const mutants = readMutants(files, { solved, checkNames: conditions.checks }, inMutants)
  const harmless = readHarmlessMutations(files, inMutants)
  const reviews =
    front.data && template
      ? readReviews(files, { solved, requests, faults, isMilestone: milestone !== undefined }, inMutants)
      : []
  problems.push(...inMutants)
  following.push(...labProblems.map((p) => ({ ...p, file: sourceOf(p.file, files, data.template) })))
  const { sitting, wrongRepairs } = front.data && lab ? readSitting(files, { id, start, lab, front }, problems) : {}
  const { summary, objectives, minutes, open, seeds, points, guards, sources, runtime, layout, introduces } = data
  const lesson = {
    id,
    part,
    order,
    title,
    summary,
    objectives,
    minutes,
    open,
    seeds,
    points,
    start,
    solution,
    checks,
    requests,
    faults,
    prose,
    sources,
    ...(steps.length === 0 ? {} : { steps }),
    ...(predictions.length === 0 ? {} : { predictions }),
    ...(script.some((cue) => cue.is === 'figure') ? { figures: {} } : {}),
    ...(data.added === undefined ? {} : { added: data.added }),
    ...(data.splitFrom === undefined ? {} : { splitFrom: data.splitFrom }),
    ...(data.optional ? { isOptional: true as const } : {}),
    ...(runtime === undefined ? {} : { runtime }),
    ...(layout === undefined ? {} : { layout }),
    ...(introduces === undefined ? {} : { introduces }),
    ...(milestone ? { milestone } : {}),
    ...(sitting ? { sitting } : {}),
    ...(guards ? { guards } : {}),
    ...counted,
    ...(data.machinesDiffer === undefined ? {} : { machinesDiffer: data.machinesDiffer }),
  }
  return {
    lesson,
    mutants,
    script,
    lab,
    problems,
    fatal: problems.filter((problem) => !inText.includes(problem) && !inMutants.includes(problem)),
    ...(harmless.length === 0 ? {} : { harmless }),
    ...(wrongRepairs ? { wrongRepairs } : {}),
    ...(reviews.length === 0 ? {} : { reviews }),
    ...(Object.keys(images).length === 0 ? {} : { images }),
  }
}

/** The text may name a service that the learner has yet to add. */
function listServices(starter: Lab | null, start: Files, solution: Files): string[] {
  const solved = overlay(start, solution)
  const labs = defineSameLab(start, solved) ? [starter] : [starter, readLab(solved).lab]
  return [...new Set(labs.flatMap((lab) => lab?.services.map(({ name }) => name) ?? []))]
}

/** Adds the file that chooses a cluster, unless the starter and the solution are clusters without it. */
function asCluster(start: Files, solution: Files): Files {
  if (isCluster(start) && isCluster(overlay(start, solution))) return start
  const compose = findComposeFile(start)
  const beside = compose
    ? `# These services run beside the cluster, unless it has one of the same name:\n${compose}\n`
    : ''
  return {
    ...start,
    [CLUSTER_FILE]: `# The lab is a Kubernetes cluster, which starts with these manifests:\nk8s\n${beside}`,
  }
}

function readTemplate(
  name: string | undefined,
  templates: Record<string, Files>,
  { lineOf }: ParsedFrontmatter,
  problems: SourceProblem[],
): Files | null {
  if (name === undefined) return {}
  if (Object.hasOwn(templates, name)) return templates[name]!
  const near = findClosestName(name, Object.keys(templates))
  problems.push({
    file: 'lesson.md',
    line: lineOf('template'),
    key: 'template',
    message: `there is no template ${name}`,
    help: `${near ? `Did you mean ${near}? ` : ''}Templates: ${formatCodeList(Object.keys(templates))}; they are the folders of sandbox-templates/.`,
  })
  return null
}

function checkOpen({ data, lineOf }: ParsedFrontmatter, names: string[], problems: SourceProblem[]): void {
  for (const [i, path] of (data?.open ?? []).entries()) {
    if (names.includes(path)) continue
    const near = findClosestName(path, names)
    problems.push({
      file: 'lesson.md',
      line: lineOf('open', i),
      key: 'open',
      message: `open names ${path}, which the learner does not get`,
      help: `${near ? `Did you mean ${near}? ` : ''}Files: ${formatCodeList(names)}.`,
    })
  }
}

type Parts = Pick<LoadedLesson['lesson'], 'solution' | 'checks'>

function checkParts({ data, lineOf }: ParsedFrontmatter, parts: Parts, problems: SourceProblem[]): void {
  const report = (line: number, key: string, message: string, help: string): void =>
    void problems.push({
      file: 'lesson.md',
      line,
      key,
      message,
      help,
    })
  if (Object.keys(parts.solution).length === 0 && !data?.sitting) {
    report(1, '', 'the lesson has no solution', 'Put the solved files under solution/, at their project paths.')
  }
  if (namesOfChecks(parts.checks).length === 0 && !data?.sitting) {
    report(1, '', 'the lesson has no checks', 'Write def test_...(lab) functions in checks/test_NAME.py.')
  }
  for (const [file, text] of Object.entries(parts.checks))
    for (const [node, [, again]] of groupBy(listDefinedChecks(file, text), (check) => check.node)) {
      const help = 'Python keeps only the last definition. Give each a unique name.'
      if (again) problems.push({ file, line: again.line, key: '', message: `${node} is defined twice`, help })
    }
  for (const key of ['requests', 'faults'] as const) {
    const names = data?.[key].map((item) => item.name) ?? []
    const again = names.findIndex((name, i) => names.slice(0, i).some((before) => slug(before) === slug(name)))
    if (again >= 0)
      report(
        lineOf(key, again),
        key,
        `two ${key} are called ${names[again]}`,
        'Give each a unique name, because links refer to them by name.',
      )
  }
}

function savedRequest({
  name,
  method,
  url,
  headers,
  json,
  body,
  timeout,
  times,
}: Frontmatter['requests'][number]): SavedRequest {
  const pairs = Object.entries(headers)
  const typed = pairs.some(([header]) => header.toLowerCase() === 'content-type')
  const isJson = json !== undefined
  return {
    name,
    method,
    url,
    ...(timeout === undefined ? {} : { timeout }),
    ...(times === undefined ? {} : { times }),
    headers: isJson && !typed ? [...pairs, ['content-type', 'application/json']] : pairs,
    body: isJson ? JSON.stringify(json, null, 2) : (body ?? ''),
  }
}

/**
 * The source of a learner's file with a problem: the one in start/, or that of the template (beside lessons/) if start/
 * has none.
 */
function sourceOf(path: string, files: Files, template: string | undefined): string {
  return `start/${path}` in files || template === undefined
    ? `start/${path}`
    : `../../../sandbox-templates/${template}/${path}`
}
