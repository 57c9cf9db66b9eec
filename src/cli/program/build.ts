import { Option, type Command } from 'commander'
import type { AutograderOptions } from '../../publish/autograder/options.ts'
import { PLATFORMS } from '../../publish/autograder/platforms.ts'
import type { BuildCommand } from '../commands/build.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { createHelpFooter } from './help-examples.ts'
import type { Done } from './shared.ts'

/** The command that turns a course into something to publish, and the one that its autograders run. */
export function addBuildCommand(program: Command, done: Done): void {
  program
    .command('build')
    .summary('build the site for a course, or an autograder for a lesson')
    .description(
      'Builds a site for the lessons of a course, with its name and colour (lessons/course.yaml). It needs no network, and any static host can serve it.',
    )
    .argument('[course]', 'the folder that contains lessons/', '.')
    .option(
      '--out <path>',
      'where the result goes; the files of an earlier build are replaced ' +
        '(default: site, course.zip with --lms, or LESSON-PLATFORM with --autograder)',
    )
    .addOption(
      new Option(
        '--lms <kind>',
        "instead, build a zip for a learning platform such as Moodle, which then receives the learners' results",
      )
        .choices(['scorm', 'cmi5'])
        .conflicts('open'),
    )
    .option(
      '--per-lesson',
      'with --lms scorm: make each lesson a learning object (SCO) with its own score, instead of one for the course',
    )
    .addOption(
      new Option(
        '--hosted-at <url>',
        "with --lms: make a small zip that opens the course's site at this address, instead of containing it",
      ).conflicts(['solutions', 'everything', 'local']),
    )
    .addOption(
      new Option(
        '--allow-platform <url>',
        'let zips made with --hosted-at open the site from this platform; can be repeated',
      )
        .argParser((url, before: string[] = []) => [...before, url])
        .conflicts('lms'),
    )
    .option('--solutions', 'let learners see the solutions, even if the course is for a class')
    .option('--no-solutions', 'leave out the solutions, even if the course is for self-study')
    .option('--everything', 'include PostgreSQL, the ML runtime and the other components that no lesson needs')
    .option('--local', 'for previews on this machine: builds faster, but visitors would download more')
    .option('--open', 'serve it on this machine and open it, until you press Ctrl-C')
    .addOption(
      new Option('--autograder [platform]', 'build an autograder for one lesson instead (docs/teaching/LMS.md)')
        .choices(PLATFORMS)
        .preset('gradescope')
        .conflicts(['lms', 'perLesson', 'hostedAt', 'allowPlatform', 'solutions', 'everything', 'local', 'open']),
    )
    .option('--lesson <dir>', 'with --autograder: the lesson to grade, by folder or by name')
    .option('--withheld <folder>', 'with --autograder gradescope: checks and seeds hidden from learners')
    .option('--download-from <url>', 'with --autograder github or classroom50: where you will publish the grader')
    .addHelpText('after', createHelpFooter('build'))
    .action(async (dir: string, options: BuildCommand & Partial<AutograderOptions>) => done(await build(dir, options)))

  program
    .command('autograde', { hidden: true })
    .description('Grades one submission and reports to the platform. The scripts of an autograder run this.')
    .argument('<autograder>', 'the folder with autograder.json')
    .argument('<submission>', 'the folder of the submission')
    .action(async (autograder: string, submission: string) =>
      done(await (await import('../commands/autograde.ts')).autogradeCommand(autograder, submission)),
    )
}

async function build(dir: string, options: BuildCommand & Partial<AutograderOptions>): Promise<number> {
  const { autograder, lesson, withheld, downloadFrom } = options
  if (autograder !== undefined) {
    return (await import('../commands/build-autograder.ts')).buildAutograderCommand(dir, { ...options, autograder })
  }
  if ((lesson ?? withheld ?? downloadFrom) !== undefined) {
    throw new UsageError('--lesson, --withheld and --download-from work only with --autograder.')
  }
  return (await import('../commands/build.ts')).buildCommand(dir, options)
}
