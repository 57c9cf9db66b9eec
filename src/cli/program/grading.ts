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
    .option('--lesson <dir>', 'use the checks, seeds and outside world of this lesson instead of DIR/checks')
    .addOption(
      new Option('--checks <folder>', 'run the tests in this folder of DIR instead of checks/').conflicts('lesson'),
    )
    .addOption(new Option(BEFORE[0], BEFORE[1]).argParser(BEFORE[2]).conflicts('lesson'))
    .option('--seeds <list>', 'seeds for checks that name none, such as 1,2,3', asSeeds)
    .option('-k, --only <expr>', 'run only the checks that match, as with pytest -k')
    .option(
      '--random-runs <n>',
      'how many runs with random faults a check makes that judges objectives (default: 20)',
      asCount,
    )
    .option('--locate', 'find the function or line in which a change makes the failed checks pass')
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
    .option('--course <folder>', 'the course whose lessons they are for', '.')
    .option('--lesson <dir>', 'all submissions are for this lesson, given by its folder or its name')
    .option(
      '--withheld <folder>',
      'a folder with grading.yaml (deadlines, penalties, extensions, overrides) and with checks that learners do not get',
    )
    .option('--no-proof', "do not try the withheld checks and seeds on the lesson's solution")
    .option(
      '--gradebook <file>',
      'fill in this gradebook or worksheet from Canvas or Moodle (CSV, .xlsx or .ods), for you to import again',
    )
    .option('--column <name>', "the assignment's name in the gradebook, if it is not the lesson's title")
    .option('--out-of <points>', "the assignments' maximum in the gradebook, where its file does not say it", asPoints)
    .option(
      '--roster <file>',
      'a table of the class, with names and with addresses or logins; can be repeated',
      collectRepeated,
    )
    .option(
      '--times <file>',
      "when learners submitted: Moodle's grading worksheet, or a table of your own; can be repeated",
      collectRepeated,
    )
    .option('--trust-file-times', 'apply penalties by the times of the files, which copying changes')
    .addOption(
      new Option(
        '--seconds <n>',
        'how much processor time the checks of one submission may use; each run with random faults adds a second',
      )
        .argParser(asCount)
        .default(300),
    )
    .addOption(
      new Option('--random-runs <n>', 'how many runs with random faults a check makes that judges objectives')
        .argParser(asCount)
        .default(GRADED_RUNS),
    )
    .option(
      '--jobs <n>',
      'how many submissions are graded at a time (default: one per core, and per 2 GB of memory)',
      asCount,
    )
    .option('--locate', 'find the function in which each learner went wrong, and group them by it in the report')
    .option('--shard <i/n>', 'grade only this part of them, such as 2/8', asShard)
    .option('--json', 'print {"out","learners","results","unclear","unused","missing","problems"}')
    .addHelpText('after', createHelpFooter('grade'))
    .action(async (dir: string, options: GradeCommand) =>
      done(await (await import('../commands/grade.ts')).gradeCommand(dir, options)),
    )
}
