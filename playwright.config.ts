import { defineConfig } from '@playwright/test'
import type { Slowness } from './tests/browser/test.ts'
import { CHROMIUM_FLAGS, findChromium } from './src/cli/browser/chromium.ts'

/** SLOWDOWN=4 runs the page's tests as on a machine that is four times slower. */
const SLOWDOWN = Number(process.env['SLOWDOWN'] ?? 1)
/** The time limits are there to end a hang. In CI, they allow for a machine that is four times slower. */
const PATIENCE = process.env['CI'] ? 4 * SLOWDOWN : SLOWDOWN

/**
 * Headless Chromium renders two pop-ups of its address bar for every context, which costs each test about 2 s. This
 * flag replaces Playwright's own list of disabled features, so it repeats those that affect a page on localhost.
 */
const DISABLED_FEATURES = [
  ...['WebUIOmniboxPopup', 'WebUIOmniboxAimPopup', 'AimEnabled', 'LensOverlay', 'MediaRouter', 'OptimizationHints'],
  ...['AvoidCorsURLLoaderRestartOnRedirect', 'AvoidUnnecessaryBeforeUnloadCheckSync', 'DestroyProfileOnBrowserClose'],
  ...['HttpsFirstBalancedModeAutoEnable', 'HttpsUpgrades', 'NetworkTimeServiceQuerying', 'PaintHolding'],
  ...['PreconnectToSearch', 'ThirdPartyStoragePartitioning'],
]

/** Tests in the system's Chromium. tests/browser/test.ts serves each spec its site, on a free port. */
export default defineConfig<Slowness>({
  testDir: 'tests/browser',
  testMatch: '**/*.spec.ts',
  outputDir: 'test-results',
  timeout: 60_000 * PATIENCE,
  expect: { timeout: 15_000 * PATIENCE },
  // Each page holds several interpreters: two at once would fight for two cores.
  workers: 1,
  forbidOnly: Boolean(process.env['CI']),
  reporter: 'list',
  use: {
    slowdown: SLOWDOWN,
    browserName: 'chromium',
    // Tests that answer requests themselves would not see those of a service worker.
    serviceWorkers: 'block',
    headless: true,
    viewport: { width: 1440, height: 900 },
    screenshot: 'only-on-failure',
    launchOptions: {
      executablePath: findChromium() ?? undefined,
      args: [...CHROMIUM_FLAGS, `--disable-features=${DISABLED_FEATURES.join()}`],
    },
  },
})
