import { useSettings } from '../../../shared/hooks.tsx'
import { Dialog } from '../../../design/Dialog.tsx'
import { Kbd } from '../../../design/index.ts'
import type { Command } from './commands.ts'
import styles from './KeyHelp.module.css'

const GROUPS: readonly Command['group'][] = ['Lab', 'Time', 'View', 'Files', 'Go to']

export function KeyHelp({ isOpen, onClose, commands }: { isOpen: boolean; onClose(): void; commands(): Command[] }) {
  const listed = isOpen
    ? commands().filter((command) => command.keys !== undefined && command.paletteOnly !== true)
    : []
  return (
    <Dialog title="Keyboard shortcuts" isOpen={isOpen} onClose={onClose} size="md" scrolls>
      <div className={styles.groups}>
        {GROUPS.map((group) => (
          <section key={group}>
            <h3 className={styles.group}>{group}</h3>
            <dl>
              {listed
                .filter((command) => command.group === group)
                .map((command) => (
                  <div key={command.id} className={styles.row}>
                    <dt>{command.title.replace('…', '')}</dt>
                    <dd>
                      <Kbd keys={command.keys!} always />
                    </dd>
                  </div>
                ))}
            </dl>
          </section>
        ))}
        <section>
          <h3 className={styles.group}>In the editor</h3>
          <dl>
            {[
              ['Find', 'Ctrl+F'],
              ['Comment a line', 'Ctrl+/'],
              ['Next problem', 'Alt+F8'],
              ['Suggestions', 'Ctrl+Space'],
              ['Parameter hints', 'Ctrl+Shift+Space'],
              ['Documentation', 'F1'],
              ['Go to definition', 'F12'],
              ['Find references', 'Shift+F12'],
              ['Rename a symbol', 'F2'],
              ['Quick fix', 'Ctrl+.'],
              ['First editor', 'Ctrl+1'],
              ['Second editor', 'Ctrl+2'],
              ['Toggle a breakpoint', 'F9'],
              ['Screen reader mode', 'Alt+Shift+F1'],
              ['Leave the editor', 'Esc, then Tab'],
            ].map(([title, keys]) => (
              <div key={title} className={styles.row}>
                <dt>{title}</dt>
                <dd>
                  <Kbd keys={keys!} always />
                </dd>
              </div>
            ))}
          </dl>
        </section>
      </div>
      <Options />
    </Dialog>
  )
}

/** [U43] Settings for people who use speech input or a screen reader. */
function Options() {
  const { singleKeys, setSingleKeys, screenReader, setScreenReader } = useSettings((settings) => settings)
  return (
    <>
      <label className={styles.option}>
        <input type="checkbox" checked={singleKeys} onChange={({ target }) => setSingleKeys(target.checked)} />
        Open this list with the ? key
      </label>
      <label className={styles.option}>
        <input type="checkbox" checked={screenReader} onChange={({ target }) => setScreenReader(target.checked)} />
        Let a screen reader read the code in the editor
      </label>
    </>
  )
}
