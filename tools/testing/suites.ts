import fs from 'node:fs'
import path from 'node:path'
import { ROOT } from '../../src/node/system/paths.ts'
import { numberedBatches, walkBatches } from './batches.ts'

/**
 * The table that defines where each test file runs. `npm test` is quick: it runs the files of QUICK and all files that
 * are in no suite. The suites are thorough; `npm run test:all` runs them afterwards. To add a suite, add a row.
 */
export interface Suite {
  name: string
  /** The suite's test files; `*` stands for any part of a name. A file in several rows belongs to the first. */
  files: string[]
  /** Every CI run includes it. The other suites take turns. */
  isCore?: true
  /** Splits a long suite into jobs, by a word in the names of its tests. */
  batches?: string[]
  /** Its batches share files, so they must not run side by side. */
  isSerial?: true
}

/**
 * These always run in `npm test`, whatever the rows below say: tests that a learner can open a lesson, run, edit and
 * check, and samples of all others.
 */
export const QUICK = [
  ...['page-first', 'page-run', 'page-edit'].map((name) => `tests/browser/${name}.spec.ts`),
  'tests/browser/walk-sample.spec.ts',
  'tests/parity/sample.test.ts',
  'tests/parity/runner.test.ts',
  'tests/conformance/sample.test.ts',
  'tests/conformance/runner.test.ts',
]

const FOUR_BATCHES = numberedBatches(4)

const foldersIn = (folder: string): string[] =>
  fs
    .readdirSync(path.join(ROOT, folder), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map((entry) => entry.name)
    .sort()

const lessons = (part: string): Suite => ({
  name: `lessons-${part}`,
  files: [`tests/lessons/${part}.test.ts`],
  batches: foldersIn(`lessons/${part}`).filter((lesson) => !lesson.endsWith('-exam')),
})

const walks = (part: string): Suite => ({
  name: `browser-walk-${part}`,
  files: [`tests/browser/walk-${part}.spec.ts`],
  batches: walkBatches(foldersIn(`lessons/${part}`).length),
})

export const SUITES: Suite[] = [
  { name: 'solutions', files: ['tests/lessons/solutions.test.ts'], batches: foldersIn('lessons'), isCore: true },
  ...foldersIn('lessons').map(lessons),
  { name: 'debugger', files: ['tests/runtime/debug/*.test.ts'] },
  { name: 'recordings', files: ['tests/lessons/recordings.test.ts'], batches: foldersIn('lessons') },
  {
    name: 'reordered',
    files: ['tests/lessons/reordered.test.ts'],
    batches: [...foldersIn('lessons'), ...[1, 2, 3, 4, 5, 6].map((n) => `project-${n}`)],
  },
  {
    name: 'exam-tasks',
    files: ['tests/lessons/exam-tasks.test.ts'],
    batches: ['03-practice-exam', 'all-tasks', ...FOUR_BATCHES],
  },
  {
    name: 'exams',
    files: ['tests/lessons/exams.test.ts', 'tests/grading/sitting.test.ts', 'tests/grading/sitting-editions.test.ts'],
  },
  { name: 'exercises', files: ['tests/lessons/exercises.test.ts', 'tests/lessons/figures.test.ts'] },
  { name: 'parsers', files: ['tests/parsers/thorough.test.ts'] },
  { name: 'editor-lessons', files: ['tests/page/ui/editor/lessons.test.ts'] },
  { name: 'traces', files: ['tests/process/work.test.ts', 'tests/process/spans.test.ts'] },
  {
    name: 'cloud-functions',
    files: [
      'tests/process/azure-functions.test.ts',
      'tests/process/google-functions.test.ts',
      'tests/process/powertools.test.ts',
    ],
  },
  {
    name: 'judging',
    files: [
      ...['learner-tests', 'failures', 'experiment'].map((name) => `tests/checks/grade/${name}.test.ts`),
      'tests/runtime/searching-checks.test.ts',
      'tests/cli/variants.test.ts',
      'tests/grading/unseen-data.test.ts',
    ],
  },
  {
    name: 'benchmarks',
    files: ['tests/bench/short.test.ts'],
    batches: FOUR_BATCHES,
    isSerial: true,
  },
  {
    name: 'basics',
    files: ['shell/real-shells', 'lab/export', 'kernel/determinism', 'grading/platforms/sample'].map(
      (name) => `tests/${name}.test.ts`,
    ),
  },
  { name: 'browser-basics', files: ['tests/browser/page-keep.spec.ts', 'tests/browser/page-keys.spec.ts'] },
  { name: 'browser-debugger', files: ['tests/browser/page-debugger.spec.ts'] },
  { name: 'browser-check', files: ['tests/browser/page-check.spec.ts', 'tests/browser/page-frugal.spec.ts'] },
  { name: 'released', files: ['tests/surface/released-school.test.ts'], isCore: true },
  { name: 'browser-released', files: ['tests/browser/released.spec.ts'], isCore: true },
  { name: 'grpc', files: ['tests/process/grpc.test.ts'] },
  { name: 'limits', files: ['tests/process/limits.test.ts'] },
  { name: 'native', files: ['tests/python/native/machine.test.ts', 'tests/python/native/compatible.test.ts'] },
  { name: 'psycopg2', files: ['tests/servers/postgres/psycopg2-suite.test.ts'] },
  { name: 'postgres', files: ['tests/servers/postgres/*.test.ts'] },
  { name: 'saved-runs', files: ['tests/runtime/saved-run.test.ts'] },
  { name: 'stand-ins', files: ['tests/parity/stand-ins.test.ts'] },
  { name: 'parity', files: ['tests/parity/*.test.ts'] },
  { name: 'workers', files: ['tests/workers/*.test.ts'] },
  { name: 'general-rules', files: ['tests/checks/rules/rules.test.ts', 'tests/cli/swarm-rules.test.ts'] },
  { name: 'promql', files: ['tests/conformance/promql.test.ts'] },
  { name: 'conformance', files: ['tests/conformance/*.test.ts'] },
  {
    name: 'check-command',
    files: ['tests/cli/check.test.ts', 'tests/cli/guards.test.ts', 'tests/runtime/split-verdict.test.ts'],
  },
  { name: 'project-commands', files: ['tests/cli/project.test.ts', 'tests/cli/doctor.test.ts'] },
  { name: 'small-projects', files: ['tests/cli/small-projects/projects.test.ts'] },
  { name: 'cluster-commands', files: ['tests/cli/cluster.test.ts', 'tests/cli/cluster-commands.test.ts'] },
  { name: 'project-files', files: ['tests/cli/files.test.ts'] },
  {
    name: 'project-packages',
    files: ['tests/cli/packages.test.ts', 'tests/node/index-setting.test.ts', 'tests/tools/packages-plugin.test.ts'],
  },
  { name: 'pinned-versions', files: ['tests/cli/pinned-versions.test.ts'] },
  { name: 'gunicorn', files: ['tests/cli/launchers/gunicorn.test.ts'] },
  { name: 'launchers', files: ['tests/cli/launchers/*.test.ts'] },
  { name: 'packs', files: ['tests/process/packs/*.test.ts', 'tests/cli/pack.test.ts', 'tests/cli/pgvector.test.ts'] },
  { name: 'playground-add', files: ['tests/lab/scaffold/running.test.ts'] },
  { name: 'help-examples', files: ['tests/cli/examples.test.ts'] },
  {
    name: 'host',
    files: [
      'tests/cli/host.test.ts',
      'tests/runtime/host/control.test.ts',
      'tests/runtime/host/session.test.ts',
      'tests/runtime/host/package.test.ts',
      'tests/runtime/webcontainer/runtime.test.ts',
    ],
  },
  { name: 'package-from-source', files: ['tests/cli/installed/from-source.test.ts'] },
  { name: 'package', files: ['tests/cli/installed/*.test.ts', 'tests/tools/package-contents.test.ts'], isCore: true },
  { name: 'container-lessons', files: ['tests/runtime/webcontainer/lessons.test.ts'] },
  {
    name: 'course-commands',
    files: ['cli/author', 'cli/import', 'grading/isolation', 'grading/certify', 'grading/grader'].map(
      (name) => `tests/${name}.test.ts`,
    ),
  },
  { name: 'chosen-lessons', files: ['tests/cli/chosen-lessons.test.ts', 'tests/cli/editions.test.ts'] },
  {
    name: 'school-operations',
    files: ['serve', 'backup', 'operations', 'recovery'].map((name) => `tests/school/${name}.test.ts`),
  },
  {
    name: 'school',
    files: ['submissions', 'badges', 'exams', 'exam-editions', 'teaching', 'classes', 'lti', 'learner-*'].map(
      (name) => `tests/school/${name}.test.ts`,
    ),
  },
  { name: 'school-term', files: ['tests/school/term.test.ts', 'tests/school/course-change.test.ts'] },
  { name: 'revocation', files: ['tests/grading/certify/revocation.test.ts'] },
  { name: 'class', files: ['tests/grading/class.test.ts', 'tests/grading/shards.test.ts'] },
  { name: 'class-platforms', files: ['tests/grading/platforms/thorough.test.ts'] },
  { name: 'autograders', files: ['tests/publish/autograder/platforms.test.ts'] },
  { name: 'hostile', files: ['tests/cli/hostile.test.ts', 'tests/runtime/node.test.ts'] },
  { name: 'swarms', files: ['tests/cli/swarm*.test.ts', 'tests/runtime/swarm.test.ts'] },
  {
    name: 'searches',
    files: [
      'tests/cli/explore.test.ts',
      'tests/cli/planted.test.ts',
      'tests/checks/explore/planted-races.test.ts',
      'tests/runtime/determinism.test.ts',
    ],
  },
  {
    name: 'browser-hashes',
    files: [
      'tests/browser/determinism.spec.ts',
      'tests/browser/postgres.spec.ts',
      'tests/browser/own-snapshot.spec.ts',
      'tests/browser/runtime.spec.ts',
    ],
  },
  {
    name: 'browser-playground-breaks',
    files: ['tests/browser/playground-breaks.spec.ts', 'tests/browser/findings.spec.ts'],
  },
  { name: 'browser-static-hosts', files: ['tests/browser/static-hosts.spec.ts'] },
  {
    name: 'browser-engines',
    files: ['browsers', 'webkit', 'inference'].map((name) => `tests/browser/${name}.spec.ts`),
  },
  { name: 'browser-review', files: ['tests/browser/page-review.spec.ts'] },
  { name: 'browser-manual', files: ['tests/browser/page-manual.spec.ts'] },
  { name: 'browser-swarms', files: ['tests/browser/swarm.spec.ts'] },
  { name: 'browser-host', files: ['tests/browser/host*.spec.ts', 'tests/browser/webcontainer.spec.ts'] },
  { name: 'browser-self-test', files: ['tests/browser/self-test.spec.ts'] },
  { name: 'browser-folder', files: ['tests/browser/page-folder.spec.ts'] },
  { name: 'browser-playground-add', files: ['tests/browser/playground-add.spec.ts'] },
  { name: 'browser-playground-packages', files: ['tests/browser/playground-packages.spec.ts'] },
  { name: 'browser-playground-import', files: ['tests/browser/playground-import.spec.ts'] },
  { name: 'browser-panels', files: ['tests/browser/panels-alone.spec.ts'] },
  {
    name: 'browser-course-site',
    files: ['tests/browser/course-site.spec.ts', 'tests/browser/learning-platform.spec.ts'],
  },
  { name: 'browser-certificate', files: ['tests/browser/certificate.spec.ts'], isCore: true },
  { name: 'browser-chosen-site', files: ['tests/browser/chosen-site.spec.ts'] },
  { name: 'browser-preview', files: ['tests/browser/*preview*.spec.ts', 'tests/browser/serving.spec.ts'] },
  { name: 'browser-accessible-lab', files: ['tests/browser/page-a11y-lab.spec.ts'] },
  { name: 'browser-looks', files: ['tests/browser/page-a11y*.spec.ts', 'tests/browser/page-touch.spec.ts'] },
  { name: 'browser-sittings', files: ['tests/browser/page-sitting*.spec.ts'] },
  { name: 'browser-lessons', files: ['tests/browser/page-lessons.spec.ts'], batches: foldersIn('lessons') },
  ...foldersIn('lessons').map(walks),
  {
    name: 'browser-editor',
    files: ['blocked', 'busy', 'early', 'edit*', 'k*', 'newcomer', 'python', 'trouble', 'undo'].map(
      (name) => `tests/browser/page-${name}.spec.ts`,
    ),
  },
  {
    name: 'browser-workbench',
    files: ['page-room', 'page-files', 'page-database', 'page-observe', 'panel-map', 'panel-requests'].map(
      (name) => `tests/browser/${name}.spec.ts`,
    ),
  },
  {
    name: 'browser-lab-panels',
    files: ['tests/browser/panel-*.spec.ts', 'tests/browser/page-idle.spec.ts', 'tests/browser/page-terminal.spec.ts'],
  },
  { name: 'browser-playground', files: ['tests/browser/playground.spec.ts'] },
  { name: 'browser-cluster', files: ['tests/browser/page-cluster.spec.ts'] },
  { name: 'browser-backups', files: ['tests/browser/page-backup.spec.ts', 'tests/browser/page-updated.spec.ts'] },
  {
    name: 'browser-downloads',
    files: ['tests/browser/page-download.spec.ts', 'tests/browser/page-out-of-memory.spec.ts'],
  },
  { name: 'browser-authoring', files: ['tests/browser/authoring.spec.ts'] },
  { name: 'browser-playground-journey', files: ['tests/browser/playground-journey.spec.ts'] },
  { name: 'browser-school-journey', files: ['tests/browser/school-journey.spec.ts'], isCore: true },
  ...['exams', 'teach', 'lti', 'lessons', 'authoring'].map((name) => ({
    name: `browser-school-${name}`,
    files: [`tests/browser/school-${name}.spec.ts`],
  })),
  { name: 'browser-school', files: ['tests/browser/school*.spec.ts'] },
  {
    name: 'browser-links',
    files: ['link', 'moments', 'earlier-edition'].map((name) => `tests/browser/page-${name}.spec.ts`),
  },
  {
    name: 'browser-offline',
    files: ['page-offline', 'packed', 'packs'].map((name) => `tests/browser/${name}.spec.ts`),
  },
  {
    name: 'browser-project',
    files: ['project', 'page-refactor', 'page-versions'].map((name) => `tests/browser/${name}.spec.ts`),
  },
  // The last row includes all pages that no other row names.
  { name: 'browser-pages', files: ['tests/browser/*.spec.ts'] },
]
