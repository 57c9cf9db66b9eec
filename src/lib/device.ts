/** What a browser reveals about its device. Unknown values are undefined. */
export interface Device {
  /** In GB, rounded. Only in Chromium. */
  deviceMemory?: number
  userAgent: string
  maxTouchPoints?: number
  connection?: { saveData?: boolean }
}

/** The most memory (GB) of a device that gets the frugal settings. */
const LITTLE = 4

/** An iPad calls itself a Mac by default, and only its touch screen gives it away. */
export const isIPad = ({ userAgent, maxTouchPoints = 0 }: Device): boolean =>
  userAgent.includes('iPad') || (userAgent.includes('Macintosh') && maxTouchPoints > 1)

/** A phone or a tablet ends a tab that takes far less than the memory it has. */
const isMobile = (device: Device): boolean => /Android|iPhone|Mobile/.test(device.userAgent) || isIPad(device)

/** [K30] Whether a device needs the frugal settings. One that does not report its memory may have little. */
export const hasLittleMemory = (device: Device): boolean => (device.deviceMemory ?? 0) <= LITTLE || isMobile(device)

export const hasMuchMemory = ({ deviceMemory = 0 }: Device): boolean => deviceMemory > 8

/** Whether this is a computer that does not report its memory. */
export const isMemoryUnknown = (device: Device): boolean => device.deviceMemory === undefined && !isMobile(device)

/** Whether the user has asked the browser to save data. */
export const isSavingData = (device: Device): boolean => device.connection?.saveData === true
