import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { formatCsvInDialect, parseCsv } from '../../src/grading/csv.ts'
import type { Assignment } from '../../src/grading/gradebook/columns.ts'
import { writeGradesIntoTable } from '../../src/grading/gradebook/fill-in.ts'
import type { WrittenGrades } from '../../src/grading/gradebook/written-grades.ts'
import { parseUploadName } from '../../src/grading/intake/owner-from-file-name.ts'
import type { Submission } from '../../src/grading/intake/submissions.ts'
import type { Standing } from '../../src/grading/results.ts'
import { Learners } from '../../src/grading/roster/match-uploads.ts'
import { Roster } from '../../src/grading/roster/roster.ts'
import { fromCsv } from '../../src/grading/spreadsheet.ts'

const [FIRST, TIMEOUTS] = ['01-rest/01-first', '04-resilience/01-timeouts']

/** `grades`: the name of a learner's folder, a lesson, and their points out of 8. */
function filled(
  file: string | Uint8Array,
  grades: [string, string, number][],
  more: Partial<Assignment> = {},
  earlier: WrittenGrades = [],
) {
  const table = fromCsv('export.csv', typeof file === 'string' ? Buffer.from(file) : file)
  const submissions = grades.map(
    ([name, lesson]) =>
      ({
        uploads: [{ ...parseUploadName(name, true), place: name, isFolder: true }],
        found: [{ lesson }],
        rejected: [],
      }) as unknown as Submission,
  )
  const { all } = new Learners(submissions, new Roster([table]))
  const standings = grades.map(
    ([, lesson, points], i) =>
      ({
        learner: all.find((one) => one.submissions.includes(submissions[i]!))!.name,
        lesson,
        points,
        pointsMax: 8,
      }) as Standing,
  )
  const assignments = [
    { id: FIRST, title: 'First endpoint', pointsMax: 8, ...more },
    { id: TIMEOUTS, title: 'Timeouts, everywhere', pointsMax: 8 },
  ]
  const { rows, ...rest } = writeGradesIntoTable(table, { standings, excused: [] }, assignments, all, earlier)
  return { lines: formatCsvInDialect(table.dialect, rows).split('\r\n').slice(0, -1), ...rest }
}

const CANVAS = `\ufeffStudent,ID,SIS User ID,SIS Login ID,Section,Essay (77),Current Score,Final Score
,,,,,Manual Posting,,
    Points Possible,,,,,20.00,(read only),(read only)
"Berg, Anna",101,S-1,anna@school.example,A,12.00,60.00,60.00
"Doe, Jané",102,S-2,jane@school.example,A,,,
"=1+1",103,S-3,-x@school.example,A,,,
`
const ASSIGNED = CANVAS.replace('Essay (77)', 'First endpoint (77)')

describe('[GR6] a gradebook of Canvas', () => {
  it('gets new columns before its totals, with the points of each lesson', () => {
    const { lines, unmatched } = filled(CANVAS, [
      ['Jane Doe', TIMEOUTS, 4],
      ['bergann_late_101_9_first', FIRST, 8],
      ['s-3', FIRST, 2.5],
      ['dora', FIRST, 1],
    ])
    expect(lines).toEqual([
      '\ufeffStudent,ID,SIS User ID,SIS Login ID,Section,Essay (77),First endpoint,"Timeouts, everywhere",Current Score,Final Score',
      ',,,,,Manual Posting,,,,',
      '    Points Possible,,,,,20.00,8,8,(read only),(read only)',
      '"Berg, Anna",101,S-1,anna@school.example,A,12.00,8,,60.00,60.00',
      '"Doe, Jané",102,S-2,jane@school.example,A,,,4,,',
      "'=1+1,103,S-3,'-x@school.example,A,,2.5,,,",
    ])
    expect(unmatched).toEqual(['dora'])
  })

  it.each([
    ASSIGNED,
    ASSIGNED.replace(' (77)', '\uff0877\uff09'),
    ASSIGNED.replace('Points Possible', 'Points\u00a0Possible'),
    ASSIGNED.replace('\ufeff', 'Grades, autumn\n\n'),
  ])('is filled in on the scale of its assignment', (file) => {
    const { lines, problems } = filled(file, [['anna', FIRST, 4]], {}, [[FIRST, 'Anna Berg', 12]])
    expect([lines[3], problems]).toEqual(['"Berg, Anna",101,S-1,anna@school.example,A,10,60.00,60.00', []])
  })

  it('keeps a grade that somebody else has given, even if another learner once had the same', () => {
    const { lines, problems } = filled(ASSIGNED, [['anna', FIRST, 4]], {}, [[FIRST, 'Jané Doe', 12]])
    expect(lines[3]).toContain(',A,12.00,')
    expect(problems).toEqual([
      expect.stringContaining('left as they are: Anna Berg (12.00 instead of 10, which is {points: 4.8})'),
    ])
  })

  it('keeps an excuse', () => {
    const { lines, notes } = filled(ASSIGNED.replace('12.00', 'EX'), [['anna', FIRST, 4]])
    expect([lines[3], notes.at(-1)]).toEqual([
      expect.stringContaining(',A,EX,'),
      expect.stringContaining('left as excused in the gradebook: Anna Berg'),
    ])
  })

  it('is filled in under the name that the instructor gives', () => {
    expect(filled(CANVAS.replace('12.00', ''), [['anna', FIRST, 8]], { column: 'Essay' }).lines[3]).toContain(
      ',A,20,60.00',
    )
    expect(filled(CANVAS, [['anna', FIRST, 8]], { column: 'Esay' }).problems).toEqual([
      expect.stringContaining('it has no column "Esay"'),
    ])
  })

  it.each([
    [ASSIGNED.replace('20.00', ''), {}],
    [ASSIGNED, { outOf: 100 }],
  ])('gets no grade on a scale that is in doubt', (file, more) => {
    const { lines, problems } = filled(file, [['anna', FIRST, 4]], more)
    expect([lines[3], problems]).toEqual([
      expect.stringContaining(',A,12.00,'),
      [expect.stringContaining('are not in the gradebook')],
    ])
  })
})

describe('[GR6] a gradebook of Moodle', () => {
  const text =
    'Vorname;Nachname;ID-Nummer;E-Mail-Adresse;Aufgabe: First endpoint (Punkte);Kurs gesamt (Punkte)\r\nJ\xfcrgen;M\xfcller;007;jm@school.example;-;-\r\nAnna;"Berg ""B""";12;ab@school.example;50,00;-5,0\r\n\r\n'
  const moodle = Buffer.from(text, 'latin1')
  const grades: [string, string, number][] = [
    ['Mu\u0308ller Jürgen', FIRST, 3],
    ['AB@school.example', TIMEOUTS, 8],
  ]

  it('comes back with its decimal commas, and with a dash for no grade', () => {
    expect(filled(moodle, grades, { outOf: 100 })).toMatchObject({
      unmatched: [],
      problems: [],
      lines: [
        '\ufeffVorname;Nachname;ID-Nummer;E-Mail-Adresse;Aufgabe: First endpoint (Punkte);Kurs gesamt (Punkte);Timeouts, everywhere',
        'Jürgen;Müller;007;jm@school.example;37,5;-;-',
        'Anna;"Berg ""B""";12;ab@school.example;50,00;-5,0;100',
      ],
    })
  })

  it('does not say what an assignment is worth, so the instructor has to', () => {
    const { lines, problems } = filled(moodle, grades)
    expect([lines[1], problems]).toEqual([
      'Jürgen;Müller;007;jm@school.example;-;-;-',
      [expect.stringContaining('--out-of N')],
    ])
    expect(filled(moodle, grades, { outOf: 11 }).problems).toEqual([expect.stringContaining('line 3 has 50,00')])
  })

  it('gets points, never percentages', () => {
    const both =
      'Name,Email,Assignment: First endpoint (Percentage),Assignment: First endpoint (Real)\nAnna Berg,a@school.example,-,-\n'
    expect(filled(both, [['Anna Berg', FIRST, 4]], { outOf: 11 }).lines[1]).toBe('Anna Berg,a@school.example,-,5.5')
  })

  it("gives nobody a grade that could be another one's", () => {
    const two =
      'First name\tSurname\tEmail address\nJane\tDoe\tjd1@school.example\nJane\tDoe\tjd2@school.example\nAnna\tBerg\tab@school.example\n'
    const { lines, unmatched } = filled(two, [
      ['Jane Doe', FIRST, 8],
      ['Anna', FIRST, 8],
      ['jd2', FIRST, 4],
    ])
    expect(unmatched).toEqual(['Jane Doe', 'Anna'])
    expect(lines.slice(1).map((line) => line.split('\t').at(-1))).toEqual(['-', '50', '-'])
  })

  it.each([
    ['Grade can be changed', 'Yes', 'No'],
    ['Status des Bewertungsworkflows,Bewertung kann geändert werden', 'Freigegeben,Ja', 'Freigegeben,Nein'],
  ])('[GR10] may be a worksheet whose locked grades Moodle would ignore: %s', (heading, yes, no) => {
    const rows = [`1,One,Submitted,,8.00,${yes}`, `2,Two,Submitted,,8.00,${no}`, `3,Three,Submitted,4.00,8.00,${no}`]
    const { lines, problems } = filled(
      `Identifier,Full name,Status,Grade,Maximum grade,${heading}\n${rows.map((row) => `Participant ${row}\n`).join('')}`,
      ['One', 'Two', 'Three'].map((name) => [name, FIRST, 4]),
    )
    expect(problems).toEqual([expect.stringContaining('Moodle will ignore the new grades of Two, because')])
    expect(lines[2]).toContain('Two,Submitted,4,8.00')
  })

  it('may be the worksheet of one assignment, in any language', () => {
    const sheet =
      'ID,Vollständiger Name,Status,Bewertung,Bestwertung,Bewertung kann geändert werden,Zuletzt geändert (Abgabe)\nTeilnehmer/in17,Anna Berg,Abgegeben,,"11,00",Ja,-\n'
    expect(filled(sheet, [['A B_17_assignsubmission_file', FIRST, 4]]).lines[1]).toBe(
      'Teilnehmer/in17,Anna Berg,Abgegeben,"5,5","11,00",Ja,-',
    )
    expect(
      filled(sheet, [
        ['Anna Berg', FIRST, 4],
        ['Anna Berg', TIMEOUTS, 4],
      ]).problems,
    ).toEqual([expect.stringContaining('Choose one with --lesson')])
  })
})

it('[GR6] reads back any table that it has written', async () => {
  const cell = fc.string({ unit: fc.constantFrom(...'a1é ,;\t"\n\r') }).map((text) => `a${text}`)
  await fc.assert(
    fc.property(fc.array(fc.array(cell, { minLength: 1 })), fc.constantFrom(',', ';', '\t'), (rows, separator) => {
      expect(
        parseCsv(formatCsvInDialect({ separator, marked: false, decimal: '.' }, rows), separator).map(
          ({ cells }) => cells,
        ),
      ).toEqual(rows)
    }),
    { seed: 4, numRuns: 200 },
  )
})
