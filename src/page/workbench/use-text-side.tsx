import { useCallback, useEffect } from 'react'
import { useAppStores, useSettings } from '../shared/hooks.tsx'
import { useLessonStores } from '../lab/index.ts'
import { FoldablePane } from './FoldablePane.tsx'
import { isTextFolded, RAIL_WIDTH } from './layout.ts'
import { Guarded } from '../design/Guarded.tsx'
import { useParts } from './parts.ts'
import type { Side } from './Split.tsx'

/** The pane of the text, which folds into a rail. */
export function useTextSide(): Side {
  const { Text } = useParts()
  const { settings } = useAppStores()
  const { ui } = useLessonStores()
  const isFolded = useSettings(isTextFolded)
  const foldText = useCallback(
    (folds: boolean) => settings.getState().setFolded('wide', folds ? ['prose'] : []),
    [settings],
  )
  useEffect(
    () =>
      ui.subscribe(({ asked, sheet }, before) => {
        if (asked !== before.asked && sheet === 'prose') foldText(false)
      }),
    [ui, foldText],
  )
  const text = (
    <FoldablePane isFolded={isFolded} rail={{ title: 'Lesson text', onOpen: () => foldText(false) }}>
      <Guarded title="The text">
        <Text />
      </Guarded>
    </FoldablePane>
  )
  return { id: 'prose', content: text, minSize: 200, foldedSize: RAIL_WIDTH, isFolded, onFold: () => foldText(true) }
}
