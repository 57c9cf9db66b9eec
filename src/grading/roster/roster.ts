import type { Row } from '../csv.ts'
import { formatOwnerLabel, type Owner } from '../intake/owner-from-file-name.ts'
import { readCellText, type Table } from '../spreadsheet.ts'
import { detectTableLayout, participantNumber, type Layout } from './layout.ts'
import { createPersonLookup, nameKey, type NamedPerson } from './match-names.ts'

/** A member of the class. */
export interface Person extends NamedPerson {
  ids: string[]
  email?: string
  canvasId?: string
  /** Moodle's participant numbers, one for each worksheet. */
  participants: string[]
  /** The person's row in each table. */
  rows: Map<Table, Row>
}

/** [GR3] The members of a class, from any number of gradebooks, worksheets and rosters. */
export class Roster {
  readonly people: Person[] = []
  readonly #byText: (text: string) => Person[]
  readonly #byCanvasId: Map<string | undefined, Person>
  readonly #byParticipant: Map<string, Person>

  constructor(tables: readonly Table[]) {
    for (const table of tables) this.#add(peopleIn(table), table)
    this.#byText = createPersonLookup(this.people)
    this.#byCanvasId = new Map(
      this.people.filter(({ canvasId }) => canvasId).map((person) => [person.canvasId, person]),
    )
    this.#byParticipant = new Map(
      this.people.flatMap((person) => person.participants.map((number) => [number, person])),
    )
  }

  /** Everybody whom a name, a login, an address or a number could mean. */
  named(text: string): Person[] {
    return this.#byText(text)
  }

  /** The person whom the platform's number, or the whole beginning of the file's name, identifies. */
  identified(owner: Owner): Person | undefined {
    if (owner.platform === '') return undefined
    const byNumber = (owner.platform === 'canvas' ? this.#byCanvasId : this.#byParticipant).get(owner.number)
    const labels = [
      formatOwnerLabel(owner),
      `${owner.name} (${owner.number})`,
      ...(owner.platform === 'canvas' && this.#byCanvasId.size === 0 ? [owner.number] : []),
    ]
    const [person, ...others] = labels.flatMap((label) => this.named(label))
    return byNumber ?? (others.length === 0 ? person : undefined)
  }

  /** Everybody who may be the owner of an upload, by name. A person whom Canvas gives another id is somebody else. */
  candidates({ platform, name }: Owner): Person[] {
    return this.named(name).filter(({ canvasId }) => platform !== 'canvas' || canvasId === undefined)
  }

  /** Somebody is the same as a person of an earlier table if they share an id, or else a name that nobody else has. */
  #add(people: readonly Person[], table: Table): void {
    const keysOf = ({ ids }: Person): string[] => ids.map((id) => id.toLowerCase())
    const byId = new Map(this.people.flatMap((person) => keysOf(person).map((id) => [id, person])))
    const [earlier, own] = [this.people, people].map((all) => Map.groupBy(all, ({ name }) => nameKey(name)))
    for (const person of people) {
      const key = nameKey(person.name)
      const namesakes = key !== '' && own!.get(key)!.length === 1 ? (earlier!.get(key) ?? []) : []
      // Two tables may count their rows, so a number alone proves nothing if the names differ.
      const isSure = (id: string, other: Person): boolean =>
        !/^\d+$/.test(id) || key === '' || [key, ''].includes(nameKey(other.name))
      const sharing = keysOf(person).flatMap((id) => (byId.has(id) && isSure(id, byId.get(id)!) ? [byId.get(id)!] : []))
      const same =
        sharing[0] ?? (namesakes.length === 1 && !contradict(namesakes[0]!, person) ? namesakes[0] : undefined)
      if (!same || same.rows.has(table)) {
        this.people.push(person)
        continue
      }
      same.name ||= person.name
      same.email ??= person.email
      same.canvasId ??= person.canvasId
      same.ids = [...new Set([...same.ids, ...person.ids])]
      same.participants.push(...person.participants)
      same.rows.set(table, person.rows.get(table)!)
    }
  }
}

const contradict = (a: Person, b: Person): boolean =>
  (['email', 'canvasId'] as const).some(
    (key) => a[key] !== undefined && b[key] !== undefined && a[key].toLowerCase() !== b[key].toLowerCase(),
  )

function peopleIn(table: Table): Person[] {
  const layout = detectTableLayout(table)
  const valuesOf = ({ cells }: Row): string[] => layout.ids.map((i) => readCellText(cells[i]))
  // A value that several rows share, such as a group, identifies nobody.
  const uses = layout.ids.map((i) => Map.groupBy(layout.people, ({ cells }) => readCellText(cells[i])))
  return layout.people.map((row): Person => {
    const ids = [
      ...new Set(
        valuesOf(row).filter((value, i) => value !== '' && value !== '-' && uses[i]!.get(value)!.length === 1),
      ),
    ]
    return {
      name: readFullName(row, layout),
      ids,
      rows: new Map([[table, row]]),
      email: ids.find((id) => /^[^\s@]+@[^\s@]+\.[^\s@]+$/.test(id)),
      canvasId: layout.kind === 'canvas' ? valuesOf(row)[0] || undefined : undefined,
      participants: layout.kind === 'worksheet' ? [participantNumber(readCellText(row.cells[0]))!] : [],
    }
  })
}

/** Turns "Doe, Jane" round, and keeps a suffix at the end: "Doe, Jane, Jr." is Jane Doe, Jr. */
export function readFullName({ cells }: Row, { names }: Layout): string {
  const name = names
    .map((i) => readCellText(cells[i]))
    .join(' ')
    .trim()
  return names.length === 1 && !/^[^,]+, *(jr|sr|i+|iv)\.?$/i.test(name)
    ? name.replace(/^([^,]+), *([^,]+)/, '$2 $1')
    : name
}
