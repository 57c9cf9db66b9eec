/** An input that played no part in any grade, and why. */
export interface UnusedInput {
  place: string
  why: string
}

export const NOT_IN_PROJECT = "it is not part of a lesson's project"

/** Files that accompany a submission but cannot be one. */
export const isDocument = (name: string): boolean =>
  /(^|\/)(\.(git\w*|idea|vscode|editorconfig)(\/|$)|LICEN[CS]E$)/.test(name) ||
  /(?<!\.py|requirements)\.(txt|md|html?|pdf|docx?|odt|rtf|pages|pptx?|png|jpe?g|gif|mov|mp4)$/i.test(name)

/** "a, b, c and 4 more" */
export function formatTruncatedList(names: readonly string[], most = 5): string {
  return names.length > most ? `${names.slice(0, most).join(', ')} and ${names.length - most} more` : names.join(', ')
}
