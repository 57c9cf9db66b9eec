import { readFile } from 'node:fs/promises'
import path from 'node:path'
import * as z from 'zod'
import type { SourceProblem } from '../../contract/lab.ts'
import type { Colours } from '../../course/certify/html-page.ts'
import { contrast, parseHex, toHex } from '../../course/lesson/colour.ts'
import { readYaml } from '../../course/lesson/yaml.ts'
import { UsageError } from '../../contract/usage-error.ts'

export const issuerSchema = z.strictObject({
  name: z.string().min(1).describe('Who issues the badges, such as the name of a school'),
  url: z
    .url({ protocol: /^https$/, error: 'this is not an address that begins with https://' })
    .describe('Where the public/ folder is published, such as https://school.example/badges'),
  email: z.email().optional().describe('The contact address for questions about badges'),
  conditions: z
    .string()
    .optional()
    .describe('How badges are earned besides the checks, such as: Supervised by the school, two hours'),
  logo: z.string().optional().describe('An SVG, PNG or JPEG file in this folder, shown on white, such as logo.svg'),
  colour: z
    .string()
    .refine((text) => parseHex(text) !== null, 'this is not a colour')
    .optional()
    .describe('The colour of certificates and badges, in quotes: "#8b1a1a". A light one is darkened to be readable'),
  signatory: z
    .strictObject({
      name: z.string().min(1).describe('Who signs the certificates'),
      title: z.string().optional().describe('Their position, such as Head of Department'),
      signature: z.string().optional().describe('An SVG, PNG or JPEG file of their signature, in this folder'),
    })
    .optional()
    .describe('The person whose name is printed on certificates'),
})
export type IssuerSettings = z.infer<typeof issuerSchema>

export function parseSettings(source: string, dir: string): IssuerSettings {
  const problems: SourceProblem[] = []
  const { data } = readYaml(source, issuerSchema, path.join(dir, 'issuer.yaml'), problems)
  if (data === null) throw new UsageError(`${dir} cannot be used:`, problems)
  return { ...data, url: data.url.replace(/\/+$/, '') }
}

export interface Picture {
  bytes: Buffer
  extension: string
  dataUrl: string
}

/** Each certificate contains its pictures, so that it is a single file. */
const MAX_PICTURE_BYTES = 1_000_000

const PICTURE_TYPES = [
  { extension: 'png', type: 'image/png', pattern: /^\x89PNG.*IEND/s },
  { extension: 'jpg', type: 'image/jpeg', pattern: /^\xff\xd8\xff.*\xff\xd9/s },
  // Without its namespace, browsers do not show an SVG as a picture.
  { extension: 'svg', type: 'image/svg+xml', pattern: /<svg\b[^>]*www\.w3\.org\/2000\/svg.*<\/svg>/s },
]

/** `source`: the key or option that names the file, for messages. */
export async function readPicture(file: string, source: string): Promise<Picture> {
  const refuse = (why: string): never => {
    throw new UsageError(`${file} (${source}) ${why}`)
  }
  const bytes = await readFile(file).catch(() => refuse('cannot be read. Check the name of the file.'))
  if (bytes.length > MAX_PICTURE_BYTES) refuse('is larger than 1 MB. Scale it down: a width of 600 pixels is enough.')
  const { extension, type } =
    PICTURE_TYPES.find(({ pattern }) => pattern.test(bytes.toString('latin1'))) ??
    refuse('is not a complete SVG, PNG or JPEG image. Export it in one of these formats.')
  return { bytes, extension, dataUrl: `data:${type};base64,${bytes.toString('base64')}` }
}

export function deriveBrandColours(colour = '#24427a'): Colours {
  let main = parseHex(colour)!
  while (contrast(main, { l: 1, c: 0, h: 0 }) < 5) main = { ...main, l: main.l - 0.01 }
  return {
    main: toHex(main),
    deep: toHex({ ...main, l: main.l * 0.72, c: main.c * 0.72 }),
    light: toHex({ ...main, l: 0.82, c: Math.min(main.c, 0.09) }),
  }
}

/** How an issuer's certificates and pages look. */
export interface Branding {
  colours: Colours
  logo?: Picture
  signature?: Picture
}

export async function readBranding(dir: string, { colour, logo, signatory }: IssuerSettings): Promise<Branding> {
  const picture = async (key: string, name: string | undefined): Promise<Picture | undefined> =>
    name === undefined ? undefined : readPicture(path.resolve(dir, name), `\`${key}\` in issuer.yaml`)
  return {
    colours: deriveBrandColours(colour),
    logo: await picture('logo', logo),
    signature: await picture('signatory.signature', signatory?.signature),
  }
}
