/** Shows the tabs that the reader chose last, in this lesson or another. `chosen`: the latest last. */
export function showTabs(text: HTMLElement, chosen: readonly string[]): void {
  for (const name of chosen) {
    for (const tab of text.querySelectorAll<HTMLInputElement>('input[data-tab]'))
      if (tab.dataset['tab'] === name) tab.checked = true
  }
}
