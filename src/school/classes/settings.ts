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
