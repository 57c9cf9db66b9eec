import { newLessonFiles, OF_EXAMPLE } from '../../src/authoring/skeleton.ts'
import type { Files } from '../../src/contract/files.ts'
import type { LessonFolder } from '../../src/contract/lesson-folder.ts'

export const HELLO = 'own/hello'
export const SOLVED = newLessonFiles('Hello')['solution/orders/main.py']!

/** A withheld check that the solution passes if `status` is 404. */
export const secretCheck = (status = 404, points = 3): Files => ({
  'checks/test_more.py': `import pytest

@pytest.mark.points(${points})
def test_secret_path(lab):
    assert lab.get("http://orders:8001/hello").status == 200
    assert lab.get("http://orders:8001/secret-path").status == ${status}
`,
})

/** The lesson that `faultline new course` writes, on one seed, with these files on top. */
export function helloFolder(files: Files = {}, withheld: Files = {}, id = HELLO): LessonFolder {
  const given = newLessonFiles('Hello', OF_EXAMPLE)
  return { id, files: { ...given, 'lesson.md': given['lesson.md']!.replace('[1, 2]', '[1]'), ...files }, withheld }
}
