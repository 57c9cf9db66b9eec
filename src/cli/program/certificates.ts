import { Option, type Command } from 'commander'
import type { CertifyCommand } from '../commands/certify.ts'
import type { NewIssuer } from '../commands/issuer.ts'
import type { VerifyCommand } from '../commands/verify.ts'
import { createHelpFooter } from './help-examples.ts'
import { asPercent, collectRepeated } from '../input/option-parsers.ts'
import type { Done } from './shared.ts'

/** Commands that issue and verify badges. */
export function addCertificateCommands(program: Command, done: Done): void {
  addIssuerCommands(program, done)

  program
    .command('certify')
    .summary('sign certificates for the parts that learners have finished')
    .description(
      'Signs an Open Badge, with a certificate to print, for each part of the course that a learner has ' +
        'finished, and one for the whole course. It is safe to run again.',
    )
    .argument('<results>', 'the output folder of `faultline grade`')
    .requiredOption('--issuer <folder>', "the issuer's folder")
    .requiredOption('--out <folder>', 'where the badges go')
    .option('--course <folder>', 'the course', '.')
    .option('--title <text>', "the course's name on certificates (default: the title in course.yaml)")
    .addOption(
      new Option('--pass <percent>', 'the share of the points in each lesson that a learner needs for a badge')
        .argParser(asPercent)
        .default(1, '100%'),
    )
    .option(
      '--reissue <learner>',
      "replace this learner's revoked or outdated badges; can be repeated",
      collectRepeated,
    )
    .option('--dry-run', 'show who would get which badge, and sign nothing')
    .addHelpText('after', createHelpFooter('certify'))
    .action(async (results: string, options: CertifyCommand) =>
      done(await (await import('../commands/certify.ts')).certifyCommand(results, options)),
    )

  program
    .command('verify')
    .summary('check whether a badge is genuine')
    .description(
      "Checks a badge's signature, and whether it was revoked. With its evidence, also runs the checks " +
        'behind it again.',
    )
    .argument('<badge>', "the badge's image, .jwt file, certificate or number")
    .requiredOption('--issuer <file>', 'issuer.json of an issuer that you trust; can be repeated', collectRepeated)
    .option('--email <address>', 'check whether the badge was issued to this email address')
    .option(
      '--evidence <file>',
      'an evidence file (the graded work), or a folder of them, to check again; can be repeated',
      collectRepeated,
    )
    .option('--course <folder>', 'the course that the evidence is from', '.')
    .option('--json', 'print {"genuine","problems","notes","badge","number","repeated","runs","emailMatches"}')
    .addHelpText(
      'after',
      () => `${createHelpFooter('verify')()}
For a genuine badge: 3 if its run could not be repeated, 4 if it was not issued to --email.`,
    )
    .action(async (badge: string, options: VerifyCommand) =>
      done(await (await import('../commands/verify.ts')).verifyCommand(badge, options)),
    )
}

function addIssuerCommands(program: Command, done: Done): void {
  const commands = () => import('../commands/issuer.ts')
  const issuer = program
    .command('issuer')
    .summary("manage an issuer's keys, and revoke badges")
    .description(
      'Manages the folder of someone who issues badges (docs/teaching/CERTIFICATES.md). The passphrase of the ' +
        'signing key is read from FAULTLINE_PASSPHRASE, or from a prompt.',
    )
    .addHelpText('after', createHelpFooter('issuer'))
  const command = (name: string, description: string): Command =>
    issuer.command(name).description(description).argument('<dir>', "the issuer's folder")
  command('new', "Creates the issuer's folder, with a first signing key.")
    .requiredOption('--name <name>', 'who issues the badges, such as the name of a school')
    .requiredOption('--url <url>', 'where you will publish the public/ folder, such as https://school.example/badges')
    .option('--email <address>', 'the contact address for questions')
    .option('--logo <file>', 'an SVG, PNG or JPEG image, shown on white')
    .option('--colour <hex>', 'the colour of certificates and badges, such as "#8b1a1a"')
    .option('--signatory <name>', 'the person whose name is printed on certificates')
    .option('--signatory-title <text>', 'their position, such as "Head of Department"')
    .option('--signature <file>', 'an image of their signature')
    .action(async (dir: string, options: NewIssuer) => done(await (await commands()).newIssuer(dir, options)))
  command('key', 'Creates a new signing key. Badges signed with the previous one stay valid.').action(
    async (dir: string) => done(await (await commands()).newKey(dir)),
  )
  command('list', 'Lists the badges that were issued, with their numbers.').action(async (dir: string) =>
    done(await (await commands()).list(dir)),
  )
  command('revoke', 'Revokes a badge, all badges of a learner, or a key with everything that it has signed.')
    .argument('<what>', "a certificate number or badge id, a learner's name or email address, or 1 for the first key")
    .requiredOption('--reason <text>', 'the reason; it is published, so do not name anyone')
    .action(async (dir: string, what: string, { reason }: { reason: string }) =>
      done(await (await commands()).revoke(dir, what, reason)),
    )
  command('publish', "Writes public/ again, with today's date on the list of revoked badges.").action(
    async (dir: string) => done(await (await commands()).publish(dir)),
  )
  command(
    'recover',
    'Rebuilds the register (the list of issued badges) from the badge files, if it is lost or damaged.',
  )
    .argument('<badges...>', 'the output folders of `faultline certify`')
    .action(async (dir: string, folders: string[]) => done(await (await commands()).recover(dir, folders)))
}
