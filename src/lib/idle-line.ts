const IDLE = /^\s*(async for |yield\b)|\b(sleep|wait|getmany|getone|poll|start_consuming|run_forever)\(|\.get\(\)/

/** Whether a line of Python waits for work, or for the next round of a loop. */
export const isIdleLine = (text: string): boolean => IDLE.test(text)
