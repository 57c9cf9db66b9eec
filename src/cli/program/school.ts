import { InvalidArgumentError, Option, type Command } from 'commander'
import { GRADED_RUNS } from '../../contract/grade.ts'
import type { BackupCommand } from '../commands/backup.ts'
import type { ServeCommand, WorkerCommand } from '../commands/serve.ts'
import { createHelpFooter } from './help-examples.ts'
import { asAmount, asCount, asPort } from '../input/option-parsers.ts'
import type { Done } from './shared.ts'

/** Browsers allow passkeys only for a host name, over HTTPS or on localhost. */
function asSchoolAddress(text: string): string {
  const url = URL.parse(text)
  const isSecure = url?.protocol === 'https:' || (url?.protocol === 'http:' && url.hostname === 'localhost')
  if (url === null || !isSecure || url.pathname !== '/' || /^[\d.]+$|^\[/.test(url.hostname))
    throw new InvalidArgumentError('Write https:// and a host name, without a path: https://school.example.')
  return url.origin
}

/** The library for passkeys asks Node about experimental algorithms as it loads. That is nothing for the user to fix. */
function hideExperimentalWarnings(): void {
  for (const print of process.listeners('warning')) {
    process.off('warning', print)
    process.on('warning', (warning) => warning.name === 'ExperimentalWarning' || print(warning))
  }
}

const schoolCommand = (program: Command, name: string): Command =>
  program.command(name).hook('preAction', hideExperimentalWarnings)

const withGrading = (command: Command, asJobs: (text: string) => number): Command =>
  command
    .argument('<course>', 'the folder that contains lessons/')
    .option('--withheld <folder>', 'a folder with grading.yaml, and with checks and seeds hidden from learners')
    .option('--jobs <n>', 'how many submissions are graded at a time (default: one per core, and per 2 GB)', asJobs)
    .addOption(
      new Option('--seconds <n>', 'how much CPU time the checks of one submission may use')
        .argParser(asCount)
        .default(300),
    )
    .addOption(
      new Option('--random-runs <n>', 'how many random-fault runs each check of service level objectives makes')
        .argParser(asCount)
        .default(GRADED_RUNS),
    )

/** Commands that run a school. */
export function addSchoolCommands(program: Command, done: Done): void {
  withGrading(schoolCommand(program, 'serve'), asAmount)
    .summary('run a school, where learners hand in their work')
    .description(
      'Serves a course with accounts, classes and grading (docs/teaching/SCHOOL.md).\nIt uses an embedded database, or the PostgreSQL in DATABASE_URL.',
    )
    .requiredOption('--data <folder>', 'where the school stores its data')
    .option('--port <n>', 'the port to listen on', asPort, 8080)
    .option('--host <address>', 'the network address to listen on; 0.0.0.0 for all', '127.0.0.1')
    .option('--url <address>', "the school's public address, such as https://school.example", asSchoolAddress)
    .option('--trust-proxy <n>', 'how many proxies are in front of the school, each adding to X-Forwarded-For', asCount)
    .option('--metrics-port <n>', 'serve Prometheus metrics on this port, which should not be public', asPort)
    .option('--backups <folder>', 'where the school stores its backups (default: backups in the data folder)')
    .option('--solutions', 'let learners see the solutions')
    .option('--owner-link', 'print a link for becoming an owner, even if the school already has one')
    .option(
      '--dry-run',
      'only report how this course and this version would affect the school’s grades, drafts and running exams',
    )
    .option('--agree <code>', 'accept the grade changes that the school listed with this code')
    .option('--renamed <old=new...>', 'move a renamed lesson’s grades, rules and drafts to its new id')
    .addHelpText('after', createHelpFooter('serve'))
    .action(async (course: string, options: ServeCommand) =>
      done(await (await import('../commands/serve.ts')).serveCommand(course, options)),
    )

  withGrading(schoolCommand(program, 'worker'), asCount)
    .summary("grade a school's submissions on an extra machine")
    .description('Grades the submissions of the school whose PostgreSQL is in DATABASE_URL. Use the same course.')
    .addHelpText('after', createHelpFooter('worker'))
    .action(async (course: string, options: WorkerCommand) =>
      done(await (await import('../commands/serve.ts')).workerCommand(course, options)),
    )

  schoolCommand(program, 'backup')
    .summary('write a school’s database to a file')
    .description('Backs up the embedded database of a stopped school, or the PostgreSQL in DATABASE_URL at any time.')
    .argument('<file>', 'the file to write')
    .option('--data <folder>', 'the school’s data folder, if it uses the embedded database')
    .addHelpText('after', createHelpFooter('backup'))
    .action(async (file: string, options: BackupCommand) =>
      done(await (await import('../commands/backup.ts')).backupCommand(file, options)),
    )

  schoolCommand(program, 'restore')
    .summary('restore a school from a backup')
    .description(
      'Restores a backup of either database into a new data folder, or the empty PostgreSQL in DATABASE_URL.',
    )
    .argument('<file>', 'the backup')
    .option('--data <folder>', 'the new data folder, for the embedded database')
    .addHelpText('after', createHelpFooter('restore'))
    .action(async (file: string, options: BackupCommand) =>
      done(await (await import('../commands/backup.ts')).restoreCommand(file, options)),
    )
}
