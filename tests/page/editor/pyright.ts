import fs from 'node:fs'
import path from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { MessageChannel } from 'node:worker_threads'
import { createMessageConnection, PortMessageReader, PortMessageWriter } from 'vscode-jsonrpc/node'
import { readLab } from '../../../src/lab/read-lab.ts'
import { connect, type Connection } from '../../../src/page/editor/python/connection.ts'
import { initialize } from '../../../src/page/editor/python/initialize.ts'
import { Libraries } from '../../../src/page/editor/python/libraries.ts'
import type { PublishedDiagnostics } from '../../../src/page/editor/python/protocol.ts'
import { startPyright, type Pyright, type PyrightModule } from '../../../src/page/editor/python/pyright.ts'
import { buildPyrightConfig, importRoots, PROJECT, type ImportRoot } from '../../../src/page/editor/python/settings.ts'
import { isHelpful } from '../../../src/page/editor/python/filter-diagnostics.ts'

export const ROOT = path.resolve(import.meta.dirname, '../../..')
const FOLDER = path.join(ROOT, 'public', 'editor')

/** Runs Pyright on the learner's files, as the editor's worker does. */
export class Editor {
  readonly diagnostics = new Map<string, string[]>()
  readonly #texts = new Map<string, string>()
  #heard: (() => void)[] = []
  readonly connection: Connection
  readonly pyright: Pyright

  /** `added`: archives of further packages. */
  static async open(
    files: Record<string, string>,
    { roots = importRoots(readLab(files).lab), added = [] }: { roots?: ImportRoot[]; added?: Uint8Array[] } = {},
  ): Promise<Editor> {
    const module = (await import(/* @vite-ignore */ path.join(FOLDER, 'pyright.js'))) as PyrightModule
    const editor = new Editor(
      module,
      new Libraries(fs.readFileSync(path.join(FOLDER, 'sources.zip')), added),
      files,
      roots,
    )
    await initialize.with(editor.connection)
    return editor
  }

  private constructor(module: PyrightModule, libraries: Libraries, files: Record<string, string>, roots: ImportRoot[]) {
    const { port1, port2 } = new MessageChannel()
    const python = Object.entries(files)
      .filter(([name]) => name.endsWith('.py'))
      .map(([name, text]) => [`${PROJECT}/${name}`, text])
    this.pyright = startPyright(module, port2 as never, libraries, {
      ...Object.fromEntries(python),
      [`${PROJECT}/pyrightconfig.json`]: buildPyrightConfig(roots),
    })
    const server = createMessageConnection(new PortMessageReader(port1), new PortMessageWriter(port1))
    this.connection = connect(server, initialize.answer, (method, params) => {
      if (method !== 'textDocument/publishDiagnostics') return
      const { uri, diagnostics } = params as PublishedDiagnostics
      this.diagnostics.set(
        uri.replace(`file://${PROJECT}/`, ''),
        diagnostics
          .filter((one) => one.severity === 1 && isHelpful(one, this.#texts.get(uri) ?? ''))
          .map(({ range, message }) => `${range.start.line + 1}: ${message.split('\n')[0]}`),
      )
      for (const one of this.#heard.splice(0)) one()
    })
  }

  async open(name: string, text: string): Promise<string[]> {
    this.#texts.set(`file://${PROJECT}/${name}`, text)
    this.connection.tell('textDocument/didOpen', {
      textDocument: { uri: `file://${PROJECT}/${name}`, languageId: 'python', version: 1, text },
    })
    return this.diagnosticsOf(name)
  }

  async diagnosticsOf(name: string): Promise<string[]> {
    while (!this.diagnostics.has(name)) await new Promise<void>((resolve) => this.#heard.push(resolve))
    return this.diagnostics.get(name)!
  }

  /** Pyright may report a file before it has analysed everything, so this waits for the expected result. */
  async says(name: string, expected: string[]): Promise<void> {
    while (!isDeepStrictEqual(this.diagnostics.get(name), expected))
      await new Promise<void>((resolve) => this.#heard.push(resolve))
  }

  /** Sends a request for the position after some text of a file. */
  ask<T>(method: string, name: string, text: string, behind: string): Promise<T | null> {
    const before = text.slice(0, text.indexOf(behind) + behind.length).split('\n')
    return this.connection.ask<T>(method, {
      textDocument: { uri: `file://${PROJECT}/${name}` },
      position: { line: before.length - 1, character: before.at(-1)!.length },
    })
  }
}
