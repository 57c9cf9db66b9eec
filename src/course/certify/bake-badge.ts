import { crc32 } from '../../lib/crc32.ts'
import { strToU8, zlibSync } from 'fflate'
import { concat } from '../../lib/bytes.ts'
import { renderEmblemSvg, emblemShapes, type EmblemColours, type Engraving } from './emblem.ts'
import { rasterise } from './rasterise.ts'
import { PNG_BADGE_KEYWORD } from './extract-token.ts'

/** Draws the badge as SVG and PNG, with the signed badge inside ("baked"). */

export const bakeSvg = (token: string, engraving: Engraving, colours: EmblemColours): string =>
  renderEmblemSvg(engraving, colours).replace(
    '>',
    ' xmlns:openbadges="https://purl.imsglobal.org/ob/v3p0">' +
      `<openbadges:credential verify="${token}"></openbadges:credential>`,
  )

const SIZE = 600

/** A whole class gets the same few pictures, so each is drawn once. */
const drawn = new Map<string, Uint8Array>()

export function bakePng(token: string, engraving: Engraving, colours: EmblemColours): Uint8Array {
  const header = new Uint8Array(13)
  new DataView(header.buffer).setUint32(0, SIZE)
  new DataView(header.buffer).setUint32(4, SIZE)
  // Eight bits each for red, green, blue and opacity.
  header.set([8, 6, 0, 0, 0], 8)
  // After the keyword: its end, no compression, no language and no translated keyword.
  const text = strToU8(`${PNG_BADGE_KEYWORD}\0\0\0\0\0${token}`)
  const key = JSON.stringify([engraving, colours])
  if (!drawn.has(key)) drawn.set(key, chunk('IDAT', zlibSync(rasterise(emblemShapes(engraving, colours), SIZE))))
  const signature = Uint8Array.of(0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a)
  return concat([
    signature,
    chunk('IHDR', header),
    chunk('iTXt', text),
    drawn.get(key)!,
    chunk('IEND', new Uint8Array()),
  ])
}

function chunk(type: string, data: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(data.length + 12)
  const view = new DataView(bytes.buffer)
  view.setUint32(0, data.length)
  bytes.set(strToU8(type), 4)
  bytes.set(data, 8)
  view.setUint32(data.length + 8, crc32(bytes.subarray(4, data.length + 8)))
  return bytes
}
