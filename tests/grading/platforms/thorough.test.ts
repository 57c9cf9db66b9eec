import { describe, it } from 'vitest'
import { canvasClass, gitClass, moodleClass } from './classes.ts'
import { prove } from './prove.ts'

describe(
  '[GR1] [GR2] [GR3] [GR4] [GR5] [GR6] two hundred learners: none lost, none wrong, none unexplained',
  { timeout: 900_000 },
  () => {
    it('on Canvas, with two assignments', async () => {
      await prove(canvasClass, 70)
    })
    it('on Moodle', async () => {
      await prove(moodleClass, 92)
    })
    it('in a Git classroom', async () => {
      await prove(gitClass, 38)
    })
  },
)
