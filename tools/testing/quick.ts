/**
 * Which test files `npm test` runs, by their paths in a folder of tests/. A file is quick if it takes about a second,
 * or if it is the one sample of a layer that is slow to test.
 */

/** In these folders, only the named files are quick. */
export const QUICK: Record<string, string> = {
  browser: 'journey',
  cli: `daily finding-reports findings/search function-costs help installed-apps json-bodies print promtool
    run-inputs site-variants start-progress write-out`,
  conformance: 'prometheus promql sample',
  grading: 'editions/built-in gradebook lateness lesson-grade locked-packages open-document similarity tables',
  lessons: 'sample trained-models',
  parity: 'runner sample',
  parsers: 'quick',
  school: 'deploy laws/quick step-times',
}

/** In all other folders, every file is quick except these. */
const SLOW: Record<string, string> = {
  authoring: 'check-budget editing mutant-diffs sharing',
  bench: 'cases options',
  checks: `bisect/point-of-no-return defence/defence defence/disguise defence/releases
    explore/explore explore/planted-races
    grade/bill grade/brokers grade/causes grade/cluster grade/draw grade/experiment grade/failures grade/faults
    grade/invariants grade/learner-tests grade/logic-causes grade/machine-failure grade/promises grade/races
    grade/results grade/start-up-crash grade/undecided grade/variations incident/incident locate/locate rules/rules
    search/discover search/swarm`,
  contract: 'files link',
  course: `certify/self-study lesson/content lesson/course lesson/load lesson/untrusted review/content
    sitting/editions sitting/file sitting/kinds sitting/released`,
  kernel: 'determinism faults-process faults-traffic',
  lab: `export kubernetes/kustomize kubernetes/properties packages/install repository sam scaffold/add
    scaffold/running`,
  node: 'index-setting lock-file package-groups sandbox-flags versions',
  page: `certificates/certificate certificates/own-course course/explanations/real-messages device/self-test/self-test
    editor/lessons editor/python editor/ruff lab/autosave lab/cluster lab/sandbox-files lab/syntax-errors
    lesson/prose-links panels/experiment panels/map panels/map-lessons panels/terminal/terminal panels/timebar
    playground/breaks/breaks playground/import/import playground/packages/installer school/platform/hosted
    school/platform/package school/platform/resume-data shared/guards shell/commands simulation/long sittings/sitting
    sittings/sitting-checkpoints`,
  process: `azure-functions container docker files functions grpc h11 http-client import-images inference/inference
    inference/recorded launchers limits open-pool packs/engine packs/scripted-provider pool-reset preloaded program
    rare replay-on-missing-files sam settings stand-ins statement-spans tls-lab tls work`,
  publish: 'autograder/files autograder/platforms autograder/reports site/pack-image',
  python: 'native/compatible native/faults native/machine native/tap',
  runtime: `check-ahead collected-checks debug/conditions debug/cpython debug/debugger determinism
    discarded-interpreters engine-pool frugal-engine host/control host/package host/session node pytest remote/framing
    returning saved-data saved-run searching-checks shared-folder split-verdict sqlite/committed-rows
    sqlite/hostile-files swarm webcontainer/boot webcontainer/first-request webcontainer/lessons webcontainer/runtime`,
  servers: `brokers/nats brokers/rabbitmq-events brokers/redis-lua brokers/redis-property cloud/api-gateway
    cloud/aws/messaging cloud/lambda-events kubernetes/kubectl/arguments kubernetes/kubelet mailpit
    observability/jaeger observability/otlp-receiver postgres/clients postgres/init-scripts postgres/inspection
    postgres/lab postgres/process postgres/psycopg2-suite postgres/saved postgres/server postgres/size`,
  shell: 'real-shells',
  surface: `released-1.0 released-1.1-exam released-1.1-school released-school-databases released-school-upgrade
    released-school written`,
  tools: `archive bundles command commands image lessons-plugin manual named-files outcomes package-contents
    packages-plugin real-postgres steps`,
  unread: 'aws python settings',
  views: 'cost/bill cost/billing-rules reducers/batches reducers/models',
  workers: 'differences workers',
}

export function isQuick(name: string): boolean {
  const [folder = '', ...rest] = name.split('/')
  const isIn = (names = ''): boolean => names.match(/\S+/g)?.some((one) => one === rest.join('/')) ?? false
  return folder in QUICK ? isIn(QUICK[folder]) : !isIn(SLOW[folder])
}
