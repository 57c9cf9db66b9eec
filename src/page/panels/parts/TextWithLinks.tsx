import type { ReactNode } from 'react'
import { openLine, type LineOrigin } from '../../lab/stores/follow-line.ts'
import { useLessonStores } from '../../lab/index.ts'
import { InlineCode } from '../../design/index.ts'
import { useCodeReferences, type CodeReference } from './code-references.ts'
import styles from './TextWithLinks.module.css'

/** Text in which lines of the learner's files are links to the editor, and words in backticks are code. */
export function TextWithLinks({ text, origin }: { text: string; origin: LineOrigin }) {
  const places = useCodeReferences()(text)
  return places
    .map((place, i) => [
      <InlineCode key={`before-${place.from}`} text={text.slice(places[i - 1]?.to ?? 0, place.from)} />,
      <PlaceLink key={place.from} place={place} origin={origin}>
        {text.slice(place.from, place.to).replaceAll('`', '')}
      </PlaceLink>,
    ])
    .concat([[<InlineCode key="end" text={text.slice(places.at(-1)?.to ?? 0)} />]])
}

/** A link instead of a button, so that the text can be selected and copied across it. */
export function PlaceLink({
  place: { path, line },
  origin,
  children,
}: {
  place: Pick<CodeReference, 'path' | 'line'>
  origin: LineOrigin
  children: ReactNode
}) {
  const stores = useLessonStores()
  return (
    <a
      href="#"
      className={styles.place}
      title={`Open ${path}, line ${line}`}
      onClick={(event) => {
        event.preventDefault()
        event.stopPropagation()
        openLine(stores, origin, { file: path, line })
      }}
    >
      {children}
    </a>
  )
}
