import { Option, type Command } from 'commander'
import type { ChaosCommand } from '../commands/chaos.ts'
import type { DoctorCommand } from '../commands/doctor.ts'
import type { HostCommand } from '../commands/host.ts'
import type { ExploreCommand } from '../commands/explore.ts'
import type { ExecCommand } from '../commands/exec.ts'
import type { ExportCommand } from '../commands/export.ts'
import type { KubectlCommand } from '../commands/kubectl.ts'
import type { OpenCommand } from '../commands/open.ts'
import type { RunCommand } from '../commands/run.ts'
import type { SwarmCommand } from '../commands/swarm.ts'
import { createHelpFooter } from './help-examples.ts'
import { DEFAULT_CONTROL, IDLE_FRAME, withHostOptions } from '../host/options.ts'
import {
  asAmount,
  asCount,
  asDuration,
  asPort,
  asSeed,
  asSeedRanges,
  collectRepeated,
  KUBECTL_OPTION,
} from '../input/option-parsers.ts'
import { KEPT } from '../../node/sandbox/places.ts'
import { CLUSTER_OPTION, JSON_OPTION, type Done } from './shared.ts'

const SEARCH_KUBECTL = [
  KUBECTL_OPTION[0],
  'a command for the cluster, instead of those in the scenario file: "rollout restart deployment/orders [@1s]"; can be repeated',
  collectRepeated,
] as const

export const BEFORE = [
  '--before <text>',
  'run a command in a service\'s container before its program, such as "orders alembic upgrade head"; can be repeated',
  collectRepeated,
] as const
const SETUP = [
  '--setup <text>',
  'a request to send once before the search starts: "POST http://localhost:8001/seed [BODY]"; can be repeated',
  collectRepeated,
] as const
const HEADER = [
  '--header <text>',
  'a header for every request, such as "Authorization: Bearer abc"; can be repeated',
  collectRepeated,
] as const

/** Commands that run a project, or search it for failures. */
export function addProjectCommands(program: Command, done: Done): void {
  program
    .command('run')
    .summary('run the services of a project, without a browser')
    .description(
      'Runs the services of a project (DIR/compose.yaml) in virtual time, as fast as possible, and shows their output.',
    )
    .argument('<dir>', 'the project: the folder with its compose.yaml')
    .option('--seed <n>', 'the random seed; the same seed repeats the same run', asSeed, 1)
    .addOption(
      new Option('--for <duration>', 'how much virtual time to run, such as 60s, 10m or 1h30m')
        .argParser(asDuration)
        .default(60e9, '60s'),
    )
    .option('--json', 'print only {"hash","events","virtual_s","wall_ms"}')
    .option('--log <file>', 'write the event log, one JSON object per line')
    .option(...BEFORE)
    .option(
      '--request <text>',
      'send a request, such as "GET http://orders:8001/x [BODY] [@2s]"; can be repeated',
      collectRepeated,
    )
    .option(
      '--fault <json>',
      'inject a fault, such as {"type": "latency", "latency": 3000, "to": "payments", "at": "2s"}, or the faults in a file; can be repeated',
      collectRepeated,
    )
    .option(...KUBECTL_OPTION)
    .option('--schedule <file>', 'replay a run that swarm, explore or host has recorded: its seed, commands and length')
    .option(...CLUSTER_OPTION)
    .addHelpText('after', createHelpFooter('run'))
    .action(async (dir: string, options: RunCommand) =>
      done(await (await import('../commands/run.ts')).runCommand(dir, options)),
    )

  program
    .command('doctor')
    .summary('list everything in a project that will not run, or will differ from Docker')
    .description(
      "Reads a project's Compose file, packages and code, starts the services that can start, and lists everything that will not run or will differ from Docker, each with a suggested fix.",
    )
    .argument('<dir>', 'the project: the folder with its compose.yaml')
    .addOption(
      new Option('--for <duration>', 'how much virtual time the services get to start')
        .argParser(asDuration)
        .default(45e9, '45s'),
    )
    .option('--no-start', 'only read the project; start no services')
    .option(
      '--before <text>',
      "run a command in a service's container before its program, as with `run`",
      collectRepeated,
    )
    .option('--json', 'print only {"findings","substitutes","working","exceptions","responses"}')
    .option(...CLUSTER_OPTION)
    .addHelpText('after', createHelpFooter('doctor'))
    .action(async (dir: string, options: DoctorCommand) =>
      done(await (await import('../commands/doctor.ts')).doctorCommand(dir, options)),
    )

  withHostOptions(program.command('host'))
    .summary('run the services of a project with real ports, in real time')
    .argument('<dir>', 'the project: the folder with its compose.yaml')
    .option('--lesson <dir>', "use this lesson's simulated external services for hosts that no service provides")
    .addHelpText('after', createHelpFooter('host'))
    .action(async (dir: string, options: HostCommand & { lesson?: string }) => {
      const world =
        options.lesson === undefined
          ? undefined
          : await (await import('../../node/find-lessons.ts')).loadLessonWorld(options.lesson)
      const [{ createProcessRuntime }, { hostToken }] = await Promise.all([
        import('../../node/sandbox/index.ts'),
        import('../open/token.ts'),
      ])
      const runtime = createProcessRuntime({ frame: IDLE_FRAME })
      // The sandbox starts in its own process while this one still reads the project.
      runtime.warm().catch(() => {})
      done(
        await (
          await import('../commands/host.ts')
        ).hostCommand(dir, options, { runtime, world, kept: KEPT, token: hostToken(dir) }),
      )
    })

  program
    .command('kubectl')
    .summary('run kubectl in the cluster that `faultline host` is running')
    .description(
      "Runs a kubectl command in the cluster that `faultline host DIR` is running, with the folder's current files.\nEverything after DIR goes to kubectl, and its exit code is this command's.",
    )
    .argument('<dir>', 'the folder that you passed to `faultline host`')
    .argument('[arguments...]', 'such as get pods; paths are relative to the project')
    .addOption(
      new Option('--control <port>', 'the port that `faultline host` printed, if not the default')
        .argParser(asPort)
        .default(DEFAULT_CONTROL),
    )
    .passThroughOptions()
    .addHelpText('after', createHelpFooter('kubectl'))
    .action(async (dir: string, args: string[], options: KubectlCommand) =>
      done(await (await import('../commands/kubectl.ts')).kubectlCommand(dir, args, options)),
    )

  program
    .command('open')
    .summary('work on a folder in the browser')
    .description(
      'Opens a folder of this machine in the browser, where you can run its services, break them and check them. Edits in the page are saved to the\nfolder, and edits from other editors show in the page. Only this machine can reach it.',
    )
    .argument('<dir>', 'the folder')
    .addOption(
      new Option('--port <port>', 'the first port to try; if it is in use, the next free one')
        .argParser(asPort)
        .default(4173),
    )
    .option('--no-browser', 'only print the address')
    .option('--finding <file>', 'open the debugger on a finding that `faultline swarm --out` has saved')
    .option(...CLUSTER_OPTION)
    .addHelpText('after', createHelpFooter('open'))
    .action(async (dir: string, options: OpenCommand) =>
      done(await (await import('../commands/open.ts')).openCommand(dir, options)),
    )

  program
    .command('export')
    .summary('export a lesson or project to run with Docker on your machine')
    .description(
      'Writes a lesson (its starter) or a project to a folder that runs with docker compose: real images, toxiproxy between the services, and the checks for pytest. A cluster is written for kubectl instead.',
    )
    .argument('<path>', 'the lesson, or the folder of the project')
    .requiredOption('--out <folder>', 'where to write it; the folder must be empty or new')
    .option('--solution', "write the lesson's solution instead of its starter")
    .option(...JSON_OPTION)
    .option(...CLUSTER_OPTION)
    .addHelpText('after', createHelpFooter('export'))
    .action(async (from: string, options: ExportCommand) =>
      done(await (await import('../commands/export.ts')).exportCommand(from, options)),
    )

  program
    .command('swarm')
    .summary('inject random faults into a project')
    .description(
      'Looks for what breaks in a project. By default, it injects targeted faults and checks general rules that any system should follow. With --seeds or a swarm.yaml, it injects\nrandom faults instead, with a different schedule for each seed.',
    )
    .argument('<dir>', 'the folder of the project')
    .addOption(
      new Option(
        '--strategy <name>',
        'inject targeted faults and check the general rules, or inject random faults for each seed',
      ).choices(['rules', 'random']),
    )
    .addOption(
      new Option('--seeds <range>', 'random seeds, such as 1..1000 or 1,2,3; each gives one repeatable run')
        .argParser(asSeedRanges)
        .default(asSeedRanges('1..100'), '1..100'),
    )
    .option('--checks <folder>', 'take the requests from the tests in this folder of DIR instead of from checks/')
    .option('--verify', 'run each seed again in a fresh process, and check that the same events happen')
    .addOption(
      new Option('--in <browser>', 'like --verify, but rerun in this browser').choices(['chromium', 'firefox']),
    )
    .option('--json', 'print {"seeds","failures","findings","list",...}')
    .option(
      '--request <text>',
      'a request that drives the lab, instead of swarm.yaml, the checks or the OpenAPI descriptions: "GET http://orders:8001/x [BODY] [@2s]"; can be repeated',
      collectRepeated,
    )
    .option(...HEADER)
    .option(...BEFORE)
    .option(...SETUP)
    .option(...SEARCH_KUBECTL)
    .option(
      '--out <folder>',
      'save each finding in this folder: its run, for `faultline run DIR --schedule FILE`, and its pytest check if it has one',
    )
    .option('--html <file>', 'write a report as one HTML file')
    .option('--junit <file>', 'write a report as JUnit XML, for CI')
    .option(
      '--time <duration>',
      "the real-time limit for --strategy rules, including the lab's start-up (default: 90s after start-up)",
      asDuration,
    )
    .option('--jobs <n>', 'how many sandboxes run at a time', asCount)
    .option(...CLUSTER_OPTION)
    .addHelpText('after', createHelpFooter('swarm'))
    .action(async (dir: string, options: SwarmCommand, command: Command) => {
      const hasSeeds = command.getOptionValueSource('seeds') !== 'default'
      done(await (await import('../commands/swarm.ts')).swarmCommand(dir, { ...options, hasSeeds }))
    })

  program
    .command('explore')
    .summary('try every crash and every order of messages')
    .description(
      'Crashes each service at every point where it can be interrupted, delivers messages in every order, and looks for what breaks. Each combination is called a branch.',
    )
    .argument('<dir>', 'the folder of the project')
    .addOption(
      new Option('--within <duration>', 'how much virtual time to try crashes and reorderings in')
        .argParser(asDuration)
        .default(2e9, '2s'),
    )
    .option('--crashes <n>', 'the most crashes in one branch (run)', asAmount, 1)
    .option('--reorders <n>', 'the most messages delivered out of order in one branch', asAmount, 1)
    .addOption(
      new Option('--restart <duration>', 'how often a supervisor looks for crashed services and restarts them')
        .argParser(asDuration)
        .default(5e8, '500ms'),
    )
    .option('--most <n>', 'the most branches (runs) to try', asCount, 500)
    .option('--first', 'stop at the first failing branch')
    .option(
      '--request <text>',
      'a request to send when exploration starts, instead of those in explore.yaml: "POST http://orders:8001/x [BODY] [@100ms]"; can be repeated',
      collectRepeated,
    )
    .option(...HEADER)
    .option(...BEFORE)
    .option(...SETUP)
    .option(...SEARCH_KUBECTL)
    .option('--bisect', "find each finding's point of no return: the last moment at which it was avoidable")
    .option('--seed <n>', 'the random seed; the same seed repeats the same run', asSeed, 1)
    .option('--json', 'print {"branches","failing","pruned","left","covered","list",...}')
    .option(
      '--out <folder>',
      'write the schedules of failing branches to this folder, for `faultline run DIR --schedule FILE`',
    )
    .option('--jobs <n>', 'how many sandboxes run at a time', asCount)
    .option(...CLUSTER_OPTION)
    .addHelpText('after', createHelpFooter('explore'))
    .action(async (dir: string, options: ExploreCommand) =>
      done(await (await import('../commands/explore.ts')).exploreCommand(dir, options)),
    )

  program
    .command('chaos')
    .summary('run a Chaos Toolkit experiment')
    .description('Runs a Chaos Toolkit experiment on a project, in virtual time.')
    .argument('<experiment>', 'the experiment, as YAML or JSON')
    .argument('<dir>', 'the folder of the project')
    .option('--seed <n>', 'the random seed; the same seed repeats the same run', asSeed, 1)
    .option('--json', "print the results as JSON, in Chaos Toolkit's journal format")
    .option('--journal <file>', 'write the results (the journal) to this file')
    .option(...CLUSTER_OPTION)
    .addHelpText('after', createHelpFooter('chaos'))
    .action(async (experiment: string, dir: string, options: ChaosCommand) =>
      done(await (await import('../commands/chaos.ts')).chaosCommand(experiment, dir, options)),
    )

  program
    .command('promtool')
    .summary('test alerting rules')
    .description('Runs unit tests for Prometheus rules, as promtool does (docs/projects/SERVERS.md).')
    .addHelpText('after', createHelpFooter('promtool'))
    .command('test')
    .description('Runs unit tests.')
    .command('rules')
    .description('Runs unit tests for recording and alerting rules.')
    .argument('<file...>', 'files of unit tests, which name the rule files that they are for')
    .action(async (files: string[]) => done(await (await import('../commands/promtool.ts')).testRulesCommand(files)))

  const pack = program
    .command('pack')
    .summary('list the compiled packages that load on first import')
    .description(
      'Packs are compiled Python packages of the sandbox, such as NumPy. A service loads one at its first import (docs/projects/PACKS.md).',
    )
    .addHelpText('after', createHelpFooter('pack'))
  pack
    .command('list')
    .description('Lists all packs, with their versions.')
    .action(async () => done((await import('../commands/pack.ts')).listPacks()))
  pack
    .command('add')
    .description('Confirms that packs are installed. All are part of the sandbox, so nothing is downloaded.')
    .argument('<name...>', 'such as numpy')
    .action(async (names: string[]) => done((await import('../commands/pack.ts')).addPacks(names)))
  pack
    .command('remove')
    .description('Changes nothing, because all packs are part of the sandbox.')
    .argument('<name...>', 'such as numpy')
    .action(async (names: string[]) => done((await import('../commands/pack.ts')).removePacks(names)))

  program
    .command('exec')
    .summary('run one Python command in the sandbox')
    .description(
      'Runs one Python command in a sandboxed process, in a copy of a folder. pytest skips checks/ here, because checks need a lab: see `npx faultline test`.',
    )
    .argument('<dir>', 'the folder; it stays unchanged, whatever the command writes')
    .argument('<command...>', 'python, or a command of an installed package')
    .showHelpAfterError('Put -- before the command: npx faultline exec DIR -- python -m pytest -q')
    .option('--seed <n>', 'the random seed; the same seed gives the same numbers', asSeed, 1)
    .option('--json', 'print {"code","detail","stdout","stderr"}')
    .addHelpText('after', createHelpFooter('exec'))
    .action(async (dir: string, command: string[], options: ExecCommand) =>
      done(await (await import('../commands/exec.ts')).execCommand(dir, command, options)),
    )
}
