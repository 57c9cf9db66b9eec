import { expect, it, onTestFinished } from 'vitest'
import { draftToFolder } from '../../../src/authoring/editing/draft.ts'
import { exampleDraft } from '../../../src/authoring/editing/new-drafts.ts'
import type { LabEvent } from '../../../src/contract/events.ts'
import { getFileText } from '../../../src/contract/files.ts'
import { createAuthoring } from '../../../src/page/authoring/stores/authoring.ts'
import type { Library } from '../../../src/page/authoring/stores/library.ts'
import { keepMutation } from '../../../src/page/authoring/stores/mutants.ts'
import type { Survivor } from '../../../src/page/authoring/stores/mutations.ts'
import { openDraft } from '../../../src/page/authoring/stores/open-draft.ts'
import { prepareForLearners } from '../../../src/page/authoring/stores/published.ts'
import { createStores } from '../../../src/page/shell/stores/stores.ts'
import { around } from '../../authoring/drafts.ts'
import { fakeBrowser, lesson, settle } from '../fakes.ts'
import type { Unnumbered } from '../fake-runtime.ts'

const MAIN = 'orders/main.py'
const SOLUTION = `solution/${MAIN}`
const EXAMPLE = exampleDraft('Hello')
const SOLVED = getFileText(EXAMPLE, SOLUTION)!

const library: Library = {
  templates: around.templates,
  worlds: {},
  builtIn: [],
  sources: [],
  filesOf: async () => undefined,
  around: () => around,
}

async function open() {
  const { ports, runtime } = fakeBrowser().tab()
  const app = createStores({ cards: [], loadLesson: async () => lesson }, ports)
  const authoring = { ...createAuthoring(app, ports, () => expect.unreachable()), library: async () => library }
  const draft = await openDraft(await authoring.create(EXAMPLE), authoring, expect.unreachable)
  draft.proof.getState().setPaused!(true)
  onTestFinished(() => draft.dispose())
  return { draft, runtime, stored: (await ports.projects()).drafts }
}

it('[AU4] keeps this tab’s edits in the history when the author uses the other tab’s', async () => {
  const { draft, stored } = await open()
  await stored.save({ lessonId: draft.lesson.id, version: 1, edits: { [SOLUTION]: 'theirs' }, open: [], active: '' }, 0)
  draft.write({ [SOLUTION]: 'mine' })
  draft.autosave.flushNow()
  await settle()
  expect(draft.files.getState().hold).toBe('conflict')
  await draft.autosave.yieldToOther()
  expect(draft.files.getState().files[SOLUTION]).toBe('theirs')
  expect((await draft.history.load()).map(({ edits }) => edits[SOLUTION])).toContain('mine')
})

it('[AU6] keeps only the mistake that mutate found, although the solution has changed since', async () => {
  const { draft } = await open()
  const source = SOLVED.replace('"world"', '"moon"')
  const found: Partial<Survivor> = { file: MAIN, line: 1, what: 'another text', source, solved: { [MAIN]: SOLVED } }
  draft.write({ [SOLUTION]: `# Added since.\n${SOLVED}` })
  await keepMutation(draft, found as Survivor)
  expect(draft.workspace.getState().files[MAIN]).toBe(`# Added since.\n${source}`)
})

it('[PG24] makes no link to a run that has had the solution, unless the author asks for that', async () => {
  const { draft, runtime } = await open()
  const run = async () => {
    await draft.run.getState().start()
    runtime.last().emit({ kind: 'stdout', t: 1e9, process: 'orders', text: 'up' } as Unnumbered<LabEvent>)
  }
  draft.state.setState({ focus: { kind: 'solution' } })
  await run()
  draft.state.setState({ focus: { kind: 'starter' } })
  await expect(draft.share()).rejects.toThrow('contains the lesson’s solution')
  await expect(draft.share({ withSolution: true })).resolves.toMatch(/^\/run\//)
  await run()
  await expect(draft.share()).resolves.toMatch(/^\/run\//)
})

it('[PG22] gives learners stand-ins for the author’s secrets, but not for those that the text tells them', () => {
  const whole = draftToFolder({
    ...EXAMPLE,
    'lesson.md': `${getFileText(EXAMPLE, 'lesson.md')!}\nSign with \`made-up-1234\`.\n`,
    'start/.env': 'SIGNING_KEY=made-up-1234\nMAIL_PASSWORD=s3cr3t-0f-mine\n',
    'checks/test_mail.py': 'assert sent == "s3cr3t-0f-mine"\n',
  })
  const { folder, secrets } = prepareForLearners(whole, library, { hasSolution: false, withSecrets: false })
  expect(secrets).toEqual([{ name: 'MAIL_PASSWORD', place: 'start/.env' }])
  expect(folder.files).toMatchObject({
    'start/.env': 'SIGNING_KEY=made-up-1234\nMAIL_PASSWORD=removed1xxxxxx\n',
    'checks/test_mail.py': 'assert sent == "removed1xxxxxx"\n',
  })
  const asked = prepareForLearners(whole, library, { hasSolution: false, withSecrets: true })
  expect(asked.folder.files['start/.env']).toBe(whole.files['start/.env'])
})
