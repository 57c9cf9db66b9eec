import type { AppStores } from '../../shared/stores/app-stores.ts'
import type { LessonStores } from '../../lab/index.ts'
import { ENLARGE_KEYS, isTextFolded } from '../layout.ts'
import { switchLayout } from '../layout-mode.ts'
import type { Command } from '../../shared/command.ts'

/** The commands that divide the room between the text, the code and the lab. */
export function layoutCommands(app: AppStores, stores: LessonStores): Command[] {
  const settings = app.settings.getState()
  const { enlarged, enlarge } = stores.ui.getState()
  return [
    {
      id: 'layout',
      title: 'Switch between Write and Watch',
      group: 'View',
      keys: 'Alt+Shift+C',
      run: () => switchLayout(app, stores),
    },
    {
      id: 'all-controls',
      title: settings.controls === 'all' ? 'Show controls only when they are needed' : 'Show everything',
      group: 'View',
      paletteOnly: true,
      run: () => settings.setControls(settings.controls === 'all' ? 'gradual' : 'all'),
    },
    {
      id: 'fold-prose',
      title: 'Fold or show the lesson text',
      group: 'View',
      keys: 'Alt+Shift+T',
      run: () => settings.setFolded('wide', isTextFolded(settings) ? [] : ['prose']),
    },
    ...(['code', 'map', 'panel'] as const).map((part): Command => ({
      id: `enlarge-${part}`,
      title: `Enlarge or shrink the ${part}`,
      group: 'View',
      keys: ENLARGE_KEYS[part],
      run: () => enlarge(enlarged === part ? null : part),
    })),
  ]
}
