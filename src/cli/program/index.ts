import { Command } from 'commander'
import { createHelpFooter } from './help-examples.ts'
import { addAuthoringCommands } from './authoring.ts'
import { addBuildCommand } from './build.ts'
import { addCertificateCommands } from './certificates.ts'
import { addGradingCommands } from './grading.ts'
import { groupCommands } from './groups.ts'
import { addProjectCommands } from './projects.ts'
import { addSchoolCommands } from './school.ts'
import type { Done } from './shared.ts'

/** Defines the commands and their options. Each loads its own code when it runs. `done` receives the exit code. */
export function makeProgram(done: Done): Command {
  const program = new Command('faultline')
    .description(
      'Runs and tests Python microservices in a simulated network, in virtual time.\nA project is a folder with a compose.yaml (or a SAM template.yaml) and its services; a lesson is a folder with a lesson.md (docs/teaching/AUTHORING.md).',
    )
    .option('-V, --version', 'show the version, with a digest of the sources that can change a grade')
    .helpOption('-h, --help', 'show this help')
    .addHelpText('after', createHelpFooter('all'))
    .enablePositionalOptions()
    .exitOverride()
    .showHelpAfterError('Run `faultline --help` or `faultline COMMAND --help` to see what you can do.')

  addAuthoringCommands(program, done)
  addGradingCommands(program, done)
  addBuildCommand(program, done)
  addCertificateCommands(program, done)
  addSchoolCommands(program, done)
  addProjectCommands(program, done)
  groupCommands(program)
  return program
}
