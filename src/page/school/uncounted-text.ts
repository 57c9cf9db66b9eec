/** [SC131] Names the files of a graded submission whose edits did not count. */
export const uncountedText = (files: readonly string[]): string =>
  `Edits to ${files.join(', ')} did not count: the checks ran on the lesson’s original files instead.`
