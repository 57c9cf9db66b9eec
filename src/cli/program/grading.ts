import { Option, type Command } from 'commander'
import type { GradeCommand } from '../commands/grade.ts'
import type { TestCommand } from '../commands/test.ts'
import { GRADED_RUNS } from '../../contract/grade.ts'
import { createHelpFooter } from './help-examples.ts'
import { asCount, asPoints, asSeeds, asShard, collectRepeated } from '../input/option-parsers.ts'
import { CLUSTER_OPTION, JSON_OPTION, type Done } from './shared.ts'
import { BEFORE } from './projects.ts'

/** Commands that run checks against learners' work. */
export function addGradingCommands(program: Command, done: Done): void {
  program
    .command('test')
    .summary('run checks against the services of a project')
    .description(
      'Runs the checks of a project (DIR/checks), or those of a lesson, against its services (DIR/compose.yaml).',
    )
    .argument('<dir>', 'the project: the folder with its compose.yaml')
    .option(...JSON_OPTION)
    .option('--lesson <dir>', "use this lesson's checks, seeds and external services instead of DIR/checks")
    .addOption(
      new Option('--checks <folder>', 'run the tests in this folder of DIR instead of checks/').conflicts('lesson'),
    )
    .addOption(new Option(BEFORE[0], BEFORE[1]).argParser(BEFORE[2]).conflicts('lesson'))
    .option(
      '--seeds <list>',
      'random seeds for checks that specify none, such as 1,2,3; each gives one repeatable run',
      asSeeds,
    )
    .option('-k, --only <expr>', 'run only the checks that match, as with pytest -k')
    .option(
      '--random-runs <n>',
      'how many random-fault runs each check of service level objectives makes (default: 20)',
      asCount,
    )
    .option('--locate', 'find the function or line that causes the failed checks')
    .option(
      '--bisect',
      'find the point of no return of each failed check: the last moment from which it could still have passed',
    )
    .option(...CLUSTER_OPTION)
    .addHelpText('after', createHelpFooter('test'))
    .action(async (dir: string, options: TestCommand) =>
      done(await (await import('../commands/test.ts')).testCommand(dir, options)),
    )

  program
    .command('grade')
    .summary('grade what a class has submitted')
    .description(
      'Grades a class (docs/teaching/GRADING.md). Writes reports, tables, the gradebook and feedback for the learners.',
    )
    .argument(
      '<submissions>',
      'the download from Canvas or Moodle, a folder of such downloads, or a folder with a folder or a file for each learner',
    )
    .requiredOption('--out <folder>', 'where the results go; work that is already graded there is not graded again')
    .option('--course <folder>', 'the course that the submissions are for', '.')
    .option('--lesson <dir>', 'all submissions are for this lesson, given by folder or by name')
    .option(
      '--withheld <folder>',
      'a folder with grading.yaml (deadlines, penalties, extensions, overrides) and with checks hidden from learners',
    )
    .option('--no-proof', "do not first verify that the lesson's solution passes the --withheld checks")
    .option(
      '--gradebook <file>',
      'fill in this gradebook or worksheet from Canvas or Moodle (CSV, .xlsx or .ods), for you to import again',
    )
    .option('--column <name>', "the assignment's name in the gradebook, if it is not the lesson's title")
    .option('--out-of <points>', "the assignments' maximum in the gradebook, if the file does not include it", asPoints)
    .option(
      '--roster <file>',
      'a class list with names, and email addresses or logins; can be repeated',
      collectRepeated,
    )
    .option(
      '--times <file>',
      "when learners submitted: Moodle's grading worksheet, or a table of your own; can be repeated",
      collectRepeated,
    )
    .option('--trust-file-times', 'base late penalties on file timestamps, although copying changes them')
    .addOption(
      new Option(
        '--seconds <n>',
        'how much CPU time the checks of one submission may use; each run with random faults adds a second',
      )
        .argParser(asCount)
        .default(300),
    )
    .addOption(
      new Option('--random-runs <n>', 'how many random-fault runs each check of service level objectives makes')
        .argParser(asCount)
        .default(GRADED_RUNS),
    )
    .option(
      '--jobs <n>',
      'how many submissions are graded at a time (default: one per core, and per 2 GB of memory)',
      asCount,
    )
    .option('--locate', "find the function with each learner's mistake, and group learners by it in the report")
    .option('--shard <i/n>', 'grade only one share of the submissions: 2/8 is the second of eight', asShard)
    .option('--json', 'print {"out","learners","results","unclear","unused","missing","problems"}')
    .addHelpText('after', createHelpFooter('grade'))
    .action(async (dir: string, options: GradeCommand) =>
      done(await (await import('../commands/grade.ts')).gradeCommand(dir, options)),
    )
}
