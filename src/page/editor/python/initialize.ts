import type { Connection } from './connection.ts'
import { PROJECT } from './settings.ts'

const ROOT = `file://${PROJECT}`

/**
 * The features that the editor supports. Pull diagnostics are left out, so that Pyright sends its diagnostics unasked.
 * `tags` may be resolved later: otherwise Pyright would find out the type of each suggested member, only to strike out
 * the deprecated ones.
 */
const CAPABILITIES = {
  textDocument: {
    completion: {
      contextSupport: true,
      completionItem: {
        documentationFormat: ['markdown'],
        resolveSupport: { properties: ['documentation', 'detail', 'tags'] },
      },
    },
    hover: { contentFormat: ['markdown'] },
    signatureHelp: {
      signatureInformation: {
        documentationFormat: ['markdown'],
        parameterInformation: { labelOffsetSupport: true },
        activeParameterSupport: true,
      },
    },
    rename: { prepareSupport: true },
    publishDiagnostics: { tagSupport: { valueSet: [1, 2] } },
  },
  workspace: { configuration: true, workspaceFolders: true, workspaceEdit: { documentChanges: true } },
}

/** Names that are not imported yet come from importable.ts. */
const ANALYSIS = { autoImportCompletions: false, diagnosticMode: 'openFilesOnly' }

export const initialize = {
  request: {
    processId: null,
    rootUri: ROOT,
    workspaceFolders: [{ uri: ROOT, name: 'lab' }],
    initializationOptions: {},
    capabilities: CAPABILITIES,
  },
  /** Replies to the server's requests for settings. It also asks for permission for a few other things. */
  answer(method: string, params: unknown): unknown {
    if (method !== 'workspace/configuration') return null
    return (params as { items: { section?: string }[] }).items.map(({ section }) =>
      section === 'basedpyright.analysis' ? ANALYSIS : null,
    )
  },
  async with(connection: Connection): Promise<void> {
    await connection.ask('initialize', initialize.request)
    connection.tell('initialized', {})
  },
}
