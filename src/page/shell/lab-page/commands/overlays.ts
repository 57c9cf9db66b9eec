/** The dialogs of a lesson in one chunk: reading needs none of them. */
export { NameDialog } from '../../../workbench/NameDialog.tsx'
export { LinkDialog } from '../../../workbench/share/LinkDialog.tsx'
export { ResetDialog } from '../../../workbench/ResetDialog.tsx'
export { SolutionQuestion } from '../../../lesson/SolutionQuestion.tsx'
export { CommandPalette } from '../../../course/search/CommandPalette.tsx'
export { listPaletteCommands } from './palette-commands.ts'
export { KeyHelp } from './KeyHelp.tsx'
/** Other controls that open on a click are in the same chunk, because they use the same library. */
export * from '../../../design/opened.ts'
