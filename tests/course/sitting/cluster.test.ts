import { lesson as sample } from '../../page/fakes.ts'
import { expect, it } from 'vitest'
import { applyEdition } from '../../../src/course/editions/apply-edition.ts'
import { editionOf } from '../../../src/course/lesson/archive/edition-of.ts'
import type { FileEdits } from '../../../src/contract/files.ts'
import { actionText } from '../../../src/course/sitting/action-text.ts'
import { rolloutRestart } from '../../../src/course/sitting/cluster.ts'
import {
  buildDeployCommands,
  planSitting,
  planWithTasks,
  type Plan,
  type SittingLesson,
} from '../../../src/course/sitting/plan.ts'
import { computeSittingEnd } from '../../../src/course/sitting/ending.ts'
import { computeSittingEdition, explainForbiddenCommand } from '../../../src/course/sitting/rules.ts'
import { readLab } from '../../../src/lab/read-lab.ts'
import { SECOND } from '../../../src/lib/time.ts'
import { CLUSTER_QUIZ, quiz, read } from './quiz.ts'

const lesson = await quiz(CLUSTER_QUIZ)
const planFor = (task: string): Plan =>
  planWithTasks(
    lesson,
    1,
    lesson.sitting.tasks.filter(({ name }) => name === task),
  )
const [plan, plain] = [planFor('bye'), planFor('hi')]

it('[Z17] only a sitting that draws the task has a cluster, beside its Compose services', () => {
  const { services, cluster } = readLab(plan.files).lab!
  expect([services.map(({ name }) => name), cluster?.manifests]).toEqual([
    ['shop', 'outside', 'news'],
    ['k8s/news.yaml'],
  ])
  expect(readLab(plain.files).lab!.cluster).toBeUndefined()
})

it.each([
  ['k8s/news.yaml', true],
  ['k8s/more/new.yml', true],
  ['news/main.py', true],
  ['news/Dockerfile', true],
  ['news/pyproject.toml', false],
  ['shop/Dockerfile', false],
  ['faultline.cluster', false],
  ['outside/task_1.py', false],
  ['k8s/../outside/new.yaml', false],
])('[Z2] [Z17] kubectl may bring %s: %s', (path, isAllowed) => {
  const command = { type: 'kubectl' as const, id: 'a', args: ['get', 'pods'], files: { [path]: '' } }
  expect([explainForbiddenCommand(command, plan) === '', explainForbiddenCommand(command, plain) === '']).toEqual([
    isAllowed,
    false,
  ])
})

it.each<[FileEdits, string[]]>([
  [{ 'k8s/news.yaml': '', 'k8s/b.yaml': '' }, ['apply -f k8s/b.yaml -f k8s/news.yaml']],
  [{ 'news/Dockerfile': '' }, ['rollout restart deployment/news']],
  [{ 'k8s/news.yaml': null }, ['get all']],
  [
    { 'news/main.py': '', 'k8s/news.yaml': '', 'shop/main.py': '' },
    ['restart', 'apply -f k8s/news.yaml', 'rollout restart deployment/news'],
  ],
])('[Z17] deploying %j runs %j', (edits, lines) => {
  const commands = buildDeployCommands(edits, plan.rules.services, 0).map(({ command }) => command)
  expect(commands.map((one) => (one.type === 'kubectl' ? one.args.join(' ') : one.type))).toEqual(lines)
})

it('[Z17] the result tells a deployment from a command in the terminal', () => {
  const [deployed] = buildDeployCommands({ 'news/Dockerfile': '' }, plan.rules.services, 0)
  expect([deployed!.command, rolloutRestart('news', 'a')].map(actionText)).toEqual([
    'You deployed news/Dockerfile.',
    'You ran kubectl rollout restart deployment/news.',
  ])
})

it('[Z18] releases go on from the beginning of the task to the end of the sitting', () => {
  const times = plan.script
    .filter(({ command }) => command.type === 'kubectl' && command.args[0] === 'rollout')
    .map(({ t }) => t / SECOND)
  expect(times.slice(0, 3)).toEqual([22, 62, 102])
  expect(computeSittingEnd(plan.limit) / SECOND - times.at(-1)!).toBeLessThanOrEqual(40)
})

it('[Z10] an archived edition has the same cluster and releases', async () => {
  const archived = applyEdition(sample, editionOf(lesson)) as SittingLesson
  const [now, later] = [planSitting(lesson, { seed: 1 }), planSitting(archived, { seed: 1 })]
  expect([computeSittingEdition(later), later.rules.services]).toEqual([computeSittingEdition(now), now.rules.services])
})

it.each([
  ['tasks/bye/task.yaml', 'deployment: news', 'deployment: shop', 'start.diff adds no Deployment shop to release'],
  ['tasks/bye/start.diff', 'b/faultline.cluster', 'b/other.txt', 'start.diff adds no Deployment news to release'],
  ['tasks/bye/start.diff', 'replicas: 1', 'replicas: -1', 'k8s/news.yaml has an error'],
])('[Z17] tells an author about a mistake in %s', async (file, right, wrong, words) => {
  const { problems } = await read({ ...CLUSTER_QUIZ, [file]: (CLUSTER_QUIZ[file] as string).replace(right, wrong) })
  expect(problems.map(({ message }) => message).join()).toContain(words)
})
