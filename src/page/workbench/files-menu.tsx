import {
  Columns2,
  Copy,
  Download,
  FilePlus,
  FlaskConical,
  FolderOpen,
  History,
  ListRestart,
  PencilLine,
  RotateCcw,
  Scale,
  Trash2,
  Undo2,
  Upload,
} from 'lucide-react'
import { isDeployed, canEdit } from '../lab/index.ts'
import { plainToast, type MenuEntry } from '../design/index.ts'
import { countEdited } from './count-edited.ts'
import { addFiles, pickFiles } from './files/add-files.ts'
import type { VersionedStores } from './versions/stores/versions.ts'

/** The entries of the menu beside the tabs. They load when it opens (U18). */
export function filesMenu(
  { kind, folder, workspace, versions, lesson }: VersionedStores,
  hasSolution: boolean,
  command: (id: string) => void,
): MenuEntry[] {
  const { open, active, hold, isChanged } = workspace.getState()
  const isEditing = canEdit(hold)
  return [
    {
      id: 'new',
      title: 'New file…',
      icon: <FilePlus />,
      keys: 'Alt+N',
      disabled: !isEditing,
      onSelect: () => command('new-file'),
    },
    {
      id: 'add',
      title: 'Add files from your computer…',
      icon: <Upload />,
      disabled: !isEditing,
      onSelect: () => pickFiles((picked) => void addFiles(workspace, picked, plainToast)),
    },
    ...(active === ''
      ? []
      : ([
          {
            id: 'rename',
            title: 'Rename this file…',
            icon: <PencilLine />,
            keys: 'Alt+F2',
            disabled: !isEditing,
            onSelect: () => command('rename-file'),
          },
          {
            id: 'duplicate',
            title: 'Duplicate this file…',
            icon: <Copy />,
            disabled: !isEditing,
            onSelect: () => command('duplicate-file'),
          },
          {
            id: 'split',
            title: 'Split the editor',
            icon: <Columns2 />,
            keys: 'Ctrl+\\',
            onSelect: () => command('split'),
          },
          {
            id: 'delete',
            title: 'Delete this file',
            icon: <Trash2 />,
            disabled: !isEditing,
            onSelect: () => command('delete-file'),
          },
        ] satisfies MenuEntry[])),
    'line',
    {
      id: 'reset',
      title: 'Reset this file…',
      icon: <RotateCcw />,
      keys: 'Alt+Shift+R',
      disabled: !isEditing || !isChanged(active),
      onSelect: () => command('reset-file'),
    },
    {
      id: 'reset-all',
      title: 'Reset all files…',
      icon: <ListRestart />,
      keys: 'Alt+Shift+Z',
      disabled: !isEditing || countEdited(workspace.getState()) === 0,
      onSelect: () => command('reset-all'),
    },
    'line',
    ...(versions === undefined || lesson.sitting
      ? []
      : [
          {
            id: 'last-passing',
            title: 'Back to my last passing version',
            icon: <Undo2 />,
            disabled: !isEditing,
            onSelect: () => command('last-passing'),
          },
          {
            id: 'versions',
            title: 'Compare with an earlier version…',
            icon: <History />,
            onSelect: () => command('versions'),
          },
        ]),
    ...(hasSolution
      ? [
          {
            id: 'solution',
            title: 'Compare with the solution…',
            icon: <Scale />,
            keys: 'Alt+S',
            onSelect: () => command('solution'),
          },
        ]
      : []),
    ...(folder === null
      ? []
      : [
          {
            id: 'folder',
            title: 'Open another folder…',
            icon: <FolderOpen />,
            keys: 'Alt+O',
            onSelect: () => command('folder'),
          },
        ]),
    ...(!isDeployed(kind)
      ? [
          {
            id: 'copy',
            title: 'Open a copy in the playground',
            icon: <FlaskConical />,
            onSelect: () => command('copy-to-playground'),
          },
        ]
      : []),
    {
      id: 'download',
      title: 'Download the project',
      icon: <Download />,
      keys: 'Alt+Shift+S',
      onSelect: () => command('download'),
    },
    // Some tabs may be scrolled out of view.
    ...(open.length > 0 ? ['line' as const] : []),
    ...open.map((path) => ({ id: `open:${path}`, title: path, onSelect: () => command(`open:${path}`) })),
  ]
}
