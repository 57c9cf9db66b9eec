import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import writeWorkbook from 'write-excel-file/node'
import { formatCsvInDialect } from '../../src/grading/csv.ts'
import { matchRoster } from '../../src/school/classes/match-roster.ts'
import { idKey, readRoster } from '../../src/school/classes/read-roster.ts'

const read = (text: string) => readRoster('class.csv', Buffer.from(text))

const word = fc.constantFrom('Learner', 'One', 'Twø', "O'Three", 'Four-Five', 'Zoë')
const ENCODINGS = {
  utf8: (text: string) => Buffer.from(text),
  marked: (text: string) => Buffer.from(`\ufeff${text}`),
  windows: (text: string) => Buffer.from(text, 'latin1'),
  wide: (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le'),
}

it('[SC63] reads the same people, however a spreadsheet has saved them', async () => {
  const shape = fc.record({
    names: fc.array(fc.tuple(word, word), { minLength: 1, maxLength: 6 }),
    separator: fc.constantFrom(',', ';', '\t'),
    encoding: fc.constantFrom(...Object.values(ENCODINGS)),
    style: fc.constantFrom('whole', 'turned', 'split'),
    number: fc.constantFrom('Student number', 'Matrikelnummer', 'ID number', 'student_id', 'Student No.', 'SID', 'UIN'),
    title: fc.boolean(),
    order: fc.shuffledSubarray([0, 1, 2, 3], { minLength: 4 }),
  })
  await fc.assert(
    fc.property(shape, async ({ names, separator, encoding, style, number, title, order }) => {
      const people = names.map((parts, i) => ({
        name: parts.join(' '),
        studentNumber: `0${100 + i}`,
        email: `${i}@school.example`,
      }))
      const nameCells = ([given, family]: [string, string]) =>
        ({ whole: [`${given} ${family}`], turned: [`${family}, ${given}`], split: [family, given] })[style]
      const row = (...groups: string[][]) => order.flatMap((i) => groups[i]!)
      const rows = [
        ...(title ? [['Web services']] : []),
        row(style === 'split' ? ['Last name', 'First name'] : ['Name'], [number], ['E-mail'], ['Room number']),
        ...people.map((one, i) => row(nameCells(names[i]!), [` ${one.studentNumber}`], [one.email], [`${i}`])),
      ]
      const bytes = encoding(formatCsvInDialect({ separator, marked: false, decimal: '.' }, rows))
      expect(await readRoster('class.csv', bytes)).toMatchObject({ people, notes: [] })
    }),
    { seed: 1, numRuns: 200 },
  )
})

it('[SC63] reads a workbook, and a registrar’s number from Canvas’s gradebook', async () => {
  const workbook = await writeWorkbook([
    ['Name', 'Student ID'],
    ['Learner One', 1001],
  ]).toBuffer()
  const people = [{ name: 'Learner One', studentNumber: '1001', email: '' }]
  expect((await readRoster('class.xlsx', workbook)).people).toEqual(people)
  expect(
    (await read('Student,ID,SIS User ID,Quiz (1)\nPoints Possible,,,10\n"One, Learner",7,1001,9\n')).people,
  ).toEqual(people)
})

it.each([
  [
    'Name,ID\nLearner One,1\nLearner Two,01\n',
    'class.csv, line 3 has the same student number or email address as line 2',
  ],
  ['Name,ID\nLearner One,"2,1E+11"\n', 'class.csv, line 2: the spreadsheet has rounded the number'],
  ['Learner One,10001\nLearner Two,10002\n', 'class.csv has no headings'],
  ['Name, first name;Email\nOne, Learner;1@a.example\n', 'could be separated by commas or by semicolons'],
  ['ID,Email\n1,one@school.example\n', 'class.csv has no column of names'],
])('[SC63] refuses %j, and says why', async (text, message) => {
  await expect(read(text)).rejects.toThrow(message)
})

it.each([
  ['quoted headings', '"Name, first name";"Email";"Name"\nx, y, z;1@a.example;One, Learner\n'],
  ['a space before a quote', 'Email, Name\n1@a.example, "One, Learner"\n'],
  ['mixed line endings', 'Name,Email\r\nLearner One,1@a.example\nLearner Two,2@a.example\r\n'],
  ['a quote that is never closed', 'Room,Name,Email\n"A,Learner One,1@a.example\n"B, 2",Learner Two,2@a.example\n'],
])('[SC63] finds the columns despite %s', async (_, text) => {
  expect((await read(text)).people[0]).toMatchObject({ name: 'Learner One', email: '1@a.example' })
})

it('[SC63] says which rows it leaves out', async () => {
  const { people, notes } = await read('Name,ID\nLearner One,1\nLearner One,1\n,3\n')
  expect(people).toHaveLength(1)
  expect(notes).toEqual([
    'class.csv, line 3 repeats line 2, and was left out.',
    'class.csv, line 4 has no name, and was left out.',
  ])
})

it.each(['4100001.0', '"4100001,00"', '"4,100,001"', '4.100.001', '4 100 001', '"4,100,001.00"'])(
  '[SC63] reads %s as a whole number',
  async (cell) => {
    expect((await read(`Name,Student number\nLearner One,${cell}\n`)).people[0]!.studentNumber).toBe('4100001')
    // An earlier release has stored it as it was.
    expect(idKey(cell.replaceAll('"', ''))).toBe('4100001')
  },
)

it.each(['Total,3,', 'Grand Total,,', ',Count: 2,'])('[SC63] leaves out the row %j, and says so', async (row) => {
  const { people, notes } = await read(`Name,ID,Email\nLearner One,1,1@a.example\nTotal,2,2@a.example\n${row}\n`)
  expect([people.length, notes]).toEqual([2, ['class.csv, line 4 is a total, and was left out.']])
})

it('[SC63] says that it has found no student number, and reads the column that is chosen', async () => {
  const bytes = Buffer.from('Name,Email,Banner\nLearner One,one@a.example,B17\n')
  expect(await readRoster('class.csv', bytes)).toMatchObject({
    headings: ['Name', 'Email', 'Banner'],
    notes: [expect.stringContaining('choose it')],
  })
  expect(await readRoster('class.csv', bytes, { studentNumber: 2, email: null })).toMatchObject({
    people: [{ studentNumber: 'B17', email: '' }],
    notes: [],
  })
})

it('[SC63] a new roster keeps who is who, and matches by name only where that is certain', () => {
  const listed = (name: string, studentNumber: string) => ({ name, studentNumber, email: '' })
  const old = [
    { ...listed('Learner One', '01'), id: 'kept', user_id: 'one' },
    { ...listed('Learner Gone', '9'), id: 'gone', user_id: null },
  ]
  const next = [
    listed('Learner Renamed', '1'),
    listed('Learner Two', '2'),
    listed('Namesake', '3'),
    listed('Namesake', '4'),
  ]
  const learners = [
    { id: 'one', name: 'Learner Two' },
    { id: 'two', name: 'two, learner' },
    { id: 'three', name: 'Namesake' },
  ].map((one) => ({ ...one, isNameConfirmed: true }))
  const { entries, ...change } = matchRoster(next, old, learners)
  expect(entries.map(({ user_id }) => user_id)).toEqual(['one', 'two', null, null])
  expect(entries[0]!.id).toBe('kept')
  expect(change).toEqual({ added: ['Learner Two', 'Namesake', 'Namesake'], removed: ['Learner Gone'], matched: 1 })
})

it('[SC63] names an address with a typo, by which nobody could be matched', async () => {
  const { notes } = await read('Name;Email\nOne;a@school.example\nTwo;b@school,example\nThree;c@school.example\n')
  expect(notes).toContainEqual(
    expect.stringMatching(/^class.csv, line 3 has “b@school,example”, which is not an email/),
  )
})
