import fs from 'node:fs'
import path from 'node:path'
import { parseArgs } from 'node:util'
import { chromium } from 'playwright-core'
import { CHROMIUM_FLAGS, ensureChromium } from '../src/cli/browser/chromium.ts'

/** Joins the PNG files of a folder into one picture, in the order of their names and with each name as a label. */
const USAGE = 'Usage: node tools/contact-sheet.ts FOLDER SHEET.png [--columns 5]'
const CELL_WIDTH = 640

function fail(message: string): never {
  console.error(`${message}\n${USAGE}`)
  process.exit(2)
}

/** Runs in the page. */
async function layOut({ pictures, columns, width }: { pictures: string[][]; columns: number; width: number }) {
  document.body.style.cssText = `display: inline-grid; grid-template-columns: repeat(${columns}, ${width}px);
    gap: 16px; margin: 0; padding: 16px; background: #333; color: white; font: 18px/1.6 sans-serif`
  for (const [label, src] of pictures) {
    const image = Object.assign(new Image(width), { src })
    document.body.appendChild(document.createElement('div')).append(label!, image)
    await image.decode()
  }
}

const { values, positionals } = parseArgs({
  options: { columns: { type: 'string', default: '5' } },
  allowPositionals: true,
})
const [folder, sheet] = positionals
const columns = Number(values.columns)
if (folder === undefined || sheet === undefined) fail('Name the folder with the screenshots, and the file to write.')
if (!Number.isInteger(columns) || columns < 1) fail(`--columns ${values.columns}: give a whole number from 1 on.`)
const files = fs
  .globSync('*.png', { cwd: folder })
  .map((name) => path.resolve(folder, name))
  .filter((file) => file !== path.resolve(sheet))
  .sort()
if (files.length === 0) fail(`${folder} has no PNG files. Run the walks with LESSON_SCREENSHOTS=${folder} first.`)

const pictures = files.map((file) => [
  path.basename(file, '.png'),
  `data:image/png;base64,${fs.readFileSync(file, 'base64')}`,
])
const browser = await chromium.launch({ executablePath: ensureChromium(), args: CHROMIUM_FLAGS })
try {
  const page = await browser.newPage()
  await page.evaluate(layOut, { pictures, columns, width: CELL_WIDTH })
  await page.locator('body').screenshot({ path: sheet })
  console.log(`${sheet}: ${files.length} pictures`)
} finally {
  await browser.close()
}
