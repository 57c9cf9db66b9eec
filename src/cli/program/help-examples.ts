import fs from 'node:fs'
import path from 'node:path'
import { ROOT } from '../../node/system/paths.ts'

/**
 * The end of each command's help: examples that work as they are in the current folder (or with the user's own DIR),
 * and the exit codes.
 */
export type Topic =
  | 'all'
  | 'check'
  | 'archive'
  | 'lessons'
  | 'editions'
  | 'new'
  | 'author'
  | 'import'
  | 'mutate'
  | 'defend'
  | 'build'
  | 'test'
  | 'grade'
  | 'issuer'
  | 'certify'
  | 'verify'
  | 'serve'
  | 'worker'
  | 'backup'
  | 'restore'
  | 'run'
  | 'doctor'
  | 'host'
  | 'kubectl'
  | 'open'
  | 'export'
  | 'swarm'
  | 'explore'
  | 'chaos'
  | 'promtool'
  | 'pack'
  | 'exec'

/**
 * What the examples use: a lesson of the folder, its first mutant, and a project. DIR stands for what the folder does
 * not have.
 */
interface Here {
  lesson: string
  part: string
  mutant: string
  project: string
}

const PROJECT = 'sandbox-templates/fastapi-service'

function lookAround(dir: string): Here {
  const lessons = fs.globSync('lessons/*/*/lesson.md', { cwd: dir }).sort()
  // A primer, numbered 00, is not typical of its course.
  const lesson = lessons.find((file) => !path.basename(path.dirname(file)).startsWith('00-')) ?? lessons[0]
  const project = fs.existsSync(path.join(dir, PROJECT, 'compose.yaml')) ? PROJECT : 'DIR'
  if (lesson === undefined) return { lesson: 'DIR', part: 'DIR', mutant: 'NAME', project }
  const place = path.dirname(lesson)
  const mutant = fs.globSync('mutants/*/mutant.yaml', { cwd: path.join(dir, place) }).sort()[0]
  return {
    lesson: slashed(place),
    part: path.basename(path.dirname(place)),
    mutant: mutant === undefined ? 'NAME' : path.basename(path.dirname(mutant)),
    project,
  }
}

const slashed = (place: string): string => place.replaceAll(path.sep, '/')

export function buildHelpExamples(dir: string): Record<Topic, string[]> {
  const { lesson, part, mutant, project } = lookAround(dir)
  return {
    all: [
      `npx faultline check ${lesson}`,
      `npx faultline run ${project} --request "GET http://orders:8001/health"`,
      `npx faultline test ${project} --lesson ${lesson}`,
      `npx faultline exec ${project} -- python -c "import fastapi; print(fastapi.__version__)"`,
    ],
    check: [
      `npx faultline check ${lesson}`,
      `npx faultline check ${lesson} --mutant ${mutant} --seeds 1,2`,
      `npx faultline check ${lesson} --quick --json`,
    ],
    archive: ['npx faultline archive DIR', `npx faultline archive ${lesson} --check`],
    lessons: ['npx faultline lessons', 'npx faultline lessons faultline/resilience'],
    editions: [
      'npx faultline editions --course DIR',
      'npx faultline editions faultline/project-1 --course DIR --adopt',
    ],
    new: [
      'npx faultline new course my-course "REST APIs"',
      'npx faultline new course my-course "Reliable services" --from faultline/resilience faultline/observability',
      `npx faultline new lesson ${part} "Say no well"`,
      `npx faultline new mutant ${lesson} "newest first"`,
    ],
    author: [`npx faultline author ${lesson}`, `npx faultline author ${lesson} --no-browser --port 8080`],
    import: ['npx faultline import tutorialkit DIR --out my-course'],
    mutate: [`npx faultline mutate ${lesson} --most 3`],
    defend: [`npx faultline defend DIR --lesson ${lesson} --json`],
    build: [
      'npx faultline build --out my-site',
      'npx faultline build --local --open',
      'npx faultline build --solutions --out my-site',
      'npx faultline build --lms scorm --out my-course.zip',
      'npx faultline build --lms scorm --hosted-at https://school.example/course/',
      `npx faultline build --autograder gradescope --lesson ${lesson}`,
    ],
    test: [
      'npx faultline test DIR',
      `npx faultline test ${project} --lesson ${lesson}`,
      'npx faultline test DIR --bisect',
    ],
    grade: [
      'npx faultline grade DIR --out results',
      `npx faultline grade DIR --lesson ${lesson} --out results`,
      'npx faultline grade DIR --withheld my-grading --gradebook export.csv --out results',
      'npx faultline grade DIR --roster students.csv --times worksheet.csv --out results',
    ],
    issuer: [
      'npx faultline issuer new DIR --name "A school" --url https://school.example/badges',
      'npx faultline issuer revoke DIR "Learner One" --reason "the work was copied"',
    ],
    certify: ['npx faultline certify results --issuer DIR --out badges'],
    verify: ['npx faultline verify BADGE.svg --issuer DIR/public/issuer.json'],
    serve: [
      'npx faultline serve DIR --data school',
      'npx faultline serve DIR --data school --withheld my-grading --url https://school.example',
    ],
    worker: ['npx faultline worker DIR --withheld my-grading --jobs 4'],
    backup: ['npx faultline backup school.backup --data DIR'],
    restore: ['npx faultline restore school.backup --data DIR'],
    run: [
      `npx faultline run ${project} --for 10m --request "GET http://orders:8001/health"`,
      `npx faultline run ${project} --request "GET http://orders:8001/health @5s" --fault '{"type": "latency", "latency": 500, "at": "2s"}'`,
      `npx faultline run ${project} --seed 7 --json --log events.jsonl`,
    ],
    doctor: [`npx faultline doctor ${project}`, `npx faultline doctor ${project} --no-start --json`],
    host: [
      'npx faultline host DIR',
      `npx faultline host ${project} --for 10s --speed 10 --any-port`,
      'npx faultline host DIR --record session.json',
      'npx faultline run DIR --schedule session.json',
    ],
    kubectl: ['npx faultline kubectl DIR get pods', 'npx faultline kubectl DIR apply -f k8s/'],
    open: ['npx faultline open DIR', 'npx faultline open DIR --no-browser --port 8080'],
    export: [`npx faultline export ${lesson} --out my-lesson`, `npx faultline export ${project} --out my-service`],
    swarm: [
      `npx faultline swarm ${project} --seeds 1..50 --request "GET http://orders:8001/health"`,
      `npx faultline swarm ${lesson} --seeds 1..20 --verify --json`,
    ],
    explore: [
      'npx faultline explore DIR --within 2s',
      `npx faultline explore ${project} --request "GET http://orders:8001/health" --reorders 0`,
    ],
    chaos: [
      'npx faultline chaos EXPERIMENT.yaml DIR',
      'npx faultline chaos EXPERIMENT.json DIR --journal journal.json',
    ],
    promtool: ['npx faultline promtool test rules DIR/alerts.test.yml'],
    pack: ['npx faultline pack list'],
    exec: [
      `npx faultline exec ${project} -- python -c "import fastapi; print(fastapi.__version__)"`,
      'npx faultline exec DIR -- python -m pytest tests',
    ],
  }
}

const EXIT_CODES = 'Exit code: 0 success, 1 something failed, 2 it could not run (a wrong option, broken files).'
const OF_THE_COMMAND = 'Exit code: that of the command, or 2 if it could not run.'

/** A function, so that only the help that is shown looks at the folder. */
export const createHelpFooter = (topic: Topic) => (): string => {
  const lines = buildHelpExamples('.')[topic]
  const heading = lines.some((line) => /\bDIR\b/.test(line)) ? 'Examples (DIR is a folder of yours)' : 'Examples'
  const more = topic === 'all' ? 'Run npx faultline COMMAND --help for the options of a command.\n\n' : ''
  const docs = path.relative('.', path.join(ROOT, 'docs'))
  const manual = docs === 'docs' ? '' : `The pages of docs/ are in ${docs}.\n`
  return `\n${more}${heading}:\n${lines.map((line) => `  ${line}`).join('\n')}\n\n${manual}${topic === 'exec' || topic === 'kubectl' ? OF_THE_COMMAND : EXIT_CODES}`
}
