/** The attributes that an answer gets: opened in a question; chosen, or borne out by the lab, in a prediction. */
const STATES = ['open', 'data-chosen', 'data-happened']

/**
 * Restores the answers in a lesson's text, and reports them whenever they change. An answer is identified by its place
 * and its words, so a corrected question starts blank. Returns a function that stops the reports.
 */
export function rememberAnswers(
  text: Element,
  saved: readonly string[],
  save: (answers: string[]) => void,
): () => void {
  const choices = [...text.querySelectorAll('.choice')]
  const marks = choices.flatMap((choice, i) =>
    STATES.map((state) => ({ choice, state, key: `${i} ${state} ${choice.firstElementChild?.textContent}` })),
  )
  for (const { choice, state, key } of marks) if (saved.includes(key)) choice.setAttribute(state, '')
  const observer = new MutationObserver(() =>
    save(marks.filter(({ choice, state }) => choice.hasAttribute(state)).map(({ key }) => key)),
  )
  for (const choice of choices) observer.observe(choice, { attributeFilter: STATES })
  return () => observer.disconnect()
}
