import type { Files } from '../../contract/files.ts'
import type { BuiltImage } from '../../contract/container-image.ts'
import { resolvePath } from '../paths.ts'
import { createProblems } from '../problems.ts'
import { readText } from '../read-text.ts'
import { resolveDockerfileName } from './build.ts'
import { readDockerfile } from './dockerfile.ts'
import { listIgnoredFiles } from './dockerignore.ts'
import { contextTree } from './layer-files.ts'
import { checkUser, buildStages, type BuildStage } from './layer-stages.ts'
import { parseInstructions } from './instructions.ts'

/**
 * [P32] Works out the layers and the cache keys of `docker build FOLDER`. No command is run, so the only files in a
 * layer are the project's own. Source: https://docs.docker.com/build/cache/invalidation/
 */
export function buildImage(files: Files, folder: string): BuiltImage {
  const context = resolvePath('', folder) ?? folder
  const prefix = context === '' ? '' : `${context}/`
  const dockerfile = prefix + resolveDockerfileName(files, resolvePath('', folder) ?? '')
  const problems = createProblems(dockerfile)
  const failed = {
    steps: [],
    layers: [],
    base: '',
    user: '',
    cwd: '/',
    command: [],
    environment: {},
    stopSignal: 'SIGTERM',
  }
  const text = readText(files, dockerfile, problems)
  if (!Object.hasOwn(files, dockerfile))
    problems.add({ line: 1 }, '', `there is no ${dockerfile}`, 'Name the folder that holds the Dockerfile.')
  const read = text === undefined ? null : readDockerfile(text, context, { args: {}, target: undefined }, problems)
  if (text === undefined || read === null || problems.list.length > 0) return { ...failed, problems: problems.list }

  const ignored = new Set(listIgnoredFiles(files, context, dockerfile, problems))
  const sent = Object.keys(files).filter((path) => !ignored.has(path))
  const stages = buildStages(parseInstructions(text), {
    files,
    context: contextTree(sent, context),
  })
  const last = stages.at(-1)!
  checkUser(last, last.userLine)
  // BuildKit skips the stages that the last one does not need.
  const needed = stages.filter((stage) => stage === last || last.needs.has(stage))
  const { layers, base, user, cwd, scope, stopSignal } = last
  const { environment } = scope
  for (const { line, message, help } of needed.flatMap((stage) => stage.problems))
    problems.add({ line }, '', message, help)
  const steps = needed.flatMap((stage) => stepsOf(stage, stages))
  const command = [...(read.entrypoint ?? []), ...(read.command ?? [])]
  return { steps, layers, base, user, cwd, command, environment, stopSignal, problems: problems.list }
}

/** Numbers the steps as `prefixCommand` does in BuildKit's dockerfile2llb/convert.go. */
function stepsOf(stage: BuildStage, stages: BuildStage[]): BuiltImage['steps'] {
  const name = stages.length === 1 ? '' : `${stage.name || `stage-${stages.indexOf(stage)}`} `
  return stage.steps.map((step, i) => ({ ...step, title: `[${name}${i + 1}/${stage.steps.length}] ${step.title}` }))
}
