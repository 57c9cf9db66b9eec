import { bundleWorker } from '../../src/cli/browser/sandbox-worker.ts'
import type { RunRequest } from '../../src/contract/run.ts'
import { SECOND } from '../../src/lib/time.ts'
import { templateOf } from '../lab/scaffold/projects.ts'
import { zipOf } from '../page/playground/import/projects.ts'
import { hashesOfRunsInFreshThread } from '../runtime/hashes.ts'
import { runRequest } from '../runtime/labs.ts'
import { violations } from './axe.ts'
import {
  editorReady,
  EMPTY_PAGE,
  LAPTOP,
  openFile,
  openLesson,
  openPanel,
  PHONE,
  replaceFile,
  servicesReady,
  SLOW,
  showMap,
  typeAtStart,
} from './page.ts'
import { allowPythonHelp } from './python-help.ts'
import { expect, test, type Page } from './test.ts'

test.use({ viewport: LAPTOP, actionTimeout: 30_000 })
test.describe.configure({ timeout: 400_000 })

const FILES = templateOf('cluster')
const shot = (page: Page, name: string) =>
  page.screenshot({ path: test.info().outputPath(`${name}.png`), animations: 'disabled' })
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true })
const api = (page: Page) => page.getByRole('button', { name: /^Deployment api\s*:/ })
const pods = (page: Page, phase = '') => api(page).locator(`[data-phase${phase && `="${phase}"`}]`)
const terminal = (page: Page) => page.getByRole('log', { name: 'Terminal' })
const prompt = (page: Page) => page.locator('#terminal-line')

async function openCluster(page: Page): Promise<void> {
  await page.goto('./#/playground')
  await button(page, 'Kubernetes cluster').click()
  await expect(api(page)).toContainText('3/3 ready', SLOW)
}

async function enter(page: Page, line: string): Promise<void> {
  await expect(prompt(page)).toBeEditable(SLOW)
  await prompt(page).fill(line)
  await prompt(page).press('Enter')
}

test('[KU11] edits reach a cluster through kubectl, and its rollout can be watched, rewound and shared', async ({
  page,
  browser,
}) => {
  await openCluster(page)
  await editorReady(page)
  await page.getByRole('link', { name: 'List the pods' }).click()
  await expect(terminal(page)).toContainText(/api-\w+-\w{5} +1\/1 +Running/)
  await expect(terminal(page).locator('> :last-child')).toHaveCSS('white-space', 'pre')
  await prompt(page).fill('kubectl rollout st')
  await prompt(page).press('Tab')
  await prompt(page).pressSequentially('deployment/a')
  await prompt(page).press('Tab')
  await expect(prompt(page)).toHaveValue('kubectl rollout status deployment/api ')
  await shot(page, 'pods')

  await test.step('edited code reaches the pods with a rollout', async () => {
    await openFile(page, 'api/main.py')
    await replaceFile(page, FILES['api/main.py']!.replace('"1"', '"two"'))
    await expect(page.getByText('The pods of api still run the old code.')).toBeVisible()
    await shot(page, 'edited-code')
    // Paused, the rollout is still at its beginning when its status is asked for.
    await button(page, /^Pause/).click()
    await button(page, 'kubectl rollout restart').click()
    await expect(terminal(page)).toContainText('deployment.apps/api restarted')
    await expect(terminal(page)).not.toContainText('The lab is paused')
    await expect(page.getByText('still run the old code')).toBeHidden()
    const box = await api(page).boundingBox()
    await enter(page, 'kubectl rollout status deployment/api')
    await expect(terminal(page)).toContainText('1 out of 3 new replicas have been updated')
    await expect(terminal(page)).toContainText('The lab is paused')
    await expect(pods(page)).toHaveText(['1', '1', '1', '2'])
    await page.keyboard.press('F8')
    await shot(page, 'rolling')
    await expect(terminal(page)).toContainText('successfully rolled out', SLOW)
    await expect(pods(page)).toHaveText(['2', '2', '2'], SLOW)
    expect(await api(page).boundingBox()).toEqual(box)
    await page.getByRole('link', { name: 'ask which one answers' }).click()
    await expect(page.getByTestId('response-body')).toContainText('"two"', SLOW)
    await expect(page.locator('[data-notices]')).toBeEmpty()
    await shot(page, 'rolled-out')
  })

  await test.step('a manifest shows its problems, and changes nothing until it is applied', async () => {
    await openFile(page, 'k8s/api.yaml')
    await replaceFile(page, FILES['k8s/api.yaml']!.replace('replicas: 3', 'replicas: two'))
    await expect(page.getByRole('alert').filter({ hasText: 'k8s/api.yaml' })).toContainText('line 6')
    await button(page, 'line 6').click()
    await expect(page.locator('.squiggly-error').first()).toBeVisible()
    await expect(page.getByText('is not applied yet')).toBeHidden()
    await shot(page, 'problem')
    await replaceFile(page, FILES['k8s/api.yaml']!.replace('replicas: 3', 'replicas: 2'))
    await expect(page.getByText('k8s/api.yaml is not applied yet.')).toBeVisible()
    await expect(page.getByText("The lab's configuration has changed.")).toBeHidden()
    await showMap(page)
    await expect(pods(page, 'ready')).toHaveCount(3)
    await button(page, 'kubectl apply').click()
    await expect(terminal(page)).toContainText('deployment.apps/api configured')
    await expect(page.getByText('is not applied yet')).toBeHidden()
    await expect(pods(page)).toHaveCount(2, SLOW)
  })

  await test.step('a rollout that is stuck can be interrupted and undone', async () => {
    await enter(page, 'kubectl set image deployment/api api=missing:v1')
    await enter(page, 'kubectl rollout status deployment/api')
    await expect(api(page)).toContainText(/ErrImagePull|ImagePullBackOff/, SLOW)
    await prompt(page).press('Control+c')
    await expect(prompt(page)).toBeEditable()
    await api(page).click()
    await expect(page.getByRole('list', { name: 'Pods' }).getByRole('listitem')).toHaveCount(3)
    await shot(page, 'stuck')
    expect(await violations(page)).toEqual([])
    await button(page, 'Roll back').click()
    await expect(api(page)).toContainText('2/2 ready', SLOW)
  })

  await test.step('the logs of a Deployment are those of all its pods', async () => {
    await api(page).click()
    await button(page, 'Logs').click()
    await expect(page.getByTestId('log-entry').last()).toContainText(/api-\w+-\w{5}.*GET/)
    await shot(page, 'logs')
    for (const panel of ['Traces', 'Metrics', 'Faults', 'Events']) {
      await openPanel(page, panel)
      await shot(page, panel)
    }
    await expect(
      page
        .getByTestId('event')
        .filter({ hasText: /api…\w{5}/ })
        .first(),
    ).toBeVisible()
  })

  await test.step('a link replays the rollout', async () => {
    const bar = page.getByRole('slider', { name: 'Moment of virtual time' })
    await bar.press('Home')
    // From mark to mark, until the first old pod is on its way out.
    await expect(async () => {
      await bar.press('n')
      await expect(pods(page, 'terminating')).toBeVisible({ timeout: 500 })
    }).toPass({ ...SLOW, intervals: [0] })
    await shot(page, 'past')
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
    await button(page, 'Copy a link to this moment').click()
    await expect(page.getByText(/^Link copied/)).toBeVisible()
    const other = await (await browser.newContext({ viewport: LAPTOP })).newPage()
    await other.goto(await page.evaluate(() => navigator.clipboard.readText()))
    await expect(other.getByRole('region', { name: 'Shared run' })).toContainText('This is an exact replay', SLOW)
    await expect(pods(other)).toHaveText(await pods(page).allTextContents())
    await expect(pods(other, 'terminating')).toBeVisible()
    await other.context().close()
  })

  await test.step('a command acts at the moment in view', async () => {
    await openPanel(page, 'Terminal')
    await enter(page, 'clear')
    await enter(page, 'kubectl get pods')
    await expect(terminal(page)).toContainText('Terminating', SLOW)
  })
})

test('[KU11] on a phone, a table scrolls inside the terminal', async ({ page }) => {
  await page.setViewportSize(PHONE)
  await page.goto('./#/playground')
  await button(page, 'Kubernetes cluster').click()
  await page.getByRole('link', { name: 'List the pods' }).click()
  await expect(terminal(page)).toContainText('RESTARTS', SLOW)
  await enter(page, 'kubectl rollout status deployment/api')
  await enter(page, 'kubectl get pods -o wide')
  await expect(terminal(page)).toContainText('NODE')
  await shot(page, 'phone')
  expect(await terminal(page).evaluate((log) => log.scrollWidth - log.clientWidth)).toBe(0)
  expect(
    await terminal(page)
      .locator('> :last-child')
      .evaluate((table) => table.scrollWidth),
  ).toBeGreaterThan(PHONE.width)
  await api(page).click()
  await expect(button(page, 'Rolling restart')).toBeInViewport({ ratio: 1 })
  await shot(page, 'phone-pods')
  await button(page, 'Rolling restart').click()
  await expect(pods(page)).toHaveText(['2', '2', '2'], SLOW)
  await shot(page, 'phone-rolled-out')
})

test('[Y5] with a cluster, the help for Python waits for a Python file', async ({ page }) => {
  await allowPythonHelp(page)
  await openCluster(page)
  await editorReady(page)
  const hasHelp = () => page.workers().some((worker) => worker.url().includes('ruff'))
  await openFile(page, 'k8s/api.yaml')
  await typeAtStart(page, '# edited\n')
  await page.getByRole('link', { name: 'Replace the pods' }).click()
  await expect(pods(page)).toHaveText(['2', '2', '2'], SLOW)
  expect(hasHelp()).toBe(false)
  await openFile(page, 'api/main.py')
  await typeAtStart(page, '# edited\n')
  await expect.poll(hasHelp, SLOW).toBe(true)
})

test('[KU11] an imported project with a Compose file and manifests runs as either', async ({ page }) => {
  const files = { ...FILES, 'compose.yaml': 'services:\n  api:\n    build: ./api\n    ports: ["8001:8001"]\n' }
  await page.goto('./#/playground')
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), button(page, 'Choose a zip').click()])
  await chooser.setFiles({ name: 'shop.zip', mimeType: 'application/zip', buffer: Buffer.from(zipOf(files)) })
  await expect(page.getByRole('alertdialog').getByText('is not applied')).toHaveCount(1)
  await button(page, 'Open the project').click()
  await servicesReady(page, 'api')
  await shot(page, 'choice')
  await button(page, 'Run as a cluster').click()
  await expect(api(page)).toContainText('3/3 ready', SLOW)
  await button(page, 'Run without the cluster').click()
  await servicesReady(page, 'api')
})

test('[KU10] a rollout under load has the same log in Chromium as in Node', async ({ page }) => {
  const rollout = { type: 'kubectl' as const, id: 'a', args: ['rollout', 'restart', 'deployment/api'] }
  const commands = [{ t: 8 * SECOND, step: 0, command: rollout }]
  const requests = [1, 2, 3].map((seed) => runRequest(FILES, { seed, commands, virtualTime: 30 * SECOND }))
  const expected = await hashesOfRunsInFreshThread(requests)
  expect(new Set(expected).size).toBe(3)
  await page.goto(EMPTY_PAGE)
  await page.addScriptTag({ content: await bundleWorker('tests/runtime/browser-entry.ts') })
  type Tests = { sandboxTests: { hashesOf(requests: RunRequest[]): Promise<string[]> } }
  expect(await page.evaluate((all) => (globalThis as unknown as Tests).sandboxTests.hashesOf(all), requests)).toEqual(
    expected,
  )
})

test('[KU11] a lab without a cluster downloads neither Kubernetes nor its reader of manifests', async ({ page }) => {
  const scripts: Promise<string>[] = []
  page.on('response', (response) => {
    const { pathname } = new URL(response.url())
    if (pathname.includes('/cluster/')) scripts.push(Promise.resolve(`${pathname} maxSurge`))
    else if (pathname.endsWith('.js')) scripts.push(response.text().then((text) => `${pathname} ${text}`))
  })
  const withKubernetes = async () =>
    (await Promise.all(scripts)).filter((text) => text.includes('maxSurge')).map((text) => text.split(' ')[0])
  await openLesson(page)
  await page.getByRole('group', { name: 'Lab' }).getByRole('button', { name: 'Run', exact: true }).click()
  await servicesReady(page, 'orders', 'payments')
  expect(await withKubernetes()).toEqual([])
  await openCluster(page)
  expect(await withKubernetes()).toContainEqual(expect.stringContaining('control-plane'))
})
