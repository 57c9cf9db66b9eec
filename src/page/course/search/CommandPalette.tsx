import { useState, type KeyboardEvent } from 'react'
import {
  Autocomplete,
  Dialog,
  Input,
  Menu,
  MenuItem,
  Modal,
  ModalOverlay,
  SearchField,
  useFilter,
} from 'react-aria-components'
import { Search } from 'lucide-react'
import { useLocation } from 'wouter'
import { Kbd, MODAL_ATTRIBUTE } from '../../design/index.ts'
import { ExplanationCard } from './ExplanationCard.tsx'
import { findExplanation } from './explanations/find.ts'
import { findTerms, useCourseText } from './use-course-text.ts'
import { rankCommands } from './rank-commands.ts'
import { findInTexts, correctSpelling, isLongEnough } from '../../../lib/search-text.ts'
import type { TextLanguage } from '../../../contract/language.ts'
import type { Command } from '../../shared/command.ts'
import { takeTyping } from '../../shared/early-input.ts'
import { MANUAL_SEARCH } from '../../../lib/manual.ts'
import styles from './CommandPalette.module.css'

export function CommandPalette({
  isOpen,
  onClose,
  commands,
}: {
  isOpen: boolean
  onClose(): void
  commands(): Command[]
}) {
  return (
    <ModalOverlay
      isOpen={isOpen}
      onOpenChange={(open) => {
        if (!open) onClose()
      }}
      isDismissable
      className={styles.overlay!}
      {...{ [MODAL_ATTRIBUTE]: '' }}
    >
      <Modal className={styles.modal!}>
        <Dialog aria-label="Command palette" className={styles.dialog!}>
          <PaletteList commands={commands()} onClose={onClose} />
        </Dialog>
      </Modal>
    </ModalOverlay>
  )
}

/** A command, or a place in the course's texts. */
type Entry = Pick<Command, 'id' | 'title' | 'keys' | 'run'> & { group: string; note?: string; language?: TextLanguage }

function PaletteList({ commands, onClose }: { commands: Command[]; onClose(): void }) {
  const [input, setInput] = useState('')
  const { contains } = useFilter({ sensitivity: 'base' })
  const enabled = commands.filter((command) => command.id !== 'palette' && command.enabled !== false)
  const offered = rankCommands(enabled, input, contains)
  const explanation = findExplanation(input)
  const shown: Entry[] = [...offered, ...useFound(input, offered.length === 0 && !explanation)]
  const choose = (id: unknown) => {
    onClose()
    shown.find((entry) => entry.id === id)?.run()
  }
  const onKey = (event: KeyboardEvent) => {
    // The list focuses its first result a moment after finding it. Enter chooses that result even before.
    const isEarly =
      event.key === 'Enter' &&
      event.currentTarget.querySelector('[role="menuitem"][data-focused]') === null &&
      shown.length > 0
    if (event.key !== 'Escape' && !isEarly) return
    // Handled here first, because the field and the list would each use the key themselves.
    event.preventDefault()
    event.stopPropagation()
    if (isEarly) choose(shown[0]!.id)
    else if (input === '') onClose()
    else setInput('')
  }
  return (
    <div className={styles.list} onKeyDownCapture={onKey}>
      <Autocomplete inputValue={input} onInputChange={setInput}>
        <SearchField
          aria-label="Search commands, files and lessons"
          onFocus={() => {
            const typed = takeTyping('palette')
            if (typed !== null) setInput(typed)
          }}
          className={styles.field!}
        >
          <Search aria-hidden="true" />
          {/* The search field's own autoFocus may wait for every transition on the page, and lose what is typed. */}
          <Input autoFocus placeholder="Search commands and lessons" className={styles.input!} />
          <span className={styles.escape}>
            <Kbd keys="Esc" always /> {input === '' ? 'closes' : 'clears'}
          </span>
        </SearchField>
        {/* The focus stays in the field while arrows move along the list, so scrolling by keyboard needs a stop of its own. */}
        <div className={styles.scroll} tabIndex={0} role="group" aria-label="Found">
          <div aria-live="polite">{explanation && <ExplanationCard explanation={explanation} />}</div>
          <Menu
            aria-label="Commands"
            items={shown}
            className={styles.menu!}
            renderEmptyState={() => !explanation && <p className={styles.none}>No results</p>}
            onAction={choose}
          >
            {({ id, title, group, note, keys, language }) => (
              <MenuItem id={id} textValue={`${title} ${group}`} className={styles.item!}>
                <span className={styles.group}>{group}</span>
                <span className={styles.title} {...language}>
                  {title}
                  {note !== undefined && <small className={styles.note}>{note}</small>}
                </span>
                {keys !== undefined && <Kbd keys={keys} />}
              </MenuItem>
            )}
          </Menu>
        </div>
      </Autocomplete>
    </div>
  )
}

/**
 * Searches the glossary and the lessons' texts for the typed words. If nothing matches and `orSimilar` is true,
 * searches for similar words. The last entry searches the manual.
 */
function useFound(input: string, orSimilar: boolean): Entry[] {
  const [, navigate] = useLocation()
  const { cards, terms, texts } = useCourseText(isLongEnough(input))
  const lessonOf = (id: string) => cards.find((card) => card.id === id)?.title ?? ''
  const find = (typed: string): Entry[] => [
    ...findTerms(terms, typed).map(({ id, term, means, language }): Entry => ({
      language,
      id: `term:${id}`,
      title: term,
      note: means,
      group: 'Term',
      run: () => navigate(`/glossary/${id}`),
    })),
    ...findInTexts(texts, typed).map(({ lesson, section, title, snippet }): Entry => ({
      id: `text:${lesson}/${section}`,
      title: title === lessonOf(lesson) ? title : `${lessonOf(lesson)}: ${title}`,
      note: snippet,
      language: cards.find((card) => card.id === lesson)?.language,
      group: 'Text',
      run: () => navigate(`/lesson/${lesson}/${section}`),
    })),
  ]
  const found = find(input)
  const inCourse =
    found.length > 0 || !orSimilar
      ? found
      : find(correctSpelling(texts, input)).map((entry) => ({ ...entry, group: 'Similar' }))
  // Until the texts have loaded, the manual would come first and take the focus.
  if (texts.length === 0 || input.trim().length < 3) return inCourse
  const run = () => navigate(MANUAL_SEARCH + encodeURIComponent(input.trim()))
  return [...inCourse, { id: 'search-manual', title: 'Search the manual for this', group: 'Manual', run }]
}
