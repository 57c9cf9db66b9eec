import { Upload } from 'lucide-react'
import { useRef, useState } from 'react'
import type { RosterImport } from '../../../../contract/school-teach.ts'
import { toBase64 } from '../../../../lib/base64.ts'
import { plural } from '../../../../lib/plural.ts'
import { Dialog } from '../../../design/Dialog.tsx'
import { Button, classes } from '../../../design/index.ts'
import { Form, Problem } from '../../parts.tsx'
import { useAction, useSchool } from '../../use-school.ts'
import { closeDialog } from '../../staff/close-dialog.ts'
import { Card, Options, Select, Topic, Warning } from '../../staff/controls.tsx'
import { Figures } from '../Figures.tsx'
import { ShownEffect } from '../../staff/effects/ShownEffect.tsx'
import common from '../../staff/teach.module.css'
import { useClass } from '../../staff/use-class.ts'
import { NameClaims } from './NameClaims.tsx'
import styles from './people.module.css'
import { countRosterPlaces, type RosterProps } from './roster.ts'

/** As many characters as the school allows in a name. */
const FILE_NAME = 100

type Columns = RosterImport['read']

interface RosterFile {
  name: string
  base64: string
  read?: Columns
}

const CHOICES = { studentNumber: 'Student numbers', email: 'Email addresses' } as const

/** [SC63] How much of the roster has joined, and the import of a new one. */
export function RosterCard({ roster, onChange }: RosterProps) {
  const school = useSchool()
  const { path, canEdit } = useClass()
  const input = useRef<HTMLInputElement>(null)
  const { isBusy, problem, run } = useAction()
  const [read, setRead] = useState<{ file: RosterFile; preview: RosterImport } | null>(null)
  const send = (file: object, isPreview: boolean) =>
    school.request<RosterImport>('PUT', `${path}/roster`, { ...file, isPreview })
  const preview = async (file: RosterFile) => setRead({ file, preview: await send(file, true) })
  const choose = async (chosen: File) =>
    preview({ name: chosen.name.slice(-FILE_NAME), base64: toBase64(new Uint8Array(await chosen.arrayBuffer())) })
  const places = countRosterPlaces(roster)
  const joined = places - roster.notJoined.length
  return (
    <Card title="Roster">
      <p role="status">
        {places === 0
          ? 'The class has no roster.'
          : `${joined} of the ${places} on the roster ${joined === 1 ? 'has' : 'have'} joined.`}
      </p>
      {places > 0 && (
        <div className={styles.joined}>
          <div style={{ width: `${(joined / places) * 100}%` }} />
        </div>
      )}
      {canEdit && roster.claims.length > 0 && <NameClaims roster={roster} onChange={onChange} />}
      {canEdit && (
        <>
          <p className={common.soft}>
            A CSV file or an Excel workbook with names, and student numbers or email addresses. You see a preview first.
          </p>
          <div>
            <Button icon={<Upload aria-hidden="true" />} aria-busy={isBusy} onPress={() => input.current!.click()}>
              {places === 0 ? 'Import a roster…' : 'Import a new roster…'}
            </Button>
          </div>
          <input
            ref={input}
            type="file"
            hidden
            onChange={({ target }) => {
              const chosen = target.files?.[0]
              // Otherwise, choosing the corrected file would be no change.
              if (chosen) run(() => choose(chosen).finally(() => (target.value = '')))
            }}
          />
          <Problem text={read ? '' : problem} />
        </>
      )}
      {read && (
        <Dialog title={`Import ${read.file.name}?`} size="md" isOpen onClose={() => setRead(null)}>
          <div className={common.stack}>
            <Preview {...read.preview} onChoose={(columns) => run(() => preview({ ...read.file, read: columns }))} />
            {roster.isRosterOnly && (
              <p>Only those on the roster can join. After the import, send them their personal links.</p>
            )}
            <ShownEffect effect={{ ...read.preview, notes: [] }} problem="" />
            <Problem text={problem} />
            <Form
              button="Import the roster"
              isPrimary
              onSubmit={async () => {
                await send(read.file, false)
                closeDialog(() => setRead(null))
                onChange()
              }}
            />
          </div>
        </Dialog>
      )}
    </Card>
  )
}

function Preview({ onChoose, ...preview }: RosterImport & { onChoose(columns: Columns): void }) {
  const { columns, headings, read, people, added, removed, matched, notes } = preview
  const source = (heading: string) => (heading === '' ? 'no column' : `“${heading}”`)
  return (
    <>
      <Figures figures={{ 'In the file': people, Added: added.length, Removed: removed.length }} />
      <p>
        Names are read from {source(columns.name)}, student numbers from {source(columns.studentNumber)}, and email
        addresses from {source(columns.email)}.
        {matched > 0 && ` ${plural(matched, 'learner')} in the class will be matched to the roster by name.`}
      </p>
      <div className={common.row}>
        {(['studentNumber', 'email'] as const).map((kind) => (
          <Select
            key={kind}
            label={CHOICES[kind]}
            value={read[kind] ?? ''}
            onChange={({ target: { value } }) => onChoose({ ...read, [kind]: value === '' ? null : Number(value) })}
          >
            <option value="">No column</option>
            <Options of={headings.map((heading, i) => [i, heading || `Column ${i + 1}`])} />
          </Select>
        ))}
      </div>
      {removed.length > 0 && (
        <Warning>
          The file replaces the roster. Learners who are not in the file stay in the class, and keep their grades.
        </Warning>
      )}
      {Object.entries({ Notes: notes, Removed: removed, Added: added }).map(
        ([title, lines]) =>
          lines.length > 0 && (
            <Topic key={title} title={title}>
              <div
                className={classes(common.scrolls, styles.lines)}
                role="group"
                aria-label={plural(lines.length, 'line')}
                tabIndex={0}
              >
                <ul className={classes(title !== 'Notes' && styles.names)}>
                  {lines.map((line, i) => (
                    <li key={i}>{line}</li>
                  ))}
                </ul>
              </div>
            </Topic>
          ),
      )}
    </>
  )
}
