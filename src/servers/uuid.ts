import { toHex } from '../lib/bytes.ts'
import type { ServerIo } from './server.ts'

/** A random UUID, of version 4. */
export const randomUuid = (io: ServerIo): string =>
  toHex(io.random(16)).replace(/^(.{8})(.{4}).(.{3}).(.{3})/, '$1-$2-4$3-a$4-')
