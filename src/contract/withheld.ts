/** The folder in which a draft of the editor has its withheld checks. */
export const WITHHELD = 'withheld-checks'

/** The folder for withheld checks among the lesson's own. */
export const WITHHELD_CHECKS = 'checks/withheld/'

/** [GR8] Whether learners are told only the outcome and the hint of a check. That holds for every withheld one. */
export const isHidden = ({ id, hidden }: { id: string; hidden: boolean }): boolean =>
  hidden || id.startsWith(WITHHELD_CHECKS)

/** A -k expression that selects every withheld check, by its folder. */
export const ONLY_WITHHELD = 'withheld'

/** Renames a withheld checks/NAME.py: pytest requires a unique name for each module, and the lesson may use the same. */
export const toWithheldPath = (file: string): string =>
  file.replace('checks/', WITHHELD_CHECKS).replace(/\/(test_[^/]+)\.py$/, '/$1_withheld.py')

/** The reverse. */
export const pathInWithheldFolder = (file: string): string =>
  file.replace(WITHHELD_CHECKS, 'checks/').replace(/\/(test_[^/]+)_withheld\.py$/, '/$1.py')
