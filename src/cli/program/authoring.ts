import { Option, type Command } from 'commander'
import type { ArchiveCommand } from '../commands/archive.ts'
import type { AuthorCommand } from '../commands/author.ts'
import type { CheckCommand } from '../commands/check.ts'
import type { DefendCommand } from '../commands/defend.ts'
import type { IncidentCommand } from '../commands/incident.ts'
import type { LessonsCommand } from '../commands/lessons.ts'
import type { MutateCommand } from '../commands/mutate.ts'
import type { LessonOrigin } from '../commands/new.ts'
import { createHelpFooter } from './help-examples.ts'
import { asCount, asPort, asSeeds } from '../input/option-parsers.ts'
import { JSON_OPTION, type Done } from './shared.ts'
import type { EditionsCommand } from '../commands/editions.ts'

/** Commands for those who write lessons. */
export function addAuthoringCommands(program: Command, done: Done): void {
  program
    .command('check')
    .summary('check that lessons work')
    .description(
      'Checks lessons on every seed: the starter must fail, each step and the solution must pass, and each mutant (a solution with one deliberate mistake) must fail the checks that it lists and show its hint.',
    )
    .argument('[path...]', 'lessons or parts, by folder or by name (default: the whole course)')
    .option(...JSON_OPTION)
    .option(
      '--seeds <list>',
      "use these random seeds instead of the lesson's, such as 1,2,3; each gives one repeatable run",
      asSeeds,
    )
    .option('--mutant <name>', 'check only this mutant; in a drill or an exam, these tasks, separated by commas')
    .addOption(new Option('--solution', 'check only the solution').conflicts('mutant'))
    .addOption(new Option('--steps', 'check only the solutions of the steps').conflicts(['mutant', 'solution', 'only']))
    .addOption(
      new Option(
        '--withheld <folder>',
        "also verify that the solution passes this folder's withheld checks, on its seeds",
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
    .addOption(
      new Option('--text', 'check only the text: follow its links, and run its exercises and predictions').conflicts([
        'mutant',
        'solution',
        'steps',
        'reviews',
        'only',
        'withheld',
        'seeds',
        'quick',
        'namedChecks',
        'learner',
        'fix',
      ]),
    )
    .option('--quick', 'check each step and mutant on one random seed, which is faster')
    .addOption(
      new Option('--named-checks', 'run only the checks that each mutant names, on one seed').conflicts([
        'fix',
        'only',
      ]),
    )
    .option('--learner', 'show what a learner sees with the starter code')
    .option('--fix', 'update the lesson: record which checks each mutant fails, and which the starter passes (guards)')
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
    .summary('list or search the built-in lessons that a course can choose')
    .description('Lists the built-in parts and lessons by the names that course.yaml uses, and those of your course.')
    .argument('[word...]', "built-in parts whose lessons to describe, or words to search the lessons' text for")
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
      'A course stays on the edition of the built-in lessons that it was created with. This command lists what newer editions change, and can adopt them.',
    )
    .argument('[lesson...]', 'only these lessons, by name')
    .option('--course <folder>', 'your course', '.')
    .option('--diff', 'show every changed line')
    .option('--adopt', 'switch to the latest edition, by updating course.yaml')
    .addHelpText('after', createHelpFooter('editions'))
    .action(async (lessons: string[], options: EditionsCommand) =>
      done((await import('../commands/editions.ts')).editionsCommand(lessons, options)),
    )

  const make = program
    .command('new')
    .summary('create a course, a part, a lesson or a mutant')
    .description('Creates a course, part, lesson or mutant from a working template (docs/teaching/AUTHORING.md).')
    .addHelpText('after', createHelpFooter('new'))
  make
    .command('course')
    .description('Creates a course: a repository with a CI workflow, its first part and a lesson that runs.')
    .argument('<dir>', 'a new or existing folder; . for the current one')
    .argument('<title>', 'the title of the course, and of its first part')
    .option('--from <part...>', 'start with these built-in parts instead; `faultline` stands for all of them')
    .action(async (dir: string, title: string, { from }: { from?: string[] }) =>
      done(await (await import('../commands/new.ts')).newCourse(dir, title, from)),
    )
  make
    .command('part')
    .description('Adds a part to a course.')
    .argument('<title>', 'its title')
    .option('--course <folder>', 'the folder that contains the parts', 'lessons')
    .action(async (title: string, { course }: { course: string }) =>
      done(await (await import('../commands/new.ts')).newPart(title, course)),
    )
  make
    .command('lesson')
    .description('Adds a lesson to a part.')
    .argument('<part>', 'the part, such as 04-resilience')
    .argument('<title>', 'the title of the lesson')
    .option('--template <name>', 'start from this folder of sandbox-templates/, instead of the example')
    .addOption(
      new Option('--from <lesson>', "start from a copy of this lesson's solution, instead of the example").conflicts(
        'template',
      ),
    )
    .action(async (part: string, title: string, origin: LessonOrigin) =>
      done(await (await import('../commands/new.ts')).newLesson(part, title, origin)),
    )
  make
    .command('mutant')
    .description('Adds a mutant to a lesson: a copy of the solution in which you make one common mistake.')
    .argument('<lesson>', 'the folder of the lesson')
    .argument('<name>', 'the mistake, such as "no timeout"')
    .action(async (lesson: string, name: string) =>
      done(await (await import('../commands/new.ts')).newMutant(lesson, name)),
    )

  program
    .command('author')
    .summary('edit a lesson in the browser, and check it after each save')
    .description(
      'Opens the editor for lessons on the folder of a lesson, with a preview and the results of its checks.\nEdits in the page are saved to the folder, and changes on disk appear in the page.\nEach save reruns only the checks that it may affect.',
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
    .summary('import a course written for TutorialKit')
    .description(
      'Converts a course from another tool into lessons, and lists what cannot be imported (docs/teaching/AUTHORING.md).',
    )
    .addHelpText('after', createHelpFooter('import'))
    .command('tutorialkit')
    .description('Imports a TutorialKit course: its texts, files and solutions.')
    .argument('<dir>', "the course's folder, which contains src/")
    .option('--out <folder>', 'where the new course goes; the folder must be empty or new', 'imported-course')
    .action(async (dir: string, options: { out: string }) =>
      done(await (await import('../commands/import.ts')).importTutorialKit(dir, options)),
    )

  program
    .command('mutate')
    .summary("find mistakes that a lesson's checks miss")
    .description(
      "Generates mutants, which are copies of a lesson's solution with one mistake each (a dropped timeout, a swallowed exception, an inverted condition, ...), and lists those that pass all checks.",
    )
    .argument('<lesson>', 'the folder or the name of the lesson')
    .option('--most <n>', 'how many mutants to try (default: 100, or all with --check)', asCount)
    .option('--only <text...>', 'try only mutants whose names contain one of these, such as a file or function')
    .option('--check', 'fail if a mutant passes and is not listed in mutants/harmless.yaml')
    .option('--errors', 'try only mistakes in error handling')
    .option('--jobs <n>', 'how many sandboxes run at a time (default: one per core, at most 4)', asCount)
    .option(...JSON_OPTION)
    .addHelpText('after', createHelpFooter('mutate'))
    .action(async (lesson: string, options: MutateCommand) =>
      done(await (await import('../commands/mutate.ts')).mutateCommand(lesson, options)),
    )

  program
    .command('defend')
    .summary("print challenges that test a learner's grasp of their own code")
    .description('Prints challenges, with answers, that test whether a learner understands their passing project.')
    .argument('<dir>', 'the project: a folder or a .zip')
    .requiredOption('--lesson <lesson>', 'the folder or the name of the lesson')
    .option('--seed <text>', 'the same seed selects the same challenges (default: 1)')
    .option('--count <n>', 'how many challenges to generate (default: 10)', asCount)
    .option(...JSON_OPTION)
    .addHelpText('after', createHelpFooter('defend'))
    .action(async (dir: string, options: DefendCommand) =>
      done(await (await import('../commands/defend.ts')).defendCommand(dir, options)),
    )

  program
    .command('incident')
    .summary("print incidents that could happen in a learner's own project")
    .description('Prints incidents for a passing project: a release with a hidden mistake, its trigger, and the proof.')
    .argument('<dir>', 'the project: a folder or a .zip')
    .requiredOption('--lesson <lesson>', 'the folder or the name of the lesson')
    .option('--seed <text>', 'the same seed selects the same incidents (default: 1)')
    .option('--count <n>', 'how many incidents to generate, each with a different cause (default: 1)', asCount)
    .option(...JSON_OPTION)
    .addHelpText('after', createHelpFooter('incident'))
    .action(async (dir: string, options: IncidentCommand) =>
      done(await (await import('../commands/incident.ts')).incidentCommand(dir, options)),
    )
}
