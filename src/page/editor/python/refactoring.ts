import { plural } from '../../../lib/plural.ts'
import { plainToast } from '../../design/index.ts'
import { monaco } from '../monaco.ts'
import type { Connection } from './connection.ts'
import { toLspPosition, toMonacoRange, workspaceEdits } from './convert.ts'
import type { CompletionList, Location, Range, WorkspaceEdit } from './protocol.ts'
import { PYTHON_SELECTORS, toMonacoLocations, WORKSPACE_SELECTOR, type ModelLocator } from './providers.ts'
import { suggestQuickFixes } from './quick-fixes.ts'
import { uriToPath } from './sync-files.ts'

const NOT_OWN = 'You can rename only names that are defined in your own files.'
const KEYWORDS =
  `False None True and as assert async await break class continue def del elif else except finally for from
  global if import in is lambda nonlocal not or pass raise return try while with yield`.split(/\s+/)
const isName = (name: string): boolean => /^[\p{XID_Start}_]\p{XID_Continue}*$/u.test(name) && !KEYWORDS.includes(name)

/** [U54] [U55] Lets Monaco offer quick fixes, find references and rename, across the project's files. */
export function registerRefactoring(ask: Connection['ask'], places: ModelLocator): monaco.IDisposable[] {
  const { addressOf, modelAt } = places
  const at = (model: monaco.editor.ITextModel, position: monaco.IPosition) => ({
    textDocument: { uri: addressOf(model) },
    position: toLspPosition(position),
  })
  const { languages } = monaco
  return [
    languages.registerCodeActionProvider(WORKSPACE_SELECTOR, {
      async provideCodeActions(model, { startLineNumber, endLineNumber }, _context, token) {
        const version = model.getVersionId()
        const textDocument = { uri: addressOf(model) }
        const here = places
          .diagnosticsOf(model)
          .filter(({ range }) => range.start.line < endLineNumber && range.end.line >= startLineNumber - 1)
        const fixes = await Promise.all(
          here.map(async (diagnostic) =>
            suggestQuickFixes(diagnostic, {
              text: model.getValue(),
              importable: await places.importableIn(model),
              async namesAt(position) {
                const found = await ask<CompletionList>('textDocument/completion', { textDocument, position }, token)
                return found?.items.map(({ label }) => label) ?? []
              },
            }),
          ),
        )
        // A name that is missing twice on a line needs one import.
        const distinct = new Map(fixes.flat().map((fix) => [JSON.stringify(fix), fix]))
        const actions = [...distinct.values()].map(({ title, edits }) => ({
          title,
          kind: 'quickfix',
          edit: { edits: workspaceEdits(model, edits, version) },
        }))
        return { actions, dispose: () => undefined }
      },
    }),
    languages.registerReferenceProvider(PYTHON_SELECTORS, {
      async provideReferences(model, position, context, token) {
        const found = await ask<Location[]>('textDocument/references', { ...at(model, position), context }, token)
        return toMonacoLocations(found, modelAt, token)
      },
    }),
    languages.registerRenameProvider(WORKSPACE_SELECTOR, {
      async resolveRenameLocation(model, position, token) {
        const found = await ask<Range>('textDocument/prepareRename', at(model, position), token)
        const range = found === null ? monaco.Range.fromPositions(position) : toMonacoRange(found)
        return { range, text: model.getValueInRange(range), rejectReason: found === null ? NOT_OWN : undefined }
      },
      async provideRenameEdits(model, position, typed, token) {
        const newName = typed.trim()
        // Monaco would report a rejection only to the console.
        const refuse = (reason: string) => {
          plainToast(reason)
          return { edits: [] }
        }
        if (!isName(newName)) return refuse(`“${newName}” is not a valid name in Python, so nothing was renamed.`)
        const found = await ask<WorkspaceEdit>('textDocument/rename', { ...at(model, position), newName }, token)
        if (token.isCancellationRequested) return { edits: [] }
        const changes = found?.documentChanges ?? []
        if (changes.length === 0 || changes.some(({ textDocument }) => uriToPath(textDocument.uri) === null))
          return refuse(NOT_OWN)
        const edits = []
        for (const change of changes) {
          const changed = await modelAt(change.textDocument.uri)
          if (changed !== null) edits.push(...workspaceEdits(changed, change.edits))
        }
        const files = new Set(edits.map(({ resource }) => resource.path.slice(1)))
        if (files.size > 1) plainToast(`Renamed in ${plural(files.size, 'file')}: ${[...files].join(', ')}.`)
        return { edits }
      },
    }),
  ]
}
