import { Option, type Command } from 'commander'
import type { ArchiveCommand } from '../commands/archive.ts'
import type { AuthorCommand } from '../commands/author.ts'
import type { CheckCommand } from '../commands/check.ts'
import type { DefendCommand } from '../commands/defend.ts'
import type { LessonsCommand } from '../commands/lessons.ts'
import type { MutateCommand } from '../commands/mutate.ts'
import { createHelpFooter } from './help-examples.ts'
import { asCount, asPort, asSeeds } from '../input/option-parsers.ts'
import { JSON_OPTION, type Done } from './shared.ts'
import type { EditionsCommand } from '../commands/editions.ts'

/** Commands for those who write lessons. */
export function addAuthoringCommands(program: Command, done: Done): void {
  program
    .command('check')
    .summary('prove that lessons work')
    .description(
      'Proves lessons on every seed: the starter fails, each step and the solution pass, and each mutant fails the checks that it names and shows its hint.',
    )
    .argument('[path...]', 'lessons or parts, by their folders or their names (default: the whole course)')
    .option(...JSON_OPTION)
    .option('--seeds <list>', "use these seeds instead of the lesson's, such as 1,2,3", asSeeds)
    .option('--mutant <name>', 'check only this mutant; in a drill or an exam, these tasks, separated by commas')
    .addOption(new Option('--solution', 'check only the solution').conflicts('mutant'))
    .addOption(new Option('--steps', 'check only the solutions of the steps').conflicts(['mutant', 'solution', 'only']))
    .addOption(
      new Option(
        '--withheld <folder>',
        "also prove that the solution passes this folder's withheld checks, on its seeds",
      ).conflicts(['mutant', 'only', 'seeds']),
    )
    .addOption(
      new Option('--reviews', 'check only the pull requests in reviews/').conflicts([
        'mutant',
        'solution',
        'steps',
        'only',
        'withheld',
      ]),
    )
    .option('--quick', 'check each step and mutant on one seed instead of all')
    .addOption(
      new Option('--named-checks', 'run only the checks that each mutant names, on one seed').conflicts([
        'fix',
        'only',
      ]),
    )
    .option('--learner', 'show what a learner with the starter reads')
    .option('--fix', 'write which checks each mutant fails and which are guards')
    .option('--to-diffs', "first rewrite the mutants' whole files as diffs against the solution")
    .option('-k, --only <expr>', 'run only the checks that match, as with pytest -k')
    .option('--no-cache', 'run everything, including what has not changed since it last passed')
    .option('--jobs <n>', 'how many sandboxes run at a time (default: one per core, at most 4)', asCount)
    .option('--sandbox-memory <mb>', 'replace a sandbox that has grown beyond this size (default: 1000)', asCount)
    .addHelpText('after', createHelpFooter('check'))
    .action(async (paths: string[], options: CheckCommand) =>
      done(await (await import('../commands/check.ts')).checkCommand(paths, options)),
    )

  program
    .command('archive')
    .summary('archive lessons, so that work done on them survives later edits')
    .description(
      'Stores the starters, checks, drills and exams as they are now. Run it before you first publish a lesson, and after each edit, so that links, drafts, certificates and sittings keep working.',
    )
    .argument('[path...]', 'lessons, parts or templates (default: the whole course)')
    .option('-m, --message <text>', 'for a built-in lesson or template: tell instructors what changes')
    .addOption(new Option('--check', 'write nothing, and fail if something is not archived').conflicts('message'))
    .addHelpText('after', createHelpFooter('archive'))
    .action(async (paths: string[], options: ArchiveCommand) =>
      done(await (await import('../commands/archive.ts')).archiveCommand(paths, options)),
    )

  program
    .command('lessons')
    .summary('list the built-in lessons that a course can choose')
    .description('Lists the built-in parts and lessons by the names that course.yaml uses, and those of your course.')
    .argument('[part...]', 'describe the lessons of these built-in parts')
    .option('--course <folder>', 'your course', '.')
    .option(...JSON_OPTION)
    .addHelpText('after', createHelpFooter('lessons'))
    .action(async (parts: string[], options: LessonsCommand) =>
      done((await import('../commands/lessons.ts')).lessonsCommand(parts, options)),
    )

  program
    .command('editions')
    .summary("show or adopt newer editions of a course's built-in lessons")
    .description(
      'A course keeps the edition of the built-in lessons with which it was made. This lists what newer editions change, and can adopt them.',
    )
    .argument('[lesson...]', 'only these lessons, by their names')
    .option('--course <folder>', 'your course', '.')
    .option('--diff', 'show every changed line')
    .option('--adopt', 'record the latest edition in course.yaml')
    .addHelpText('after', createHelpFooter('editions'))
    .action(async (lessons: string[], options: EditionsCommand) =>
      done((await import('../commands/editions.ts')).editionsCommand(lessons, options)),
    )

  const make = program
    .command('new')
    .summary('create a course, a part, a lesson or a mutant')
    .description(
      'Writes the files of something new, which works as it stands. docs/teaching/AUTHORING.md explains them.',
    )
    .addHelpText('after', createHelpFooter('new'))
  make
    .command('course')
    .description('Creates a course: a folder with lessons/, its first part and a lesson that runs.')
    .argument('<dir>', 'the folder, new or not; . is this one')
    .argument('<title>', 'the title of the course, and of its first part')
    .option('--from <part...>', 'start with these built-in parts instead; `faultline` stands for all of them')
    .action(async (dir: string, title: string, { from }: { from?: string[] }) =>
      done(await (await import('../commands/new.ts')).newCourse(dir, title, from)),
    )
  make
    .command('part')
    .description('Adds a part to a course.')
    .argument('<title>', 'its title')
    .option('--course <folder>', 'the folder of the parts', 'lessons')
    .action(async (title: string, { course }: { course: string }) =>
      done(await (await import('../commands/new.ts')).newPart(title, course)),
    )
  make
    .command('lesson')
    .description('Adds a lesson to a part.')
    .argument('<part>', 'the part, such as 04-resilience')
    .argument('<title>', 'the title of the lesson')
    .action(async (part: string, title: string) =>
      done(await (await import('../commands/new.ts')).newLesson(part, title)),
    )
  make
    .command('mutant')
    .description('Adds a usual wrong solution to a lesson: a copy of the solution, for you to make one mistake in.')
    .argument('<lesson>', 'the folder of the lesson')
    .argument('<name>', 'what is wrong with it, such as "no timeout"')
    .action(async (lesson: string, name: string) =>
      done(await (await import('../commands/new.ts')).newMutant(lesson, name)),
    )

  program
    .command('author')
    .summary('write a lesson beside its page and its verdicts')
    .description(
      'Opens the page of a lesson in the browser, with the verdict on the starter, the solution and each mutant. Each save shows at once,\nand checks again only what it can have changed.',
    )
    .argument('<lesson>', 'the folder or the name of the lesson')
    .addOption(
      new Option('--port <port>', 'the first port to try; if it is in use, the next free one')
        .argParser(asPort)
        .default(4173),
    )
    .option('--no-browser', 'only print the address')
    .option('--jobs <n>', 'how many sandboxes run at a time (default: one per core, at most 4)', asCount)
    .addHelpText('after', createHelpFooter('author'))
    .action(async (lesson: string, options: AuthorCommand) =>
      done(await (await import('../commands/author.ts')).authorCommand(lesson, options)),
    )

  program
    .command('import')
    .summary('make a course of one that was written for TutorialKit')
    .description(
      'Turns a course from elsewhere into lessons, and lists what cannot be carried over (docs/teaching/AUTHORING.md).',
    )
    .addHelpText('after', createHelpFooter('import'))
    .command('tutorialkit')
    .description('Imports a TutorialKit course: its texts, files and solutions.')
    .argument('<dir>', 'the folder of the course, in which src/ is')
    .option('--out <folder>', 'where the new course goes; the folder must be empty or new', 'imported-course')
    .action(async (dir: string, options: { out: string }) =>
      done(await (await import('../commands/import.ts')).importTutorialKit(dir, options)),
    )

  program
    .command('mutate')
    .summary('find wrong solutions that pass')
    .description(
      'Derives wrong solutions from the right one of a lesson (a dropped timeout, a swallowed exception, an inverted condition, ...) and lists those that pass all checks.',
    )
    .argument('<lesson>', 'the folder or the name of the lesson')
    .option('--most <n>', 'how many wrong solutions to try (default: 100, or all with --check)', asCount)
    .option('--only <text...>', 'try only those whose names contain one of these, such as a file or a function')
    .option('--check', 'fail if one passes that mutants/harmless.yaml does not explain')
    .option('--errors', 'try only mistakes on the error path')
    .option('--jobs <n>', 'how many sandboxes run at a time (default: one per core, at most 4)', asCount)
    .option(...JSON_OPTION)
    .addHelpText('after', createHelpFooter('mutate'))
    .action(async (lesson: string, options: MutateCommand) =>
      done(await (await import('../commands/mutate.ts')).mutateCommand(lesson, options)),
    )

  program
    .command('defend')
    .summary("print a project's challenges")
    .description('Draws a defence from a project that passes a lesson, and prints its challenges with their proofs.')
    .argument('<dir>', 'the project: a folder or a .zip')
    .requiredOption('--lesson <lesson>', 'the folder or the name of the lesson')
    .option('--seed <text>', 'chooses the challenges (default: 1)')
    .option('--count <n>', 'how many to draw (default: 10)', asCount)
    .option(...JSON_OPTION)
    .addHelpText('after', createHelpFooter('defend'))
    .action(async (dir: string, options: DefendCommand) =>
      done(await (await import('../commands/defend.ts')).defendCommand(dir, options)),
    )
}
