import { openControl, type Control } from '../../src/runtime/host/control.ts'
import { Session } from '../../src/runtime/host/session.ts'
import { createNodeRuntime } from '../../src/runtime/node/index.ts'
import { violations } from './axe.ts'
import { chooseInMenu, code, openLesson, servicesReady, typeAtStart } from './page.ts'
import { expect, test } from './test.ts'

test.describe.configure({ timeout: 150_000 })

test('[W6] a learner chooses their own computer once; when its program has ended, the page says so and runs the lab itself', async ({
  page,
}) => {
  const session = new Session(createNodeRuntime(), { anyPort: true })
  const control: Control = await openControl(session, { port: 0 })
  const at = `localhost:${control.port}`
  try {
    await openLesson(page)
    await expect(page.getByRole('button', { name: /^Labs run/ })).toHaveCount(0)
    await chooseInMenu(page, 'Where labs run…')
    const dialog = page.getByRole('dialog', { name: 'Where labs run' })
    await dialog.getByText('On your computer').click()
    await expect(dialog).toContainText('npx faultline host . --wait')
    expect(await violations(page)).toEqual([])
    await dialog.getByRole('textbox').fill(`http://localhost:4173/?host=${control.address}`)
    await dialog.getByRole('button', { name: 'Run labs there' }).click()
    await page.reload()
    await expect(page.getByRole('button', { name: `Labs run on ${at}` })).toBeVisible()
    await page.keyboard.press('ControlOrMeta+s')
    await servicesReady(page, 'orders', 'payments')
    expect(session.current()?.request.lab.services.map(({ name }) => name)).toContain('orders')
  } finally {
    control.close()
    session.dispose()
  }
  await page
    .getByRole('region', { name: 'Code', exact: true })
    .getByRole('button', { name: 'Run again' })
    .first()
    .click()
  await expect(page.getByRole('status').filter({ hasText: `This lab runs in the page, not on ${at}.` })).toContainText(
    'npx faultline host',
  )
  await servicesReady(page, 'orders', 'payments')
  await expect(page.getByRole('button', { name: 'Labs run in this page' })).toBeVisible()
})

test('[K6] a browser without a feature of the sandbox is told which before a lab starts, loads nothing of it, and can be written in', async ({
  page,
}) => {
  const loaded: string[] = []
  page.on('request', (request) => {
    if (request.url().includes('/sandbox/')) loaded.push(request.url())
  })
  await page.addInitScript(() => {
    delete (WebAssembly as unknown as Record<string, unknown>)['Suspending']
  })
  await openLesson(page)
  const notice = page.getByRole('region', { name: 'Code', exact: true }).getByRole('alert')
  await expect(notice).toContainText(
    'This browser cannot run labs in the page. The browser lacks promise integration for WebAssembly (JSPI)',
  )
  await typeAtStart(page, '# mine\n')
  await expect(code(page)).toContainText('# mine')
  await notice.getByRole('button', { name: 'Where labs run…' }).click()
  await expect(page.getByRole('dialog', { name: 'Where labs run' })).toContainText(
    'This browser cannot run labs in the page.',
  )
  expect(loaded).toEqual([])
})
