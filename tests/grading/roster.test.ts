import { describe, expect, it } from 'vitest'
import { classOf, HELLO } from './made-up.ts'
import { mainOf } from './platforms/course.ts'

/** Returns each learner's name, with the number of their attempts. */
async function learnersOf(uploads: string[], ...rosters: string[]): Promise<Record<string, number>> {
  const tables = Object.fromEntries(rosters.map((text, i) => [`${i}.csv`, text]))
  const files = Object.fromEntries(
    uploads.map((name) => [`class/${name}`, mainOf(name.includes('goodbye') ? '02-goodbye' : '01-hello', 'right')]),
  )
  const { learners, attempts } = await classOf({ ...files, ...tables }, { roster: Object.keys(tables) })
  return Object.fromEntries(
    learners.map((learner) => [learner.name, attempts.filter((one) => one.learner === learner).length]),
  )
}

const moodle = (who: string, lesson = '01-hello'): string => `${who}_assignsubmission_file/${lesson}/main.py`

describe('[GR3] one person is one learner', () => {
  it("by Canvas's id, which no other number of the gradebook can stand in for", async () => {
    const uploads = [
      'onelearner_101_9000_01-hello.py',
      'onelearner_LATE_101_9001_02-goodbye.py',
      'twolearner_103_9002_main.py',
    ]
    expect(await learnersOf(uploads)).toEqual({ onelearner_101: 2, twolearner_103: 1 })
    expect(
      await learnersOf(uploads, 'Student,ID,SIS User ID,Section\n"One, Learner",101,102,A\n"Two, Learner",102,101,A\n'),
    ).toEqual({ 'Learner One': 2, 'Learner Two': 0, twolearner_103: 1 })
  })

  it('by an address, a login or a name in any order', async () => {
    expect(
      await learnersOf(
        [
          'lone.py',
          'LONE@school.example/main.py',
          'one, léarner/main.py',
          'Learner One (1).py',
          moodle('Learner OSix_6'),
        ],
        "First name;Last name;Email address\nLearner;One;lone@school.example\nLearner;O'Six;lsix@school.example\n",
      ),
    ).toEqual({ 'Learner One': 4, "Learner O'Six": 1 })
  })

  it('whatever the order of the columns', async () => {
    expect(
      await learnersOf(
        ['lone.py'],
        'Quiz 1 (Real),Email address,Last name,First name\n7,lone@school.example,One,Learner\n',
      ),
    ).toEqual({ 'Learner One': 1 })
  })

  it('across two tables', async () => {
    expect(
      await learnersOf(
        ['octo-1/main.py', 'learnerone_7_700_main.py'],
        'Student,ID,SIS Login ID,Section\n"One, Learner",7,lone,A\n',
        'identifier,github_username\nlone,octo-1\n',
      ),
    ).toEqual({ 'Learner One': 2 })
  })

  it('although Moodle has another number for them in each assignment', async () => {
    expect(await learnersOf([moodle('Learner One_17'), moodle('Learner One_58', '02-goodbye')])).toEqual({
      'Learner One': 2,
    })
  })
})

describe('[GR3] nobody gets the work of somebody with the same name', () => {
  const both = [moodle('Learner One_17'), moodle('Learner One_42')]
  it('without a roster', async () => {
    expect(await learnersOf(both)).toEqual({ 'Learner One (17)': 1, 'Learner One (42)': 1 })
  })

  it('if the roster has only one of them, or does not tell them apart', async () => {
    expect(await learnersOf(both, 'Name,Login\nLearner One,a\n')).toEqual({
      'Learner One': 0,
      'Learner One (17)': 1,
      'Learner One (42)': 1,
    })
    expect(await learnersOf(both.slice(0, 1), 'Name,Login\nLearner One,a\nLearner One,b\n')).toEqual({
      'Learner One (17)': 1,
      'Learner One (a)': 0,
      'Learner One (b)': 0,
    })
  })

  it('and a column of the roster can tell them apart', async () => {
    expect(
      await learnersOf(both, 'Name,Login,Folder\nLearner One,a,Learner One_42\nLearner One,b,Learner One (17)\n'),
    ).toEqual({ 'Learner One (a)': 1, 'Learner One (b)': 1 })
  })

  it('or of somebody whose login ends like theirs', async () => {
    expect(
      await learnersOf(
        ['hw-mary-ann/main.py', 'hw-two/main.py', 'hw-three/main.py'],
        'Name,Login\nLearner One,ann\nLearner Two,two\n',
      ),
    ).toEqual({ 'hw-mary-ann': 1, 'hw-three': 1, 'Learner One': 0, 'Learner Two': 1 })
  })
})

it('[GR5] says when grading.yaml names nobody, or several people', async () => {
  const files = (yaml: string) => ({
    [`class/${moodle('Learner One_17')}`]: '',
    [`class/${moodle('Learner One_42')}`]: '',
    'withheld/grading.yaml': `lessons:\n  01-hello:\n${yaml}`,
  })
  const { rules } = await classOf(files('    overrides:\n      Learner Won: {points: 1}\n'), { lesson: HELLO })
  expect(rules.decisions.unmatched('01-part/01-hello', 'overrides')).toEqual([
    expect.stringMatching(/^withheld\/grading.yaml:4: nobody in the class is called Learner Won/),
  ])
  await expect(classOf(files('    overrides:\n      Learner One: {points: 1}\n'))).rejects.toThrow(
    'grading.yaml:4: Learner One could be any of Learner One (17), Learner One (42)',
  )
  await expect(classOf(files('    late: 0.5\n'))).rejects.toThrow(
    'grading.yaml:3: lessons.01-hello.late: write a percentage with its sign',
  )
})

it('[GR3] does not take the total of a roster for a learner', async () => {
  const files = { 'class/One.py': '', 'roster.csv': 'Name,Number\nOne,4100\nTwo,4101\nTotal,2\n' }
  const { learners } = await classOf(files, { lesson: HELLO, roster: ['roster.csv'] })
  expect(learners.map(({ name }) => name)).toEqual(['One', 'Two'])
})
