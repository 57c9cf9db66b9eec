import { findInFiles, type Query } from './find-in-files.ts'

self.onmessage = ({ data }: MessageEvent<{ texts: Record<string, string>; query: Query }>) => {
  // The time limit begins now: loading this worker must not count.
  self.postMessage('started')
  self.postMessage(findInFiles(data.texts, data.query))
}
