import { decodeFile, encodingOf } from '../../contract/decode-text.ts'
import { toFileBytes, type Files } from '../../contract/files.ts'

const SOURCE = /\.(py|ya?ml|toml)$|\.py\.txt$|(^|\/)(Dockerfile|requirements\.txt)$/i

/**
 * [GR2] Converts the source files that PowerShell or Notepad has saved as UTF-16, which Python cannot run. Other
 * encodings keep their bytes, because Python reads them if the file declares them.
 */
export const withUtf16Decoded = (files: Files): Files =>
  Object.fromEntries(
    Object.entries(files).map(([name, file]) => [
      name,
      typeof file !== 'string' && SOURCE.test(name) && encodingOf(toFileBytes(file)).startsWith('UTF-16')
        ? decodeFile(file)
        : file,
    ]),
  )
