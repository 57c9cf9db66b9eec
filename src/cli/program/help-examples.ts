import fs from 'node:fs'
import path from 'node:path'
import { ROOT } from '../../node/system/paths.ts'

/**
 * The end of each command's help: examples that work as they are in the current folder (or with the user's own DIR),
 * and the exit codes.
 */
export type Topic = keyof ReturnType<typeof buildHelpExamples>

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

/** Each example is a command, followed by a shell comment that says what the command does. */
export function buildHelpExamples(dir: string) {
  const { lesson, part, mutant, project } = lookAround(dir)
  return {
    all: [
      `npx faultline check ${lesson} # test a lesson: its starter must fail, and its solution must pass`,
      `npx faultline run ${project} --request "GET http://orders:8001/health" # run a project, send it one request, and print its services' output`,
      `npx faultline test ${project} --lesson ${lesson} # run a lesson's checks against a project`,
      `npx faultline exec ${project} -- python -c "import fastapi; print(fastapi.__version__)" # run Python in the sandbox, here to print the version of FastAPI`,
    ],
    check: [
      `npx faultline check ${lesson} # test a lesson's starter, steps, solution and mutants`,
      `npx faultline check ${lesson} --mutant ${mutant} --seeds 1,2 # check that one mutant fails as expected, on two random seeds`,
      `npx faultline check ${lesson} --quick --json # check on fewer seeds, and print the results as JSON`,
    ],
    archive: [
      'npx faultline archive DIR # save the current version of each lesson in DIR to its archive',
      `npx faultline archive ${lesson} --check # fail if a lesson has changed since it was archived`,
    ],
    lessons: [
      'npx faultline lessons # list the built-in parts and lessons',
      'npx faultline lessons faultline/resilience # describe the lessons of one built-in part',
      'npx faultline lessons webhook # find the lessons that mention webhooks',
    ],
    editions: [
      'npx faultline editions --course DIR # show what newer editions would change in the course in DIR',
      'npx faultline editions faultline/project-1 --course DIR --adopt # switch one lesson to its latest edition',
    ],
    new: [
      'npx faultline new course my-course "REST APIs" # create a course titled "REST APIs" in the folder my-course',
      'npx faultline new course my-course "Reliable services" --from faultline/resilience faultline/observability # create a course from two built-in parts',
      `npx faultline new lesson ${part} "Say no well" # add a lesson with this title to a part`,
      `npx faultline new mutant ${lesson} "newest first" # copy a lesson's solution, so that you can add the mistake "newest first"`,
    ],
    author: [
      `npx faultline author ${lesson} # edit a lesson in the browser, and check it whenever you save`,
      `npx faultline author ${lesson} --no-browser --port 8080 # serve the editor on port 8080, and only print its address`,
    ],
    import: [
      'npx faultline import tutorialkit DIR --out my-course # convert the TutorialKit course in DIR to lessons in my-course',
    ],
    mutate: [
      `npx faultline mutate ${lesson} --most 3 # try 3 mutants (solutions with one mistake), and list those that the checks miss`,
    ],
    defend: [
      `npx faultline defend DIR --lesson ${lesson} --json # print challenges about the learner's project in DIR, with answers, as JSON`,
    ],
    incident: [
      `npx faultline incident DIR --lesson ${lesson} --count 3 # print three incidents for the learner's project in DIR, with their proofs`,
    ],
    build: [
      'npx faultline build --out my-site # write the site for the course in this folder to my-site',
      'npx faultline build --local --open # build the site quickly, and preview it in the browser',
      'npx faultline build --solutions --out my-site # build a site that shows learners the solutions',
      'npx faultline build --lms scorm --out my-course.zip # build a zip to upload to a learning platform',
      'npx faultline build --lms scorm --hosted-at https://school.example/course/ # build a small zip that opens the site already published at this address',
      `npx faultline build --autograder gradescope --lesson ${lesson} # build a Gradescope autograder for one lesson`,
    ],
    test: [
      'npx faultline test DIR # run the checks in DIR/checks against the project in DIR',
      `npx faultline test ${project} --lesson ${lesson} # run a lesson's checks against a project`,
      'npx faultline test DIR --bisect # run the checks, and find the last moment from which each failed one could have passed',
    ],
    grade: [
      'npx faultline grade DIR --out results # grade the submissions in DIR, and write reports to results',
      `npx faultline grade DIR --lesson ${lesson} --out results # grade every submission as work for one lesson`,
      'npx faultline grade DIR --withheld my-grading --gradebook export.csv --out results # apply the rules and hidden checks in my-grading, and fill in a copy of export.csv',
      'npx faultline grade DIR --roster students.csv --times worksheet.csv --out results # match submissions to a class list, and read their times from worksheet.csv',
    ],
    issuer: [
      'npx faultline issuer new DIR --name "A school" --url https://school.example/badges # create a signing key and the issuer\'s public files in DIR',
      'npx faultline issuer revoke DIR "Learner One" --reason "the work was copied" # revoke all of one learner\'s badges',
    ],
    certify: [
      'npx faultline certify results --issuer DIR --out badges # sign badges for the grades in results, with the key in DIR',
    ],
    verify: [
      "npx faultline verify BADGE.svg --issuer DIR/public/issuer.json # check a badge's signature against its issuer's public keys",
    ],
    serve: [
      'npx faultline serve DIR --data school # serve the course in DIR, and store accounts and grades in the folder school',
      'npx faultline serve DIR --data school --withheld my-grading --url https://school.example # serve it at a public address, with the hidden checks in my-grading',
    ],
    worker: [
      'npx faultline worker DIR --withheld my-grading --jobs 4 # grade 4 submissions at a time, using the course in DIR',
    ],
    backup: [
      'npx faultline backup school.backup --data DIR # write the database in the data folder DIR to the file school.backup',
    ],
    restore: [
      'npx faultline restore school.backup --data DIR # restore the file school.backup into the new data folder DIR',
    ],
    run: [
      `npx faultline run ${project} --for 10m --request "GET http://orders:8001/health" # send one request, and simulate 10 minutes`,
      `npx faultline run ${project} --request "GET http://orders:8001/health @5s" --fault '{"type": "latency", "latency": 500, "at": "2s"}' # slow the network by 500 ms from 2 s on, and send a request at 5 s`,
      `npx faultline run ${project} --seed 7 --json --log events.jsonl # run with random seed 7, print a JSON summary, and save every event`,
    ],
    doctor: [
      `npx faultline doctor ${project} # start a project, and list what fails or differs from Docker`,
      `npx faultline doctor ${project} --no-start --json # only read the project's files, and print the problems as JSON`,
    ],
    host: [
      'npx faultline host DIR # run the project in DIR on real ports, until you press Ctrl-C',
      `npx faultline host ${project} --for 10s --speed 10 --any-port # run 10 virtual seconds at ten times real speed, on any free ports`,
      'npx faultline host DIR --record session.json # record the requests and faults of a session in session.json',
      'npx faultline run DIR --schedule session.json # replay that recorded session',
    ],
    kubectl: [
      'npx faultline kubectl DIR get pods # list the pods of the project that `faultline host DIR` is running',
      'npx faultline kubectl DIR apply -f k8s/ # apply the manifests in DIR/k8s to that cluster',
    ],
    open: [
      'npx faultline open DIR # edit and run the project in DIR in the browser',
      'npx faultline open DIR --no-browser --port 8080 # serve the page on port 8080, and only print its address',
    ],
    export: [
      `npx faultline export ${lesson} --out my-lesson # write a lesson's starter code to my-lesson, to run with Docker`,
      `npx faultline export ${project} --out my-service # write a project to my-service, to run with Docker`,
    ],
    swarm: [
      `npx faultline swarm ${project} --seeds 1..50 --request "GET http://orders:8001/health" # send this request in 50 runs, each with different random faults`,
      `npx faultline swarm ${lesson} --seeds 1..20 --verify --json # run a lesson's solution with 20 sets of random faults, and check that each run repeats`,
    ],
    explore: [
      'npx faultline explore DIR --within 2s # try crashes and message orders in the first 2 virtual seconds',
      `npx faultline explore ${project} --request "GET http://orders:8001/health" --reorders 0 # try only crashes, while this request is handled`,
    ],
    chaos: [
      'npx faultline chaos EXPERIMENT.yaml DIR # run the experiment in EXPERIMENT.yaml on the project in DIR',
      'npx faultline chaos EXPERIMENT.json DIR --journal journal.json # run an experiment, and save its results to journal.json',
    ],
    promtool: [
      'npx faultline promtool test rules DIR/alerts.test.yml # run the unit tests in this file against the Prometheus rules that it names',
    ],
    pack: ['npx faultline pack list # list the compiled Python packages that services can import, such as NumPy'],
    exec: [
      `npx faultline exec ${project} -- python -c "import fastapi; print(fastapi.__version__)" # print the version of FastAPI in the sandbox`,
      'npx faultline exec DIR -- python -m pytest tests # run the tests in DIR/tests with pytest in the sandbox',
    ],
  }
}

const EXIT_CODES = 'Exit code: 0 success, 1 something failed, 2 the command could not run (invalid options or files).'
const OF_THE_COMMAND = 'Exit code: that of the command, or 2 if it could not run.'

/** The comment goes above its command, because not every shell would ignore it in a pasted line. */
const formatExample = (line: string): string => line.replace(/^(.*) (# .*)$/, '  $2\n  $1')

/** A function, so that only the help that is shown looks at the folder. */
export const createHelpFooter = (topic: Topic) => (): string => {
  const lines = buildHelpExamples('.')[topic]
  const heading = lines.some((line) => /\bDIR\b/.test(line)) ? 'Examples (DIR is a folder of yours)' : 'Examples'
  const more = topic === 'all' ? 'Run npx faultline COMMAND --help for the options of a command.\n\n' : ''
  const docs = path.relative('.', path.join(ROOT, 'docs'))
  const manual = docs === 'docs' ? '' : `The docs/ folder is at ${docs}.\n`
  return `\n${more}${heading}:\n${lines.map(formatExample).join('\n')}\n\n${manual}${topic === 'exec' || topic === 'kubectl' ? OF_THE_COMMAND : EXIT_CODES}`
}
