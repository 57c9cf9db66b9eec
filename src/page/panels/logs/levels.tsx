import { LEVELS, type Level } from '../../../views/reducers/index.ts'
import { Mark, type Meaning } from '../../design/index.ts'

/** `word`: how rows show it, at most five characters long. `many`: entries of this level. */
export const LEVEL_WORDS: Record<Level, { word: string; many: string; meaning: Meaning | null }> = {
  critical: { word: 'CRIT', many: 'Critical', meaning: 'failed' },
  error: { word: 'ERROR', many: 'Errors', meaning: 'failed' },
  warning: { word: 'WARN', many: 'Warnings', meaning: 'degraded' },
  info: { word: 'INFO', many: 'Info', meaning: null },
  debug: { word: 'DEBUG', many: 'Debug', meaning: null },
}

/** The characters that a level takes in a row, with the space behind it. */
export const LEVEL_CHARS = 6

export function LevelMark({ level }: { level: Level | null }) {
  const meaning = level && LEVEL_WORDS[level].meaning
  return meaning && <Mark meaning={meaning} />
}

/** The buttons for the levels that a log has. */
export const levelChoices = (levels: ReadonlySet<Level>) =>
  LEVELS.filter((level) => levels.has(level)).map((level) => ({
    id: level,
    title: LEVEL_WORDS[level].many,
    mark: <LevelMark level={level} />,
  }))
