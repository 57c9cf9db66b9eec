import { getFileText, type Files } from '../../contract/files.ts'
import { buildImage } from '../../lab/dockerfile/layers.ts'
import type { Answer, RequestOf } from './judge-protocol.ts'

/** [P32] Serves `lab.image`. A file that is not text has no contents for the check. */
export function answerImageRequest(own: Files, { folder, files: brought }: RequestOf<'image'>): Answer {
  const files = { ...own, ...brought }
  const { problems, layers, ...image } = buildImage(files, folder)
  return {
    ...image,
    problem: problems.map(({ file, line, message, help }) => `${file}:${line}: ${message}. ${help}`).join('\n'),
    layers: layers.map((layer) => ({
      ...layer,
      files: Object.fromEntries(
        Object.entries(layer.files).map(([path, file]) => [path, getFileText(files, file) ?? '']),
      ),
    })),
  }
}
