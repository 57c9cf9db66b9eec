/** A line that continues one step higher after a fault. */
export const MARK = { line: 'M1 13.5h6.4M12.6 6.5H19', fault: 'M7.2 2.5 12.8 17.5' }
