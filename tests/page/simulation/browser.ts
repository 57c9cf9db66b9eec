/** What the simulated person can see and do. One driver stands for it with the stores, and another with Chromium. */

export const LESSONS = ['first lesson', 'second lesson'] as const
/** The drill can be paused for ever, but the exam only for a while. */
const SITTINGS = ['drill', 'exam'] as const
/** The places that have an editor. `draft` is a lesson in the lesson editor. Each person has one of each. */
export const DESKS = [...LESSONS, ...SITTINGS, 'project', 'draft'] as const

export type Desk = (typeof DESKS)[number]
export type Place = Desk | 'home' | 'review' | 'account'

export const LEARNERS = ['Learner One', 'Learner Two'] as const
export type Learner = (typeof LEARNERS)[number]
export const PEOPLE = ['guest', ...LEARNERS] as const
export type Person = (typeof PEOPLE)[number]

export type Button =
  /** Checks the files as they are, which fail unless the person has solved the lesson. */
  | 'check'
  /** Writes a right solution of their own around the lines that they have typed, and checks it. */
  | 'solve'
  /** The next step of help with a failed check. */
  | 'help'
  /** These two answer the `question`. */
  | 'confirm'
  | 'cancel'
  /** Takes the files over from another tab. */
  | 'edit here'
  /** These two choose between two versions of the files. */
  | 'keep mine'
  | 'keep theirs'
  /** Accepts a sitting's conditions, which say that its clock starts. */
  | 'begin'
  | 'pause'
  | 'resume'
  | 'hand in'
  /** Gives a wrong answer to the review's next item. */
  | 'answer'
  | 'run'
  /** Goes back in time to the first request of the run. */
  | 'rewind'
  | 'sign out'
  | 'sign out and erase'

/** What a tab shows. */
export interface Screen {
  /** Null while the page loads, or says that it cannot. */
  place: Place | null
  person: Person
  /** The text of the files in the editor; null without an editor. */
  text: string | null
  /** `conflict`: the person has to choose between two versions. */
  lock: 'editing' | 'reading' | 'conflict'
  /** `unsaved`: the page says that it cannot store some work, or would ask before it is closed. */
  save: 'saved' | 'saving' | 'unsaved'
  /** The buttons that are enabled. */
  buttons: Button[]
  /** Whether a lab runs that can be sent a request and shared. */
  isLabUp: boolean
  /** What an open dialog asks the person to confirm. */
  question: 'solution' | 'hand in' | 'erase' | null
  /** The page says that this lesson's checks have just passed. */
  hasPassed: boolean
  clock: 'running' | 'paused' | 'over' | null
  /** What the first page lists as unfinished or due. Null if the driver cannot tell from here. */
  unfinished: Place[] | null
  /** The page has given way to an error as a whole. */
  isBroken: boolean
  /** The keyboard's focus is on something that a person can use or read. */
  hasFocus: boolean
}

/** A tab rejects with this if the screen has changed since the person looked, so that their action had no target. */
export class Missed extends Error {}

export interface Tab {
  /** Follows the page's own links. It creates the person's project or draft if they have none. */
  visit(place: Place): Promise<void>
  back(): Promise<void>
  reload(): Promise<void>
  /** `isCrash`: the page gets no event first. */
  close(isCrash: boolean): Promise<void>
  /** Adds a comment with these words to the end of the file in the editor. */
  type(words: string): Promise<void>
  /** The second click of a double click lands on whatever is in that spot by then. */
  press(button: Button, clicks: 1 | 2): Promise<void>
  /** Sends the lab a request with these words in its body, and this bearer token. */
  send(words: string, token: string): Promise<void>
  /** Shares the run up to the moment in view, with the dialog's defaults. Returns all that the link holds, decoded. */
  share(): Promise<string>
  /** `isShared`: the person says that this is a shared computer. */
  signIn(learner: Learner, isShared: boolean): Promise<void>
  /** Brings the tab to the front, if it is not. */
  look(): Promise<Screen>
}

export type Trouble =
  | 'go offline'
  | 'go online'
  /** The computer sleeps until the next day. */
  | 'pass midnight'
  | 'update the site'
  | 'fill the storage'
  | 'free the storage'
  /** Every open connection to IndexedDB is closed. */
  | 'drop the database'
  | 'kill the sandbox'

/** Each key of web storage with its text, and each record in IndexedDB under the name `database/store`. */
export type Stored = [name: string, value: unknown][]

/** A browser with an empty profile. */
export interface Browser extends AsyncDisposable {
  /** Whether a school serves the page. It has the two learners, and its exam is left alone. */
  isSchool: boolean
  /** The ids of the two lessons. */
  lessonIds: Record<(typeof LESSONS)[number], string>
  /** The id of each learner's account. */
  accountIds: Partial<Record<Learner, string>>
  /** Scales how often the person does something, for what takes this driver long. */
  weights?: Partial<Record<Button | Trouble | Place, number>>
  /** How often to rest and look again while the first page lacks something, if `rest` may end too early. */
  patience?: number
  /** Opens the site's first page. */
  openTab(): Promise<Tab>
  cause(trouble: Trouble): Promise<void>
  /** Waits until the tabs have done what the last steps asked for. */
  rest(): Promise<void>
  stored(): Promise<Stored>
  /** Returns the uncaught errors since the last call. */
  takeErrors(): string[]
}
