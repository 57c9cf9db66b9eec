import { getFileText, type Files } from '../../contract/files.ts'
import { hasProgram, type Lab, type SourceProblem } from '../../contract/lab.ts'
import type { Hunk, ServiceFolder, SittingRules, Task, WrongRepair } from '../../contract/sitting.ts'
import { formatCodeList } from '../../lab/problems.ts'
import { readLab } from '../../lab/read-lab.ts'
import { plural } from '../../lib/plural.ts'
import { applyHunks, PatchError, reverseHunks } from '../diff/apply-diff.ts'
import { filterActiveTasks } from '../sitting/draw-tasks.ts'
import { planWithTasks, withValues, type SittingLesson } from '../sitting/plan.ts'
import { computeMaxPoints } from '../sitting/score.ts'
import { isDeployable } from '../sitting/rules.ts'
import { readDiff } from '../diff/parse-diff.ts'
import { findDrawProblems } from './draw-variants.ts'
import type { ParsedFrontmatter } from './frontmatter.ts'
import { filesUnder, foldersUnder } from './overlay.ts'
import { taskSchema } from './schema.ts'
import { readYaml } from './yaml.ts'

/** Minutes. Without a limit, a candidate could read the tasks of an official exam, pause, and solve them at leisure. */
const EXAM_PAUSE = 10

interface Given {
  id: string
  start: Files
  lab: Lab
  front: ParsedFrontmatter
}

/** Reads the rules and the folder tasks/ of a drill or an exam. Returns nothing for other lessons. */
export function readSitting(
  files: Files,
  { id, start, lab, front }: Given,
  problems: SourceProblem[],
): { sitting?: SittingRules; wrongRepairs?: WrongRepair[] } {
  const { sitting: given, minutes, points, draw } = front.data!
  if (given === undefined) return {}
  const report = (path: string[], message: string, help: string): void =>
    void problems.push({ file: 'lesson.md', line: front.lineOf(...path), key: path.join('.'), message, help })
  const owned = ownedIn(lab)
  const witness = owned.find(({ name }) => name === given.witness)
  if (witness === undefined) {
    report(
      ['sitting', 'witness'],
      `there is no service ${given.witness} that is built from a folder of its own`,
      `The services: ${formatCodeList(owned.map(({ name }) => name))}.`,
    )
    return {}
  }
  const before = problems.length
  const names = foldersUnder(files, 'tasks')
  const tasks = names.flatMap((name) => readTask(name, files, { ...given, start, owned }, problems) ?? [])
  const wrongRepairs = names.flatMap((task) =>
    Object.keys(filesUnder(files, `tasks/${task}/wrong`)).map((name) => ({
      task,
      name: name.replace(/\.diff$/, ''),
      hunks: diffAt(files, `tasks/${task}/wrong/${name}`, problems),
    })),
  )
  const sitting: SittingRules = {
    count: given.tasks,
    ...(given.always ? { always: [...new Set(given.always)] } : {}),
    ...(given.tasksWithServices ? { tasksWithServices: given.tasksWithServices } : {}),
    every: given.every,
    pause: given.pause ?? (given.badge ? EXAM_PAUSE : null),
    pass: Number.parseInt(given.pass, 10) / 100,
    budget: given.budget,
    report: given.report,
    daily: given.daily,
    solutions: given.solutions,
    badge: given.badge,
    witness,
    services: owned.filter(({ folder }) => folder !== witness.folder),
    tasks,
  }
  if (names.length < sitting.count)
    report(
      ['sitting', 'tasks'],
      `${sitting.count} tasks are drawn, but tasks/ has only ${names.length}`,
      'Add a folder for each task: docs/teaching/SITTINGS.md.',
    )
  const lack = problems.length === before ? lackOfKinds(sitting) : null
  if (lack) report(['sitting', 'always'], lack.message, lack.help)
  if ((sitting.count - 1) * sitting.every + 1 >= minutes)
    report(
      ['sitting', 'every'],
      'the last task would arrive after the time is up',
      'Lower `every`, or raise `minutes`.',
    )
  if (points !== computeMaxPoints(sitting))
    report(
      ['points'],
      `this sitting is worth ${computeMaxPoints(sitting)} points`,
      `Write points: ${computeMaxPoints(sitting)}.`,
    )
  if (draw !== undefined) report(['draw'], 'a sitting draws values for each task', 'Move `draw` into task.yaml.')
  const unused = ['solution', 'checks', 'mutants'].find((folder) => Object.keys(filesUnder(files, folder)).length > 0)
  if (unused !== undefined)
    report(
      ['sitting'],
      `a sitting does not use ${unused}/`,
      'Its tasks have probes and solutions of their own. Delete the folder.',
    )
  if (problems.length === before) problems.push(...misfits({ id, minutes, start, sitting }, wrongRepairs))
  return { sitting, wrongRepairs }
}

const ownedIn = (lab: Lab): ServiceFolder[] =>
  lab.services
    .filter(hasProgram)
    .filter(({ workload = 'Deployment' }) => workload === 'Deployment')
    .map(({ name, context, workload }) => ({
      name,
      folder: context.replace(/^\.\/|\/$/g, ''),
      ...(workload ? { inCluster: true as const } : {}),
    }))
    .filter(({ folder }) => folder !== '' && folder !== '.')

/** [Z14] Why these tasks cannot fill a sitting that has one of each kind; null if they can. */
function lackOfKinds(sitting: SittingRules): { message: string; help: string } | null {
  const { always = [], tasksWithServices, count } = sitting
  const tasks = filterActiveTasks(sitting.tasks)
  const missing = always.find((wanted) => !tasks.some(({ kind }) => kind === wanted))
  if (missing !== undefined)
    return { message: `no task is of the kind ${missing}`, help: `Write \`kind: ${missing}\` in a task.yaml.` }
  if (always.length > count)
    return { message: 'there are more kinds than a sitting has tasks', help: 'Raise `tasks`, or name fewer kinds.' }
  // The kinds may leave no room for another task that brings a service.
  const fitting = tasks.filter(({ services }) => tasksWithServices === undefined || services === undefined)
  const [needed, ordinary] = [count - always.length, fitting.filter(({ kind }) => kind === undefined).length]
  if (ordinary >= needed) return null
  return {
    message: `a sitting needs ${plural(needed, 'task')} without a kind, and tasks/ has ${ordinary}`,
    help: 'Only one task of each kind is drawn. Add a task without `kind`, or lower `tasks`.',
  }
}

/** What a task is read against: two keys of `sitting`, and the platform with its services. */
interface Setting {
  report: boolean
  always?: string[] | undefined
  start: Files
  owned: ServiceFolder[]
}

const TASK_FILE = /^(task\.yaml|probe\.py|(start|bug|deploy|solution|wrong\/[^/]+)\.diff)$/

function readTask(name: string, files: Files, setting: Setting, problems: SourceProblem[]): Task | null {
  const folder = `tasks/${name}`
  const own = filesUnder(files, folder)
  const report = (file: string, message: string, help: string): null => {
    problems.push({ file: `${folder}/${file}`, line: 1, key: '', message, help })
    return null
  }
  for (const file of Object.keys(own))
    if (!TASK_FILE.test(file))
      report(
        file,
        'a task does not use this file',
        'Its files: task.yaml, probe.py, start.diff, bug.diff, deploy.diff, solution.diff, wrong/NAME.diff.',
      )
  const [source, probe] = [getFileText(own, 'task.yaml'), getFileText(own, 'probe.py')]
  if (source === undefined)
    return report(
      'task.yaml',
      `the task ${name} has no task.yaml`,
      'Add one with title, skill, from, subject and mail.',
    )
  if (probe === undefined)
    return report(
      'probe.py',
      `the task ${name} has no probe.py`,
      'Add one with async def probe(), which fails until the task is done.',
    )
  const { data } = readYaml(source, taskSchema, `${folder}/task.yaml`, problems)
  if (data === null) return null
  if (setting.report && data.report === undefined)
    return report(
      'task.yaml',
      'the sitting has a report, and this task has no model answer',
      'Add `report` with service, felt, cause, repair and prevention.',
    )
  if (data.kind !== undefined && !setting.always?.includes(data.kind))
    return report(
      'task.yaml',
      `the lesson does not ask for the kind ${data.kind}`,
      'Name it under `sitting.always` in lesson.md, or remove `kind`.',
    )
  problems.push(
    ...findDrawProblems(own, data.draw ?? {}).map((problem) => ({ ...problem, file: `${folder}/${problem.file}` })),
  )
  const [start, bug, deploy, solution] = ['start', 'bug', 'deploy', 'solution'].map((kind) =>
    diffAt(files, `${folder}/${kind}.diff`, problems),
  ) as [Hunk[], Hunk[], Hunk[], Hunk[]]
  if (!['bug', 'deploy', 'solution'].some((kind) => `${kind}.diff` in own))
    return report(
      'solution.diff',
      `the task ${name} has no solution`,
      'Add solution.diff, or a bug.diff or deploy.diff that the solution reverts.',
    )
  const services = servicesAddedBy(start, setting, (message, help) => report('start.diff', message, help))
  const { releases } = data
  if (releases && !services.some((one) => one.inCluster && one.name === releases.deployment))
    return report(
      'task.yaml',
      `start.diff adds no Deployment ${releases.deployment} to release`,
      'Name one that it adds, or remove `releases`.',
    )
  return {
    name,
    title: data.title,
    skill: data.skill,
    ...(data.kind === undefined ? {} : { kind: data.kind }),
    ...(data.added === undefined ? {} : { added: data.added }),
    ...(data.retired === undefined ? {} : { retired: data.retired }),
    mail: { from: data.from, subject: data.subject, text: data.mail },
    minutes: data.minutes,
    probe,
    bug: [...start, ...bug],
    ...(services.length > 0 ? { services } : {}),
    deploy,
    ...(releases ? { releases } : {}),
    draw: Object.fromEntries(Object.entries(data.draw ?? {}).map(([key, values]) => [key, values.map(String)])),
    solution: solution.length > 0 ? solution : reverseHunks([...bug, ...deploy]),
    ...(data.report ? { report: data.report } : {}),
  }
}

/** [Z15] The services that a task's start.diff adds to the platform. */
function servicesAddedBy(
  hunks: Hunk[],
  { start, owned }: Setting,
  report: (message: string, help: string) => void,
): ServiceFolder[] {
  if (hunks.length === 0) return []
  try {
    const { lab, problems } = readLab(applyHunks(start, hunks))
    for (const { file, message, help } of problems) report(`with this diff, ${file} has an error: ${message}`, help)
    return lab ? ownedIn(lab).filter(({ name }) => !owned.some((one) => one.name === name)) : []
  } catch (error) {
    if (!(error instanceof PatchError)) throw error
    report(`this diff does not apply: ${error.message}`, 'start.diff applies to the platform, before bug.diff.')
    return []
  }
}

function diffAt(files: Files, path: string, problems: SourceProblem[]): Hunk[] {
  const text = getFileText(files, path)
  return text === undefined ? [] : readDiff(text, path, problems)
}

/** Diffs that do not fit the platform: each task by itself, and each two that can be drawn together. */
function misfits(lesson: SittingLesson, wrongRepairs: WrongRepair[]): SourceProblem[] {
  const { tasks, count } = lesson.sitting
  const problem = (task: Task, message: string, help: string): SourceProblem => ({
    file: `tasks/${task.name}/task.yaml`,
    line: 1,
    key: '',
    message,
    help,
  })
  const alone = tasks.flatMap((task) => {
    const why = misfitOf(
      lesson,
      [task],
      wrongRepairs.filter((one) => one.task === task.name),
    )
    return why === ''
      ? []
      : [problem(task, why, 'bug.diff applies to the platform, deploy.diff after it, and each repair after both.')]
  })
  if (alone.length > 0 || count === 1) return alone
  return tasks.flatMap((task, i) =>
    tasks.slice(0, i).flatMap((other) => {
      const why =
        addedTwice(task, other) ||
        overwritten(task, other) ||
        overwritten(other, task) ||
        misfitOf(lesson, [task, other], []) ||
        misfitOf(lesson, [other, task], [])
      return why === ''
        ? []
        : [
            problem(
              task,
              `it cannot be drawn together with ${other.name}: ${why}`,
              'Make the two tasks change different lines, or different files.',
            ),
          ]
    }),
  )
}

/** `faultline check` plays all tasks together, so even two of one kind need different services. */
function addedTwice({ services = [] }: Task, other: Task): string {
  const same = services.find(({ name }) => other.services?.some((one) => one.name === name))
  return same === undefined ? '' : `both add the service ${same.name}`
}

/** A deployment replaces whole files, and with them a candidate's repair of another task. */
function overwritten({ deploy, name }: Task, other: Task): string {
  const path = [...other.deploy, ...other.solution].find((hunk) => deploy.some((one) => one.path === hunk.path))?.path
  return path === undefined ? '' : `${name} deploys ${path}, which ${other.name} changes too`
}

function misfitOf(lesson: SittingLesson, tasks: Task[], wrongRepairs: WrongRepair[]): string {
  try {
    const plan = planWithTasks(lesson, 1, tasks)
    const deployed = applyHunks(
      plan.platform,
      plan.tasks.flatMap(({ deploy }) => deploy),
    )
    const repairs = [
      plan.tasks.flatMap(({ solution }) => solution),
      ...wrongRepairs.map(({ hunks }) => withValues(hunks, plan.tasks[0]!.drawn)),
    ]
    for (const hunks of repairs) applyHunks(deployed, hunks)
    const fixed = [...repairs.flat(), ...plan.tasks.flatMap(({ deploy }) => deploy)].find(
      ({ path }) => !isDeployable(path, plan),
    )
    return fixed ? `${fixed.path} cannot be deployed while the lab runs` : ''
  } catch (error) {
    if (error instanceof PatchError) return `a diff does not apply: ${error.message}`
    throw error
  }
}
