import { Suspense, useCallback, useEffect, useMemo, useState, type ReactNode } from 'react'
import { useLocation } from 'wouter'
import { useAppStores } from '../../../shared/hooks.tsx'
import { useLessonStores, useUi } from '../../../lab/index.ts'
import { askAboutSolution, declineSolution } from '../../../lesson/stores/solution-question.ts'
import { plainToast, reportNotLoaded, closeActionToasts } from '../../../design/index.ts'
import { FloatingFailure } from '../../../design/Failure.tsx'
import { Guard } from '../../../design/Guard.tsx'
import { whenIdle } from '../../../shared/idle.ts'
import { focusNextPane } from '../../../workbench/panes.ts'
import { showStatusMessage } from '../../../workbench/status-line.ts'
import { listLessonCommands, type Command, type PageActions } from './commands.ts'
import { discardTyping, bufferTyping } from '../../../shared/early-input.ts'
import { offerUndo } from '../../../workbench/commands/undo.ts'
import { useKeyListener } from './use-key-listener.ts'
import { CommandContext } from '../../../workbench/commands/use-command.ts'
import { lazyDialog } from '../../../design/lazy.tsx'
import type { LessonApp } from '../../../lesson/stores/ports.ts'
import type { PlaygroundApp } from '../../../playground/stores/ports.ts'

const SolutionDialog = lazyDialog(() => import('../../../lesson/SolutionDialog.tsx'))
const VersionsDialog = lazyDialog(() => import('../../../workbench/versions/VersionsDialog.tsx'))
const ReportDialog = lazyDialog(() => import('../../../lesson/help/ReportDialog.tsx'))
const PlacesDialog = lazyDialog(() => import('../../../device/places/PlacesDialog.tsx'))

/** The open dialog, if any. */
type Overlay =
  | 'palette'
  | 'keys'
  | 'solution'
  | 'versions'
  | 'report'
  | 'places'
  | 'reset-file'
  | 'reset-all'
  | 'name-new'
  | 'name-rename'
  | 'name-duplicate'
  | null

/** The lesson's commands, their keys, and the dialogs that some of them open. */
export function LessonCommands({ children }: { children: ReactNode }) {
  const app = useAppStores<PlaygroundApp & LessonApp>()
  const stores = useLessonStores()
  const [, navigate] = useLocation()
  const [overlay, setOverlay] = useState<Overlay>(null)
  /** A link that could not be copied to the clipboard. */
  const [link, setLink] = useState('')
  const close = useCallback(() => {
    discardTyping()
    setOverlay(null)
  }, [])
  const giveUp = useCallback(() => {
    declineSolution(stores)
    close()
  }, [stores, close])
  const isAsking = useUi((ui) => ui.solutionQuestion !== null)
  const there = useOverlays(overlay !== null || link !== '' || isAsking, giveUp)

  const actions = useMemo(
    (): PageActions => ({
      openPalette: () => {
        // If the palette has not loaded yet, keep what is typed meanwhile for it, not for the code.
        bufferTyping('palette', () => setOverlay(null))
        setOverlay('palette')
      },
      openKeys: () => setOverlay('keys'),
      openSolution: () => askAboutSolution(app, stores, 'whole', () => setOverlay('solution')),
      openVersions: () => setOverlay('versions'),
      restoreLastPassing: () =>
        void import('../../../workbench/versions/restore.ts')
          .then(({ restoreLastPassing }) => restoreLastPassing(stores, plainToast))
          .catch(reportNotLoaded),
      openReport: () => setOverlay('report'),
      openPlaces: () => setOverlay('places'),
      confirmReset: (what) => setOverlay(`reset-${what}`),
      nameFile: (how) => setOverlay(`name-${how}`),
      download: () =>
        void import('../../../playground/download/download.ts').then(
          ({ downloadProject }) => downloadProject(stores),
          reportNotLoaded,
        ),
      openCopy: () =>
        void import('../../../playground/open-copy.ts').then(
          ({ openCopy }) => openCopy(app, stores, navigate),
          reportNotLoaded,
        ),
      share: () =>
        void import('../../../workbench/share/copy-link.ts').then(
          ({ copyLink }) => copyLink(stores, setLink),
          reportNotLoaded,
        ),
      goTo: navigate,
      nextPane: focusNextPane,
      tell: plainToast,
      saved: (words) => {
        const { files } = stores.workspace.getState()
        if (!showStatusMessage(words, files)) plainToast(words)
        return (later) => void (stores.workspace.getState().files === files && showStatusMessage(later, files))
      },
    }),
    [app, navigate, stores],
  )

  const commands = useCallback((): Command[] => listLessonCommands(app, stores, actions), [app, stores, actions])
  const inPalette = useCallback(
    () => [...commands(), ...(there?.listPaletteCommands(app, stores, actions) ?? [])],
    [commands, there, app, stores, actions],
  )
  const runCommand = useCallback(
    (id: string) => {
      const command = commands().find((command) => command.id === id)
      if (command !== undefined && command.enabled !== false) command.run()
    },
    [commands],
  )
  useKeyListener(commands, app.settings)
  useEffect(() => {
    if (stores.workspace.getState().lost.length > 0)
      offerUndo(stores.workspace, 'The shared files have replaced your own.', plainToast)
    // The next lesson must not offer to undo something in this one.
    return closeActionToasts
  }, [stores])

  return (
    <CommandContext value={runCommand}>
      {children}
      {there !== null && (
        <Guard of={overlay} instead={(failed) => <FloatingFailure {...failed} title="The dialog" onClose={giveUp} />}>
          <there.CommandPalette isOpen={overlay === 'palette'} onClose={close} commands={inPalette} />
          <there.KeyHelp isOpen={overlay === 'keys'} onClose={close} commands={commands} />
          <there.ResetDialog
            what={overlay === 'reset-file' ? 'file' : overlay === 'reset-all' ? 'all' : null}
            onClose={close}
          />
          <there.NameDialog
            how={(['new', 'rename', 'duplicate'] as const).find((how) => overlay === `name-${how}`) ?? null}
            onClose={close}
          />
          <there.SolutionQuestion />
          <there.LinkDialog link={link} onClose={() => setLink('')} />
        </Guard>
      )}
      {overlay === 'solution' && (
        <Suspense>
          <SolutionDialog onClose={close} />
        </Suspense>
      )}
      {overlay === 'versions' && (
        <Suspense>
          <VersionsDialog onClose={close} />
        </Suspense>
      )}
      {overlay === 'report' && (
        <Suspense>
          <ReportDialog onClose={close} />
        </Suspense>
      )}
      {overlay === 'places' && (
        <Suspense>
          <PlacesDialog onClose={close} onDownload={() => runCommand('download')} />
        </Suspense>
      )}
    </CommandContext>
  )
}

/**
 * Loads the dialogs right after the editor and mounts them closed, or mounts them at once when needed. React's `lazy`
 * would show them only after the editor and the panels, which on a slow machine is many seconds after the keystroke.
 */
function useOverlays(isWanted: boolean, close: () => void) {
  const [there, setThere] = useState<typeof import('./overlays.ts') | null>(null)
  useEffect(() => {
    if (there !== null) return
    const load = () =>
      void import('./overlays.ts').then(setThere, () => {
        if (!isWanted) return
        close()
        reportNotLoaded()
      })
    if (!isWanted) return whenIdle(load, 3000)
    load()
  }, [there, isWanted, close])
  return there
}
