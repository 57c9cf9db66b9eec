import { defineConfig } from '@playwright/test'
import base from './playwright.config.ts'

const PORT = Number(process.env['TEST_PORT'] ?? 4273)
const BASE = `http://localhost:${PORT}/`

/** The suite that needs the real service: never part of `npm test`. */
export default defineConfig({
  ...base,
  testDir: 'tests/runtime/webcontainer',
  testMatch: '**/*.e2e.ts',
  reporter: [['list']],
  use: { ...base.use, baseURL: BASE },
  webServer: { command: `"${process.execPath}" tools/serve.ts --port ${PORT} --exact`, url: BASE, timeout: 20_000 },
})
