import { useState } from 'react'
import { GRADES_PAGE_SIZE } from '../../../../contract/school-teach.ts'
import type { FormerLearner, Member, Roster, RosterEntry } from '../../../../contract/school-teach.ts'
import { Field } from '../../parts.tsx'
import { Card, Pager, Select } from '../../staff/controls.tsx'
import common from '../../staff/teach.module.css'
import { useClass } from '../../staff/use-class.ts'
import { useView, type View } from '../../staff/view.ts'
import { FormerRow } from './FormerRow.tsx'
import { MemberRow } from './MemberRow.tsx'
import { formatRosterIds, countRosterPlaces, type RosterProps } from './roster.ts'
import { UnjoinedRow } from './UnjoinedRow.tsx'

const TITLES: Record<View['people'], string> = {
  everybody: 'Everybody',
  staff: 'Staff',
  'not-joined': 'Not joined',
  'not-on-roster': 'Not on the roster',
  former: 'Former learners',
  deleted: 'Deleted accounts',
}

type Listed = Member | FormerLearner | RosterEntry

function groupsOf(roster: Roster): Record<View['people'], Listed[]> {
  const staff = roster.members.filter(({ role }) => role !== 'learner')
  const learners = roster.members.filter(({ role }) => role === 'learner')
  return {
    everybody: [...staff, ...learners, ...roster.notJoined, ...roster.former],
    staff,
    'not-joined': roster.notJoined,
    'not-on-roster': countRosterPlaces(roster) === 0 ? [] : learners.filter(({ entry }) => entry === null),
    former: roster.former,
    deleted: learners.filter(({ deleted }) => deleted !== null),
  }
}

/** Without case and accents. */
const plain = (text: string): string => text.normalize('NFKD').replaceAll(/\p{M}/gu, '').toLowerCase()

function matches(person: Listed, sought: string): boolean {
  const entry = 'entry' in person ? person.entry : person
  const text = plain(`${person.name} ${entry ? `${entry.name} ${formatRosterIds(entry)}` : ''}`)
  return plain(sought)
    .split(' ')
    .every((word) => text.includes(word))
}

/** [SC20, SC63, SC123] The class's members, those on its roster who have not joined, and those who have left. */
export function Members({ roster, onChange }: RosterProps) {
  const [group, setGroup] = useView(useClass().id, 'people')
  const [{ sought, from }, setPage] = useState({ sought: '', from: 0 })
  const groups = groupsOf(roster)
  const found = groups[group].filter((person) => matches(person, sought))
  const shown = found.slice(from, from + GRADES_PAGE_SIZE)
  const hasRoster = countRosterPlaces(roster) > 0
  return (
    <Card title="Members">
      <div className={common.row}>
        <Field
          label="Find somebody"
          type="search"
          placeholder="Name, student number or email"
          value={sought}
          onChange={({ target }) => setPage({ sought: target.value, from: 0 })}
        />
        <Select
          label="Show"
          value={group}
          onChange={({ target }) => {
            setGroup(target.value as View['people'])
            setPage({ sought, from: 0 })
          }}
        >
          {Object.entries(groups).map(([id, people]) => (
            <option key={id} value={id}>
              {TITLES[id as View['people']]} ({people.length})
            </option>
          ))}
        </Select>
      </div>
      {found.length === 0 && (
        <p role="status">{groups.everybody.length === 0 ? 'Nobody has joined yet.' : 'Nobody matches.'}</p>
      )}
      <ul className={common.list}>
        {shown.map((person) =>
          'role' in person ? (
            <MemberRow key={person.id} member={person} hasRoster={hasRoster} roster={roster} onChange={onChange} />
          ) : 'grades' in person ? (
            <FormerRow key={person.id} learner={person} onChange={onChange} />
          ) : (
            <UnjoinedRow key={person.id} entry={person} />
          ),
        )}
      </ul>
      <Pager
        from={from}
        size={GRADES_PAGE_SIZE}
        shown={shown.length}
        total={found.length}
        onChange={(next) => setPage({ sought, from: next })}
      />
    </Card>
  )
}
