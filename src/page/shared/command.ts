export interface Command {
  id: string
  title: string
  group: 'Lab' | 'Time' | 'Files' | 'View' | 'Go to'
  /** The keys as shown: "Ctrl+Enter". Ctrl is ⌘ on a Mac. */
  keys?: string
  /** A key without Ctrl or Alt works only outside of text fields and the editor. */
  plain?: boolean
  /** Inside the editor, the key is the editor's. */
  outsideEditor?: boolean
  /**
   * Shown only in the palette: either one of many similar commands, or one that must not have a key that could be
   * pressed by accident.
   */
  paletteOnly?: boolean
  enabled?: boolean
  run(): void
}

/** Actions of commands that the stores cannot do: opening dialogs, moving the focus. */
export interface PageActions {
  openPalette(): void
  openKeys(): void
  openSolution(): void
  openVersions(): void
  restoreLastPassing(): void
  /** Opens a report about the lesson's text. */
  openReport(): void
  /** Opens the choice of where labs run. */
  openPlaces(): void
  confirmReset(what: 'file' | 'all'): void
  nameFile(how: 'new' | 'rename' | 'duplicate'): void
  download(): void
  /** Copies the files into a new project of the playground, and opens it. */
  openCopy(): void
  /** Copies a link to the moment in view. */
  share(): void
  goTo(path: string): void
  nextPane(): void
  /** Shows a short message about something that is not visible elsewhere. */
  tell: ShowToast
  /** Shows the effect of saving the code. Returns a function that replaces the words, if they are still shown. */
  saved(words: string): (later: string) => void
}

/** Shows a short message about what was done, with a button for the next action. */
export type ShowToast = (words: string, action?: { title: string; run(): void }) => void

/** The stores of a lab that has commands of its own, and lacks some of the usual ones. */
export interface WithOwnCommands {
  adaptCommands?(usual: Command[], page: PageActions): Command[]
}
