import { readFile } from 'node:fs/promises'
import { singleFilePage, type HtmlPage } from '../../course/certify/html-page.ts'

/** Reads a file of src/course/certify, which is part of the package. */
export const readCertifySource = async (name: string): Promise<string> =>
  (await readFile(new URL(`../../course/certify/${name}`, import.meta.url), 'utf8')).replaceAll('\r\n', '\n')

/** Returns a page in a single file, with a stylesheet of src/course/certify. */
export const htmlPage = async ({ stylesheet, ...page }: Omit<HtmlPage, 'css'> & { stylesheet: string }) =>
  singleFilePage({ ...page, css: await readCertifySource(stylesheet) })
