/** A large file of a site, as the manifest of its folder lists it. A site has each in one form only. */
export interface SiteFile {
  path: string
  /** The size and hash of the content, before compression. */
  size: number
  sha256: string
  /** Set if the site has PATH.gz instead of PATH: its size. */
  gz?: number
  /** Set if the site has PATH.xz instead of PATH: its size. */
  xz?: number
  /** Set if the site does not have the file: what it belongs to, such as "PostgreSQL". */
  leftOut?: string
}

/** The browser's cache for the sandbox and other files that are too large to store before they are requested. */
export const LAB_CACHE_NAME = 'faultline-labs'

/** The manifest of the editor's folder. The first archive has the libraries; any others add to site-packages. */
export interface EditorManifest {
  files: SiteFile[]
}

/** Returns the file's name in the site. */
export const nameInSite = ({ path, gz, xz }: Pick<SiteFile, 'path' | 'gz' | 'xz'>): string =>
  xz !== undefined ? `${path}.xz` : gz !== undefined ? `${path}.gz` : path

/** Returns the file's address relative to its manifest. A cache may keep it for ever. */
export const buildVersionedUrl = (file: SiteFile): string => `${nameInSite(file)}?v=${file.sha256.slice(0, 12)}`

/** Tells a learner that the site lacks something, and what to do. It ends other messages, so it has no full stop. */
export const leftOutMessage = (what: string): string =>
  `This site was built without ${what}, which none of its lessons needs. ` +
  'Ask your instructor to build it with `faultline build --everything`'
