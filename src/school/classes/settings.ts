import type { ClassSettings } from '../../contract/school-teach.ts'
import type { Db } from '../database/tables.ts'

export const loadClassSettings = (db: Db, classId: string): Promise<ClassSettings> =>
  db
    .selectFrom('classes')
    .select(['name', 'is_open as isOpen', 'is_roster_only as isRosterOnly'])
    .select(['hands_in_on_pass as handsInOnPass', 'holds_certificate as holdsCertificate'])
    .where('id', '=', classId)
    .executeTakeFirstOrThrow()

export const toSettingsColumns = ({ name, isOpen, isRosterOnly, handsInOnPass, holdsCertificate }: ClassSettings) => ({
  name,
  is_open: isOpen,
  is_roster_only: isRosterOnly,
  hands_in_on_pass: handsInOnPass,
  holds_certificate: holdsCertificate,
})

const SENTENCES: { [Key in keyof ClassSettings]: (settings: ClassSettings) => string } = {
  name: ({ name }) => `The class is called “${name}”.`,
  isOpen: ({ isOpen }) => (isOpen ? 'The class is listed on the sign-in page.' : 'Joining needs an invitation.'),
  isRosterOnly: ({ isRosterOnly }) =>
    isRosterOnly ? 'Only those on the roster can join.' : 'Those who are not on the roster can join too.',
  handsInOnPass: ({ handsInOnPass }) =>
    handsInOnPass ? 'Work is handed in as soon as it passes.' : 'Learners hand in their work themselves.',
  holdsCertificate: ({ holdsCertificate }) =>
    `The certificate for the course is ${holdsCertificate ? 'held back' : 'released'}.`,
}

/** Says what has changed; '' if nothing has. */
export const describeSettings = (before: ClassSettings, after: ClassSettings): string =>
  (Object.keys(SENTENCES) as (keyof ClassSettings)[])
    .filter((key) => before[key] !== after[key])
    .map((key) => SENTENCES[key](after))
    .join(' ')
