import { servicesAndImages, type LabService } from '../../contract/lab.ts'
import type { PytestRequest } from '../../contract/pytest.ts'

const TEST_FILE = /(^|\/)(test_[^/]*|[^/]*_test)\.py$/

const isIn = (path: string, folder: string): boolean => folder === '' || `${path}/`.startsWith(`${folder}/`)

/**
 * [U60] Returns the services whose tests a `pytest` command runs, one for each folder. Tests that lie outside every
 * service's folder belong to the lab's only folder, if it has just one.
 */
export function testedServices({ run: { files, lab }, args }: PytestRequest): LabService[] {
  const paths = Object.keys(files)
  const named = args
    .map((arg) => arg.replace(/::.*/s, '').replace(/^\.\/|\/$/g, ''))
    .filter((arg) => arg !== '' && paths.some((path) => isIn(path, arg)))
  const tests = paths.filter((path) =>
    named.length === 0
      ? TEST_FILE.test(path)
      : named.some((arg) => path === arg || (isIn(path, arg) && TEST_FILE.test(path))),
  )
  const built = servicesAndImages(lab)
    .filter(({ image, context }) => image === null || context !== '')
    .filter(({ context }, i, all) => all.findIndex((other) => other.context === context) === i)
    .sort((a, b) => b.context.length - a.context.length)
  const owners = new Set(tests.flatMap((path) => built.find(({ context }) => isIn(path, context)) ?? []))
  return owners.size === 0 && built.length === 1 ? built : [...owners]
}
