import { MODAL_ATTRIBUTE } from '../design/modal.ts'

const ROLES = ['button', 'link', 'menuitem', 'option', 'tab', 'treeitem']
const CONTROLS = ['button', 'a[href]', 'summary', 'label', 'input', ...ROLES.map((role) => `[role=${role}]`)].join()

/** What a press would do. One button can stand for several actions in turn, which only its name tells apart. */
interface Aim {
  control: Element | null
  name: string
}

function aimOf({ target }: Event): Aim {
  const control = target instanceof Element ? target.closest(CONTROLS) : null
  return { control, name: control?.ariaLabel ?? control?.textContent ?? '' }
}

/** People click "Step over" quickly and mean each click. A dialog's answer is given only once. */
const mayRepeat = (first: Aim, next: Aim): boolean =>
  first.control === next.control && first.name === next.name && !next.control?.closest(`[${MODAL_ATTRIBUTE}] footer`)

/**
 * [U105] Drops the further clicks of a double click if the first has put something else under the pointer, such as the
 * next step of help, a dialog's button or its backdrop. The browser counts the clicks, by the user's own settings.
 */
export function dropStrayClicks(): void {
  let first: Aim = { control: null, name: '' }
  let isStray = false
  const drop = (event: Event): void => {
    event.preventDefault()
    event.stopImmediatePropagation()
  }
  const onPress = (event: MouseEvent): void => {
    const aim = aimOf(event)
    if (event.detail <= 1) first = aim
    isStray = event.detail > 1 && !mayRepeat(first, aim)
    if (!isStray) return
    drop(event)
    // `pointerdown` has no count, so React Aria has begun a press, which it would finish without a click.
    event.target!.dispatchEvent(new PointerEvent('pointercancel', { bubbles: true }))
  }
  // A click by the keyboard has the count 0.
  const onRelease = (event: MouseEvent): void => {
    if (isStray && (event.detail > 1 || event.type === 'pointerup')) drop(event)
  }
  addEventListener('pointerdown', () => (isStray = false), true)
  addEventListener('mousedown', onPress, true)
  for (const type of ['pointerup', 'mouseup', 'click', 'dblclick'] as const) addEventListener(type, onRelease, true)
}
